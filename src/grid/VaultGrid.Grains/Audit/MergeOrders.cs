using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Audit;

/// <summary>
/// Keeps the order of a cluster's merged log in a ledger at its nodes. A checkpoint binds the log to that order, so the order must outlast
/// the database. No verifier trusts it: a wrong order gives a log that the checkpoints contradict.
/// </summary>
internal sealed class MergeOrders(IGrainFactory grains, IAuditStore store, ClusterId cluster)
{
    // No account has such a name.
    private const string Ledger = "_audit";
    private const int EntriesAtOnce = 4096;

    private readonly Dictionary<NodeId, LedgerPosition> _ends = [];

    /// <summary>Has the nodes keep the order that leads to a new checkpoint. Returns false if they must not be shown it yet.</summary>
    public async Task<bool> KeepAsync(
        IEnumerable<NodeId> nodes,
        StoredAuditLog log,
        Checkpoint from,
        Checkpoint to,
        CancellationToken cancellationToken
    )
    {
        if (await RunsAsync(log, from.Size, to.Size, cancellationToken) is not { } runs)
            return false;
        var note = new MergeOrder(from, to, runs).ToBytes();
        return (await Task.WhenAll(nodes.Select(node => AppendAsync(node, note, cancellationToken)))).Contains(true);
    }

    /// <summary>The runs from a position to a checkpoint. Returns none if these nodes don't have them, and null if one may yet.</summary>
    public async Task<List<MergeRun>?> FindAsync(IEnumerable<NodeId> nodes, ulong from, Checkpoint to, CancellationToken cancellationToken)
    {
        var orders = new Dictionary<Checkpoint, MergeOrder>();
        var isAnySilent = false;
        foreach (var node in nodes)
        {
            isAnySilent |= (await ReadAsync(node, from, orders, cancellationToken))?.Code.IsRetriable() is true;
            if (Join(orders, from, to) is { } runs)
                return runs;
        }

        return isAnySilent ? null : [];
    }

    /// <summary>True if one of the nodes is of 0.4.0, and keeps no ledgers.</summary>
    public async Task<bool> IsAnyOlderAsync(IEnumerable<NodeId> nodes, CancellationToken cancellationToken)
    {
        foreach (var node in nodes)
        {
            if ((await grains.Enclave(node).AskAsync(new LedgersCall(), cancellationToken)).Refusal?.Code == RefusalCode.InputUnsupported)
                return true;
        }

        return false;
    }

    // Backwards by the roots, which passes over orders whose checkpoint was never shown.
    private static List<MergeRun>? Join(Dictionary<Checkpoint, MergeOrder> orders, ulong from, Checkpoint to)
    {
        var path = new Stack<MergeOrder>();
        for (var reached = to; reached.Size > from; reached = path.Peek().From)
        {
            if (!orders.TryGetValue(reached, out var order))
                return null;
            path.Push(order);
        }

        return [.. path.SelectMany(order => order.Runs)];
    }

    // Returns null if the database has gone back meanwhile.
    private async Task<List<MergeRun>?> RunsAsync(StoredAuditLog log, ulong from, ulong to, CancellationToken cancellationToken)
    {
        var nodeOf = log.Chains.ToDictionary(chain => chain.Chain, chain => chain.Node);
        var runs = new List<MergeRun>();
        for (var position = from; position < to; position = runs[^1].End)
        {
            var batches = await store.ReadAsync(cluster, position, EntriesAtOnce, cancellationToken);
            foreach (var stored in batches.TakeWhile(stored => stored.Position < to))
            {
                if (runs is [.., var last] && last.Chain == stored.Chain)
                    runs.RemoveAt(runs.Count - 1);
                runs.Add(new(nodeOf[stored.Chain], stored.Chain, Math.Min(to, stored.Position + (ulong)stored.Batch.Entries.Count)));
            }

            if (runs.Count == 0 || runs[^1].End <= position)
                return null;
        }

        return runs;
    }

    private async Task<bool> AppendAsync(NodeId node, byte[] note, CancellationToken cancellationToken)
    {
        // Orders don't conflict, so the first attempt may just find the end.
        for (var attempt = 0; attempt < 2; attempt++)
        {
            var call = new AppendLedgerCall(Ledger, _ends.GetValueOrDefault(node), [note]);

            // Enclaves of 0.4.0 keep no ledgers, and still get their checkpoints.
            if (!(await grains.Enclave(node).AskAsync(call, cancellationToken)).Is(out var page, out var refusal))
                return refusal.Code == RefusalCode.InputUnsupported;
            _ends[node] = page.End;
            if (page.Fit == LedgerFit.AtEnd)
                return true;
        }

        return false;
    }

    private async Task<Refusal?> ReadAsync(
        NodeId node,
        ulong from,
        Dictionary<Checkpoint, MergeOrder> orders,
        CancellationToken cancellationToken
    )
    {
        var call = new AppendLedgerCall(Ledger, default, []);
        while (true)
        {
            if (!(await grains.Enclave(node).AskAsync(call, cancellationToken)).Is(out var page, out var refusal))
                return refusal;
            foreach (var order in page.Notes.Select(MergeOrder.Parse).OfType<MergeOrder>().Where(order => order.To.Size > from))
                orders[order.To] = order;
            if (page.Fit != LedgerFit.Behind || page.Next == page.End)
                return null;
            call = call with { At = page.Next };
        }
    }
}
