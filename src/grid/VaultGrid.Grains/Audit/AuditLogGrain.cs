using VaultGrid.Crypto.Merkle;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Audit;

/// <summary>
/// Merges a cluster's audit logs. It runs behind signing and never in its way: what is late today is merged tomorrow, and an enclave
/// forgets nothing.
/// </summary>
internal sealed partial class AuditLogGrain(IAuditStore store, TimeProvider time, ILogger<AuditLogGrain> logger) : Grain, IAuditLogGrain
{
    private const int RoundsAtOnce = 16;
    private static readonly TimeSpan CheckpointEvery = TimeSpan.FromMinutes(1);

    private readonly Dictionary<NodeId, Hash256> _chainOf = [];

    // An entry of each chain that its enclave has yet to hear is merged.
    private readonly Dictionary<Hash256, (ulong Number, ulong Position)> _merged = [];
    private ClusterId _cluster;
    private ulong _size;

    // The log as the last merge read it, unless that merge has added to it since.
    private StoredAuditLog? _unchanged;
    private DateTimeOffset _checkpointed = DateTimeOffset.MinValue;
    private string _lastFindings = "";

    private MergeOrders Orders => field ??= new(GrainFactory, store, _cluster);

    private MergeReplay Replay => field ??= new(Orders);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _cluster = ClusterId.Parse(this.GetPrimaryKeyString());
        return Task.CompletedTask;
    }

    public async Task<AuditLogReport> PullAsync(CancellationToken cancellationToken)
    {
        var trees = new Dictionary<NodeId, Checkpoint>();
        await MergeAsync(trees, cancellationToken);
        var log = _unchanged ?? await store.LoadAsync(_cluster, cancellationToken);
        Tell(log);
        await CheckpointAsync(log, trees, cancellationToken);
        return new AuditLogReport(
            log.Size,
            MerkleRange.Fold(log.Edge),
            [.. log.Chains.OrderBy(chain => chain.Node.Index).ThenBy(chain => chain.Number)]
        );
    }

    public Task<AuditProgress> CatchUpAsync(CancellationToken cancellationToken) => MergeAsync([], cancellationToken);

    private async Task<AuditProgress> MergeAsync(Dictionary<NodeId, Checkpoint> trees, CancellationToken cancellationToken)
    {
        var nodes = (await GrainFactory.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken)).Of(_cluster);
        var ended = new Dictionary<NodeId, LogStanding>();
        _unchanged = null;
        for (var round = 0; round < RoundsAtOnce && ended.Count < nodes.Length; round++)
        {
            var log = await store.LoadAsync(_cluster, cancellationToken);

            // The database has gone back: no log is at its end, and the last entries may get other positions.
            if (log.Size < _size)
            {
                ended.Clear();
                _merged.Clear();
            }

            var merge = new AuditMerge(log);
            var behind = nodes.Except(ended.Keys);
            var parts = await Task.WhenAll(behind.Select(async node => (Node: node, Part: await AskAsync(node, merge, cancellationToken))));
            foreach (var (node, answer) in parts)
            {
                if (answer.Is(out var part, out _))
                    trees[node] = new(part.TreeSize, part.TreeRoot);
            }

            var isReplayed = await Replay.TakeAsync(merge, trees, parts.ToDictionary(), cancellationToken);
            foreach (var (node, answer) in isReplayed ? [] : parts)
            {
                if (!answer.Is(out var part, out _) || !merge.Take(node, part))
                    ended[node] = StandingOf(node, answer, merge);
            }

            // Another activation may have been at it for a moment: then this round is begun anew from what it left.
            if (merge.HasNews && !await store.AppendAsync(_cluster, merge.Append, cancellationToken))
                ended.Clear();
            else
                foreach (var (chain, end) in merge.Ends)
                    _merged.TryAdd(chain, end);
            _size = merge.Size;
            _unchanged = merge.HasNews ? null : log;
            if (isReplayed && merge.Size == log.Size)
                return new AuditProgress([.. nodes.Select(node => new LogProgress(node, LogStanding.Silent))]);
        }

        return new AuditProgress([.. nodes.Select(node => new LogProgress(node, ended.GetValueOrDefault(node, LogStanding.Behind)))]);
    }

    // An enclave that is not provisioned or not certified has nothing to take in. In a lost node's place it can't speak for that one's log.
    private static LogStanding StandingOf(NodeId node, Outcome<AuditPart> answer, AuditMerge merge) =>
        answer.Refusal?.Code switch
        {
            null when AuditMerge.ChainOf(answer.Value) is { } chain => merge.HasFinding(chain) ? LogStanding.Diverged : LogStanding.Merged,
            null or RefusalCode.PhaseRefused when merge.Known(node) is null => LogStanding.Merged,
            RefusalCode.AuditUnknown => LogStanding.Pruned,
            _ => LogStanding.Silent,
        };

    private async Task<Outcome<AuditPart>> AskAsync(NodeId node, AuditMerge merge, CancellationToken cancellationToken)
    {
        // Never from the beginning without need: an enclave's first files may have been moved away.
        Hash256? chain = _chainOf.TryGetValue(node, out var seen) ? seen : merge.Known(node);
        var from = chain is { } known ? merge.Wanted(known) : 1;
        var outcome = await GrainFactory.Enclave(node).AskAsync(new AuditEntriesCall(from), cancellationToken);
        if (!outcome.Is(out var part, out _) || AuditMerge.ChainOf(part) is not { } its)
            return outcome;

        // Another enclave in the old one's place is asked again, for what its own chain lacks.
        _chainOf[node] = its;
        return chain == its || merge.Wanted(its) == from
            ? part
            : await GrainFactory.Enclave(node).AskAsync(new AuditEntriesCall(merge.Wanted(its)), cancellationToken);
    }

    // Every enclave is shown each checkpoint, with the proof that it extends the last that this enclave has seen: none would sign for a log
    // that was rewritten.
    private async Task CheckpointAsync(StoredAuditLog log, Dictionary<NodeId, Checkpoint> trees, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var size = log.Size - (log.Size % AuditLog.CheckpointStep);
        if (size == 0 || now.IsWithin(CheckpointEvery, _checkpointed))
            return;
        var tree = new AuditTree(store, _cluster);
        if (!await KeepOrderAsync(log, tree, size, trees, cancellationToken))
            return;
        Hash256? root = null;
        foreach (var (node, seen) in trees)
        {
            // An entry is written for each: a log that nobody uses must not keep itself growing.
            if (seen.Size >= size || size - seen.Size < AuditLog.CheckpointStep)
                continue;
            root ??= await tree.RootAsync(size, cancellationToken);
            var proof = await tree.PathAsync(MerkleProof.Consistency(seen.Size, size), cancellationToken);
            var outcome = await GrainFactory
                .Enclave(node)
                .AskAsync(new AuditCheckpointCall(size, root.Value, seen.Size, proof), cancellationToken);
            if (outcome.Refusal is { Code: RefusalCode.AuditTampered } refusal)
                LogTampered(logger, node, refusal.Detail);
            if (outcome.Refusal is null)
                await ProveMergedAsync(node, tree, size, cancellationToken);
        }

        _checkpointed = now;
    }

    // True also if there is nothing to keep: the checkpoint isn't new, or the enclaves will refuse it.
    private async Task<bool> KeepOrderAsync(
        StoredAuditLog log,
        AuditTree tree,
        ulong size,
        Dictionary<NodeId, Checkpoint> trees,
        CancellationToken cancellationToken
    )
    {
        if (trees.Count == 0)
            return false;
        var last = trees.Values.MaxBy(seen => seen.Size);
        if (last.Size >= size || (last.Size > 0 && last.Root != await tree.RootAsync(last.Size, cancellationToken)))
            return true;
        var next = new Checkpoint(size, await tree.RootAsync(size, cancellationToken));
        return await Orders.KeepAsync(trees.Keys, log, last, next, cancellationToken);
    }

    // An enclave whose log may not grow for ever lets go only what it was proven that this one has.
    private async Task ProveMergedAsync(NodeId node, AuditTree tree, ulong size, CancellationToken cancellationToken)
    {
        if (!_chainOf.TryGetValue(node, out var chain) || !_merged.TryGetValue(chain, out var end) || end.Position >= size)
            return;
        var proof = await tree.PathAsync(MerkleProof.Inclusion(end.Position, size), cancellationToken);
        var outcome = await GrainFactory.Enclave(node).AskAsync(new AuditMergedCall(end.Number, end.Position, proof), cancellationToken);
        if (outcome.Refusal is { Code: RefusalCode.AuditTampered } refusal)
            LogTampered(logger, node, refusal.Detail);
        _merged.Remove(chain);
    }

    private void Tell(StoredAuditLog log)
    {
        var findings = string.Join(
            "; ",
            log.Chains.Where(chain => chain.Finding is not null).Select(chain => $"node {chain.Node}: {chain.Finding}")
        );
        if (findings != _lastFindings)
            LogFindings(logger, _cluster, findings.Length == 0 ? "none any more" : findings);
        _lastFindings = findings;
    }
}
