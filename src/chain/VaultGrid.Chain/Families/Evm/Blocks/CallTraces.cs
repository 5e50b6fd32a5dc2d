namespace VaultGrid.Chain.Evm;

/// <summary>A transaction whose trace is needed, with its index in the block, its sender, and what it pays itself.</summary>
internal sealed record TracedCall(int Index, Hash256 Transaction, EthereumAddress Sender, ValueTransfer? Value);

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

            // On ZKsync Era the top frame is the bootloader's, and the transaction's own payment is one of those below it.
            var own = top.Member("from")?.Address() is { } caller && caller != call.Sender ? call.Value : null;
            foreach (var (place, frame) in FramesBelow(top).Where(Pays).Index())
            {
                var (from, to, amount) = (frame.Address("from").ToString(), frame.Address("to").ToString(), frame.Number("value"));
                if (own is not null && (own.From, own.To, own.Amount) == (from, to, amount))
                    own = null;
                else
                    yield return new(call.Transaction.ToString(), $"call {place + 1}", from, to, amount);
            }
        }
    }

    // A frame that failed undoes all below it, though those show no error themselves. ZKsync Era gives only a revert's reason.
    private static IEnumerable<JsonElement> FramesBelow(JsonElement top)
    {
        var open = new Stack<JsonElement>(CallsOf(top).Reverse());
        while (open.TryPop(out var frame))
        {
            if (frame.Member("error") is not null || frame.Member("revertReason") is not null)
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
