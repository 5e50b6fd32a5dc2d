namespace VaultGrid.Chain.Evm;

/// <summary>Who called whom in one transaction, by the traces of the nodes that gave one.</summary>
public sealed class TransactionCallers
{
    private readonly Poll<Frame> _traces;

    private TransactionCallers(Poll<Frame> traces) => _traces = traces;

    /// <summary>
    /// The signer and every caller on the ways to the calls that pay an address, as a quorum tells them. Null where none agrees, or no
    /// call pays it. Calls beside those ways, such as those of other users in a bundle, don't count.
    /// </summary>
    /// <param name="payee">Who was paid.</param>
    /// <param name="token">The token's contract; null for the coin.</param>
    public IReadOnlyList<EthereumAddress>? Paying(EthereumAddress payee, EthereumAddress? token)
    {
        if (token is null)
            return _traces.AgreedOn(top => top.CallersOf(call => call.To == payee && call.HasValue));

        // A token may also pay an address that its caller doesn't name.
        var digits = payee.ToString()["0x".Length..];
        return _traces.AgreedOn(top =>
            top.CallersOf(call => call.To == token && call.Input.Contains(digits, StringComparison.OrdinalIgnoreCase))
            ?? top.CallersOf(call => call.To == token)
        );
    }

    internal static async Task<TransactionCallers> ReadAsync(NodeSet nodes, string transaction, CancellationToken cancellationToken) =>
        new(
            await nodes.PollAsync(
                async node => new Frame(await node.CallAsync("debug_traceTransaction", transaction, BlockTraces.Tracer)),
                (heard, open) => heard.IsAllHeard(open),
                cancellationToken
            )
        );

    /// <summary>A call in the form of geth's <c>callTracer</c>, with those below it that took effect.</summary>
    private sealed class Frame(JsonElement json)
    {
        private readonly EthereumAddress _from = json.Address("from");
        private readonly List<Frame> _calls = json.Member("calls")
            ?.EnumerateArray()
            .Where(TookEffect)
            .Select(call => new Frame(call))
            .ToList()
            ?? [];

        public EthereumAddress? To { get; } = json.Member("to")?.Address();

        public bool HasValue { get; } = json.Member("value")?.Number() is { IsZero: false };

        public string Input { get; } = json.Member("input")?.Text() ?? "";

        public ValueList<EthereumAddress>? CallersOf(Func<Frame, bool> pays)
        {
            var callers = new List<EthereumAddress>();
            Collect(pays, callers);

            // The signer stays last, also where its code is called on the way (EIP-7702).
            return callers.Count == 0 ? null : new(Enumerable.Reverse(callers).Distinct().Reverse());
        }

        private static bool TookEffect(JsonElement call) =>
            (call.Member("error") ?? call.Member("revertReason")) is null
            && !call.Text("type").Equals("STATICCALL", StringComparison.OrdinalIgnoreCase);

        private void Collect(Func<Frame, bool> pays, List<EthereumAddress> callers)
        {
            var before = callers.Count;
            foreach (var call in _calls)
                call.Collect(pays, callers);
            if (callers.Count > before || pays(this))
                callers.Add(_from);
        }
    }
}
