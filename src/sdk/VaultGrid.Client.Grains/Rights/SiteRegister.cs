using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>Recognises the relays of other sites, by the silos' settings. One for a process.</summary>
internal sealed class SiteRegister(IGrainFactory grains, TimeProvider time)
{
    private static readonly TimeSpan KnownFor = TimeSpan.FromSeconds(5);

    private volatile Copy? _copy;

    public ISiteBridgeGrain Bridge => grains.GetGrain<ISiteBridgeGrain>(IGridGrain.Key);

    public static OtherSite? Find(SiteList list, CertificateIdentity? relay) =>
        list.Sites.FirstOrDefault(site => relay is not null && site.Relays.Contains(relay.Uri));

    public async ValueTask<Outcome<SiteList>> ListAsync(CancellationToken cancellationToken)
    {
        var (known, asked) = (_copy, time.GetTimestamp());
        if (known is not null && time.GetElapsedTime(known.Asked, asked) < KnownFor)
            return known.List;
        var outcome = await GrainDoor
            .AskAsync<SiteList, SiteList>(() => Bridge.ListAsync(cancellationToken), list => list)
            .ConfigureAwait(false);
        if (outcome.Is(out var told, out _))
            _copy = new Copy(told, asked);
        return outcome;
    }

    /// <summary>The refusal with the site's name, if it is about another site's cluster.</summary>
    public async ValueTask<Refusal> NameSiteAsync(Refusal refusal, CancellationToken cancellationToken)
    {
        if (
            refusal.ForeignCluster is not { } cluster
            || !(await ListAsync(cancellationToken).ConfigureAwait(false)).Is(out var list, out _)
        )
            return refusal;
        if (list.Sites.FirstOrDefault(site => site.Clusters.Any(own => own.Number == cluster)) is not { } owner)
            return refusal;
        return refusal with { Detail = $"cluster {cluster} belongs to site '{owner.Name}': ask that site" };
    }

    private sealed record Copy(SiteList List, long Asked);
}
