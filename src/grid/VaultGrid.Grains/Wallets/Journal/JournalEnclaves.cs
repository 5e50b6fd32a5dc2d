using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Writes notes to the grid's enclaves, and has their logs merged. A cluster gets notes only after its log was compared with the database.
/// Used on the turns of one activation.
/// </summary>
/// <param name="grains">Where to ask.</param>
/// <param name="time">The clock.</param>
/// <param name="noticePruned">Is told of a node that has let go of entries which the merged log lacks.</param>
internal sealed class JournalEnclaves(IGrainFactory grains, TimeProvider time, Func<NodeId, Task> noticePruned)
{
    private const int NotesAtOnce = WalletNotesCall.Limit / 2;

    // One enclave's disk is enough to go on. The others get this long, so that a node that hangs holds no payment up.
    private static readonly TimeSpan OthersPatience = TimeSpan.FromMilliseconds(250);

    private readonly HashSet<ClusterId> _compared = [];
    private readonly Dictionary<ClusterId, Task<AuditProgress>> _reading = [];

    /// <summary>True once some node's log was compared.</summary>
    public bool HasComparedAny => _compared.Count > 0;

    public Task<GridNodes> NodesAsync() => grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(CancellationToken.None);

    /// <summary>The clusters of which no node's log was compared yet.</summary>
    public async Task<List<ClusterId>> UncomparedAsync() => [.. ClustersOf(await NodesAsync()).Except(_compared)];

    /// <summary>Has all logs merged to their ends. Answers those that could not be.</summary>
    public async Task<List<LogProgress>> ReadAllAsync()
    {
        var progress = await Task.WhenAll(ClustersOf(await NodesAsync()).Select(ReadAsync));
        return [.. progress.SelectMany(cluster => cluster.Logs).Where(log => log.Standing != LogStanding.Merged)];
    }

    /// <summary>Has a cluster's logs merged to their ends, which compares their notes. All who ask meanwhile share the work.</summary>
    public Task<AuditProgress> ReadAsync(ClusterId cluster) =>
        _reading.TryGetValue(cluster, out var running) && !running.IsCompleted ? running : _reading[cluster] = CatchUpAsync(cluster);

    /// <summary>Writes to the wanted clusters. Only if none of their nodes answers does another cluster get to see the notes.</summary>
    /// <param name="wanted">The clusters of the account.</param>
    /// <param name="notes">The notes.</param>
    /// <param name="hold">Asked after each comparison, which may have found that the database went back.</param>
    public async Task<Refusal?> WriteAsync(ImmutableArray<ClusterId> wanted, ImmutableArray<WalletNote> notes, Func<WalletHold?> hold)
    {
        var nodes = await NodesAsync();
        var all = ClustersOf(nodes).ToList();
        Refusal? first = null;
        foreach (var clusters in all.Except(wanted).Select(other => new[] { other }).Prepend([.. all.Intersect(wanted)]))
        {
            await Task.WhenAll(clusters.Except(_compared).Select(ReadAsync));
            if (hold() is { } held)
                return held.ToRefusal();
            if (clusters.Length == 0)
                continue;
            if (await WriteAsync([.. clusters.Intersect(_compared).SelectMany(cluster => nodes.Of(cluster))], notes) is not { } refusal)
                return null;
            first ??= refusal;
        }

        return first is null ? null : new Refusal(RefusalCode.GridUnavailable, $"no enclave takes the wallet's note ({first.Detail})");
    }

    private static IEnumerable<ClusterId> ClustersOf(GridNodes nodes) => nodes.Nodes.Select(node => node.Cluster).Distinct();

    private async Task<AuditProgress> CatchUpAsync(ClusterId cluster)
    {
        AuditProgress progress;
        do progress = await grains.GetGrain<IAuditLogGrain>(cluster.ToString()).CatchUpAsync(CancellationToken.None);
        while (progress.Logs.Any(log => log.Standing == LogStanding.Behind));
        foreach (var log in progress.Logs.Where(log => log.Standing == LogStanding.Pruned))
            await noticePruned(log.Node);
        if (progress.Logs.Any(log => log.Standing != LogStanding.Silent))
            _compared.Add(cluster);
        return progress;
    }

    private async Task<Refusal?> WriteAsync(NodeId[] nodes, ImmutableArray<WalletNote> notes)
    {
        foreach (var some in notes.Chunk(NotesAtOnce))
        {
            var call = new WalletNotesCall([.. some.SelectMany(JournalLines.Of)]);
            var answers = Array.ConvertAll(nodes, node => AskAsync(node, call));
            if (await FirstTakerAsync(answers) is { } refusal)
                return refusal;
            await ((Task)Task.WhenAll(answers))
                .WaitAsync(OthersPatience, time)
                .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        }

        return null;
    }

    private async Task<Refusal?> AskAsync(NodeId node, WalletNotesCall call) =>
        (await grains.Enclave(node).AskAsync(call, CancellationToken.None)).Refusal;

    // Silos are upgraded before enclaves, and payments must go on in between: older enclaves don't know the call.
    private static async Task<Refusal?> FirstTakerAsync(Task<Refusal?>[] answers)
    {
        var refusals = new List<Refusal>();
        await foreach (var answer in Task.WhenEach(answers))
        {
            if (await answer is not { } refusal)
                return null;
            refusals.Add(refusal);
        }

        return refusals.Exists(refusal => refusal.Code == RefusalCode.InputUnsupported)
            ? null
            : refusals.FirstOrDefault() ?? new Refusal(RefusalCode.GridUnavailable, "no node answers");
    }
}
