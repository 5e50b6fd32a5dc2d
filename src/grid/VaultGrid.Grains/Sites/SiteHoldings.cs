using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Sites;

/// <summary>
/// The clusters that hold each key, by the word of one enclave and not of the catalogue, which may be lost or behind. Used on the turns of
/// the bridge.
/// </summary>
internal sealed class SiteHoldings(GuardedEnclave enclave)
{
    private static readonly TimeSpan KnownFor = TimeSpan.FromSeconds(10);

    // The time in which a site that was left out, or is about to join, may follow the key.
    private static readonly TimeSpan FollowsFor = TimeSpan.FromDays(1);

    private readonly Dictionary<Hash256, Holding> _keys = [];
    private readonly Dictionary<(Hash256 Key, ClusterId Cluster), DateTimeOffset> _followers = [];

    /// <summary>The same for a key that isn't here as for one that is none of the caller's.</summary>
    public static Refusal Unknown(Hash256 key) => new(RefusalCode.KeyUnknown, $"this node holds no key {key} together with the caller");

    /// <summary>Null where the site holds a share of the version in force.</summary>
    public async ValueTask<Refusal?> CheckHoldsAsync(OtherSite site, Hash256 key, CancellationToken cancellationToken)
    {
        if (Recent(key)?.Clusters.Any(site.Clusters.Contains) is true)
            return null;
        var told = await AskAsync(key, cancellationToken);
        if (told.Refusal is { Code: not RefusalCode.KeyUnknown } refusal)
            return refusal;

        var clusters = told.Is(out var holding, out _) ? holding.Clusters : [];
        if (_keys.Remove(key, out var before))
            LetFollow(key, before.Clusters.Except(clusters));
        if (holding is not null)
            _keys[key] = holding;
        return clusters.Any(site.Clusters.Contains) ? null : Unknown(key);
    }

    /// <summary>The same for a list of all keys: a recent "no" is believed too, or one call would cost one for each key.</summary>
    public ValueTask<Refusal?> CheckListsAsync(OtherSite site, Hash256 key, CancellationToken cancellationToken) =>
        Recent(key)?.Clusters.Any(site.Clusters.Contains) is false ? new(Unknown(key)) : CheckHoldsAsync(site, key, cancellationToken);

    /// <summary>Null where the site holds a share, or is joining or leaving the holders.</summary>
    public async ValueTask<Refusal?> CheckFollowsAsync(OtherSite site, Hash256 key, CancellationToken cancellationToken) =>
        await CheckHoldsAsync(site, key, cancellationToken) is { } refusal && !Follows(site, key) ? refusal : null;

    /// <summary>True for a key that was found to be a dealer's.</summary>
    public bool IsDealt(Hash256 key) => _keys.TryGetValue(key, out var known) && known.IsDealt;

    /// <summary>Lets clusters learn what becomes of a key, for a while.</summary>
    public void LetFollow(Hash256 key, IEnumerable<ClusterId> clusters)
    {
        foreach (var cluster in clusters)
            _followers[(key, cluster)] = enclave.Time.GetUtcNow();
    }

    /// <summary>The key may have other holders now.</summary>
    public void Outdate(Hash256 key)
    {
        if (_keys.TryGetValue(key, out var known))
            _keys[key] = known with { At = DateTimeOffset.UnixEpoch };
    }

    private Holding? Recent(Hash256 key) =>
        _keys.TryGetValue(key, out var known) && enclave.Time.GetUtcNow().IsWithin(KnownFor, known.At) ? known : null;

    private bool Follows(OtherSite site, Hash256 key) =>
        site.Clusters.Any(cluster =>
            _followers.TryGetValue((key, cluster), out var since) && enclave.Time.GetUtcNow().IsWithin(FollowsFor, since)
        );

    private async Task<Outcome<Holding>> AskAsync(Hash256 key, CancellationToken cancellationToken)
    {
        var asked = enclave.Time.GetUtcNow();
        var shared = await enclave.Port.AskAsync(new DescribeShareCall(key), cancellationToken);
        if (shared.Refusal?.Code != RefusalCode.KeyUnknown)
        {
            return shared
                .Then(said => ShareStatement.Parse(said.Statement.Span))
                .Then<Holding>(share => new Holding(
                    [.. share.Certified.Version.Holders.Select(holder => holder.Node.Cluster)],
                    false,
                    asked
                ));
        }

        var dealt = await enclave.Port.AskAsync(new DescribeThresholdCall(key), cancellationToken);
        if (dealt.Is(out var description, out var refusal))
            return new Holding([.. description.Clusters], IsDealt: true, asked);
        return refusal.Code.Cause() == RefusalCause.NodeUnavailable ? refusal : Unknown(key);
    }

    private sealed record Holding(ImmutableArray<ClusterId> Clusters, bool IsDealt, DateTimeOffset At);
}
