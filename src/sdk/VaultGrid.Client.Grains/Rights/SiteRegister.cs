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

    /// <summary>The refusal with the site's name, where it says that a cluster is another site's.</summary>
    public async ValueTask<Refusal> NameSiteAsync(Refusal refusal, CancellationToken cancellationToken)
    {
        const string Unnamed = "belongs to another site";
        if (!Says(Unnamed) || !(await ListAsync(cancellationToken).ConfigureAwait(false)).Is(out var list, out _))
            return refusal;
        return list.Sites.FirstOrDefault(site => site.Clusters.Any(cluster => Says($"cluster {cluster} {Unnamed}"))) is { } owner
            ? new Refusal(refusal.Code, refusal.Detail.Replace(Unnamed, $"belongs to site '{owner.Name}'", StringComparison.Ordinal))
            : refusal;

        bool Says(string words) => refusal.Detail.Contains(words, StringComparison.Ordinal);
    }

    private sealed record Copy(SiteList List, long Asked);
}
