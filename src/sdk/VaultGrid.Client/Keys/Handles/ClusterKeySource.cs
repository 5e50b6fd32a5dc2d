namespace VaultGrid.Client;

/// <summary>The keys that clusters keep under their names. A dealt key is in each of its clusters, and counts once.</summary>
internal sealed class ClusterKeySource(GridCaller caller) : IKeySource
{
    public IReadOnlyList<KeyCustody> Custodies => [KeyCustody.Copied, KeyCustody.Dealt];

    public async Task<Outcome<List<KeyDescription>>> ListAsync(CancellationToken cancellationToken)
    {
        if (!(await ClustersAsync(cancellationToken).ConfigureAwait(false)).Is(out var clusters, out var refusal))
            return refusal;
        var all = new List<KeyStatus>();
        foreach (var cluster in clusters)
        {
            var listed = await Listing
                .AllAsync(page => caller.Grid.ListKeysAsync(cluster, page, cancellationToken), new PageQuery())
                .ConfigureAwait(false);
            if (listed.Is(out var keys, out refusal))
                all.AddRange(keys);
            else if (refusal.Code != RefusalCode.CallerRefused)
                return refusal;
        }

        return PolicyKeyState.Describe(all.Where(key => !IsShared(key)).DistinctBy(key => key.Key).Select(ClusterKeyHandle.StateOf));
    }

    public async Task<Outcome<List<KeyHandle>>> FindAsync(KeyReference reference, CancellationToken cancellationToken)
    {
        var found = new Dictionary<Hash256, KeyHandle>();
        if (reference is not KeyReference.Named named)
            return new List<KeyHandle>();
        var among = named.Cluster is { } only ? new List<ClusterId> { only } : await ClustersAsync(cancellationToken).ConfigureAwait(false);
        if (!among.Is(out var clusters, out var refusal))
            return refusal;
        foreach (var cluster in clusters)
        {
            var answer = await caller.Grid.GetKeyAsync(cluster, named.Name, cancellationToken).ConfigureAwait(false);
            if (
                answer.Refusal?.Code == RefusalCode.KeyUnknown
                || (answer.Refusal?.Code == RefusalCode.CallerRefused && named.Cluster is null)
            )
                continue;
            if (answer.Is(out var status, out _) && IsShared(status))
                continue;
            if (!answer.Then(ClusterKeyHandle.StateOf).Is(out var state, out refusal))
                return refusal;
            if (state.Reference != named with { Cluster = cluster } || state.Policy.KeyId != named.Name)
                return new Refusal(RefusalCode.KeyUnknown, $"the grid answered for another key than '{named}'");
            found.TryAdd(state.Hash, new ClusterKeyHandle(caller, state));
        }

        return found.Values.ToList();
    }

    // A cluster also reports the shared keys that its nodes hold. Only their holders' signatures count for those.
    private static bool IsShared(KeyStatus key) => KeyKinds.TryParse(key.Kind, out var kind) && kind.IsShared();

    private async Task<Outcome<List<ClusterId>>> ClustersAsync(CancellationToken cancellationToken) =>
        (await caller.Grid.GetGridAsync(cancellationToken).ConfigureAwait(false)).Then<List<ClusterId>>(grid =>
            grid.Clusters.Select(line => line.Cluster).ToList()
        );
}
