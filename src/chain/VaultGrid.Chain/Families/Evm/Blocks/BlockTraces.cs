namespace VaultGrid.Chain.Evm;

/// <summary>The traces that one node gives of a block's transactions.</summary>
internal sealed class BlockTraces(AgreedBlock block) : PartReader
{
    private readonly Dictionary<Hash256, CallTrace> _traces = [];

    public static JsonObject Tracer => new() { ["tracer"] = "callTracer" };

    /// <summary>What contracts paid in a transaction; null where its trace is missing.</summary>
    public ValueList<ValueTransfer>? TransfersOf(TracedCall call) =>
        _traces.TryGetValue(call.Transaction, out var trace) ? new(trace.TransfersOf(call)) : null;

    /// <param name="node">The node.</param>
    /// <param name="isThorough">Asks one by one for all that don't come together, unless the node traces nothing there.</param>
    public async Task ReadAsync(RpcNode node, bool isThorough)
    {
        var hash = block.Activity.Hash;
        Add(await TryAsync(node.ReadAsync("debug_traceBlockByHash", (ref json) => json.Items(CallTrace.ReadItem), hash, Tracer)) ?? []);
        if (!isThorough || Failure is { IsForbidden: true } or { Error.LacksState: true })
            return;

        // A node that only lacks this method is not one that forbids tracing.
        var (failure, missing) = (Failure, block.Calls.Select(call => call.Transaction).Except(_traces.Keys).ToList());
        foreach (
            var (transaction, trace) in await EachAsync(missing, one =>
                node.ReadAsync("debug_traceTransaction", CallTrace.Read, one, Tracer)
            )
        )
            _traces[transaction] = trace;
        Failure = failure ?? (Failure is { IsForbidden: true } ? null : Failure);
    }

    private void Add(List<CallTrace?> traces)
    {
        // Without hashes, one that is missing or doubled would shift the others. ZKsync Era leaves out what it hasn't stored.
        var isInOrder = block.Activity.Unread?.Part != BlockPart.Transactions && traces.Count == block.Listed.Count;
        foreach (var (place, trace) in traces.Index())
        {
            if (trace is not null && (trace.Transaction ?? (isInOrder ? block.Listed[place] : null)) is { } transaction)
                _traces.TryAdd(transaction, trace);
        }
    }
}
