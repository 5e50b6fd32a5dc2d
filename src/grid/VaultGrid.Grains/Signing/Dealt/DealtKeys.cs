using Microsoft.Extensions.Options;
using VaultGrid.Grains.Clusters;

namespace VaultGrid.Grains.Signing;

/// <summary>The dealt keys that this silo has signed with: their public parts, which never change, and their penalties.</summary>
internal sealed class DealtKeys(IClusterGateways gateways, HolderBook holders, IOptions<GridGrainOptions> options, TimeProvider time)
{
    private const int Limit = 4096;

    private readonly RecentlyUsed<Hash256, KeyReport> _reports = new(Limit);
    private readonly RecentlyUsed<Hash256, NodePenalties> _penalties = new(Limit);

    // One for all keys: their presignatures cost the same enclaves much work.
    private readonly SessionLoad _load = new(time);

    public SessionOptions Options => options.Value.Sessions;

    /// <summary>A key, from the first of the clusters that has it; <c>key.unknown</c> where none does.</summary>
    public async ValueTask<Outcome<KeyReport>> FindAsync(
        IGrainFactory grains,
        Hash256 key,
        ImmutableArray<ClusterId> clusters,
        CancellationToken cancellationToken
    )
    {
        if (_reports.TryFind(key, out var known))
            return known;
        var best = new Refusal(RefusalCode.KeyUnknown, $"no cluster has a key with the hash {key}");
        foreach (var cluster in clusters)
        {
            if ((await gateways.To(grains, cluster).FindKeyAsync(key, cancellationToken)).Is(out var found, out var refusal))
                return _reports.GetOrAdd(key, found);
            if (refusal.Code != RefusalCode.KeyUnknown)
                best = refusal;
        }

        return best;
    }

    /// <summary>A key's nodes in some of its clusters; <c>request.cluster</c> for a key that wasn't dealt.</summary>
    public Outcome<SigningGroup> GroupOf(IGrainFactory grains, KeyReport key, ImmutableArray<ClusterId> clusters)
    {
        if (key.Threshold is not { } dealt || !KeyKinds.TryParse(key.Kind, out var kind) || kind.Custody() != KeyCustody.Dealt)
            return new Refusal(
                RefusalCode.RequestCluster,
                $"'{key.KeyId}' is a key of cluster {key.Cluster} alone: the request names one cluster, not several"
            );
        if (!_penalties.TryFind(key.Key, out var penalties))
            penalties = _penalties.GetOrAdd(key.Key, new NodePenalties(Options.Grudge, time));
        var ways = dealt.Clusters.Intersect(clusters).ToDictionary(cluster => cluster, cluster => gateways.To(grains, cluster));

        // No hedging: a try costs Paillier operations, and a cluster behind a channel is slow without being faulty.
        return new SigningGroup(
            new ThresholdKey(kind, key.Key, dealt.ShareVersion, dealt.Threshold, dealt.PublicKey, dealt.ChainCode),
            new ClusterCandidates(holders, key.Key, ways),
            new SessionLimits(Options.StepTimeout, Options.Deadline, Options.Tries),
            penalties,
            time
        )
        {
            Load = _load,
            HasJournal = true,
            Presignatures =
                Options.Presign > 0
                    ? new RemotePresignatures(grains.GetGrain<IPresignPoolGrain>(key.Key.ToString()), key, penalties)
                    : null,
        };
    }
}
