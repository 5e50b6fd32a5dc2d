namespace VaultGrid.Chain.Evm;

/// <summary>A transaction whose trace is needed, with its index in the block.</summary>
internal sealed record TracedCall(int Index, Hash256 Transaction);

/// <summary>The coin that contracts paid, from a block's traces in the form of geth's <c>callTracer</c>.</summary>
internal static class CallTraces
{
    /// <summary>Transfers are numbered among themselves, since nodes differ in which other frames they show.</summary>
    /// <exception cref="NodeException">A transaction has no trace.</exception>
    public static IEnumerable<ValueTransfer> InnerTransfers(JsonElement traces, IEnumerable<TracedCall> calls)
    {
        // Older nodes name no hashes, and keep the block's order.
        var inOrder = traces.EnumerateArray().ToList();
        var byHash = inOrder.Where(trace => trace.Member("txHash") is not null).ToDictionary(trace => trace.Hash("txHash"));
        foreach (var call in calls)
        {
            var trace = byHash.Count > 0 ? byHash.GetValueOrDefault(call.Transaction) : inOrder.ElementAtOrDefault(call.Index);
            if (trace.ValueKind != JsonValueKind.Object || trace.Member("result") is not { } top || top.Member("type") is null)
                throw new NodeException(RefusalCode.ChainRefused, $"it gives no trace of the transaction {call.Transaction}");
            foreach (var (place, frame) in FramesBelow(top).Where(Pays).Index())
            {
                var (from, to) = (frame.Address("from").ToString(), frame.Address("to").ToString());
                yield return new(call.Transaction.ToString(), $"call {place + 1}", from, to, frame.Number("value"));
            }
        }
    }

    // A frame that failed undoes all below it, though those show no error themselves.
    private static IEnumerable<JsonElement> FramesBelow(JsonElement top)
    {
        var open = new Stack<JsonElement>(CallsOf(top).Reverse());
        while (open.TryPop(out var frame))
        {
            if (frame.Member("error") is not null)
                continue;
            yield return frame;
            foreach (var inner in CallsOf(frame).Reverse())
                open.Push(inner);
        }
    }

    private static JsonElement[] CallsOf(JsonElement frame) => frame.Member("calls") is { } calls ? [.. calls.EnumerateArray()] : [];

    // DELEGATECALL repeats its parent's value, and CALLCODE pays the caller itself.
    private static bool Pays(JsonElement frame) =>
        frame.Text("type").ToUpperInvariant() is "CALL" or "CREATE" or "CREATE2" or "SELFDESTRUCT"
        && frame.Member("value")?.Number() is { IsZero: false }
        && frame.Address("from") != frame.Address("to");
}
