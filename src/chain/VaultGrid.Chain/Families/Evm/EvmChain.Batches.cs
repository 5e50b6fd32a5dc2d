namespace VaultGrid.Chain.Evm;

// Many unsigned transactions of one sender.
public sealed partial class EvmChain
{
    private const int SimulationsAtOnce = 16;

    /// <summary>
    /// Simulates each call, and prices all by one offer. The answers are in the calls' order, and end with the first refusal. All have
    /// nonce 0, and whether their sender can pay them together is the caller's to check.
    /// </summary>
    public async Task<IReadOnlyList<Outcome<PreparedTransaction>>> PrepareAllAsync(
        IReadOnlyList<EvmCall> calls,
        CancellationToken cancellationToken = default
    )
    {
        if (!(await FeesAsync(Urgency.Normal, cancellationToken)).Is(out var fees, out var refusal))
            return [refusal];

        // A token's decimals, and whether it answers false, are asked once for each token.
        var firstOfToken = Enumerable.Range(0, calls.Count).DistinctBy(index => calls[index].Tokens?.Token.Contract).ToHashSet();
        var prepared = new List<Outcome<PreparedTransaction>>(calls.Count);
        foreach (var some in Enumerable.Range(0, calls.Count).Chunk(SimulationsAtOnce))
        {
            foreach (var one in await Task.WhenAll(some.Select(PrepareOneAsync)))
            {
                prepared.Add(one);
                if (one.Refusal is not null)
                    return prepared;
            }
        }

        return prepared;

        async Task<Outcome<PreparedTransaction>> PrepareOneAsync(int index)
        {
            var call = calls[index];
            if (
                firstOfToken.Contains(index)
                && call.Tokens is var (token, amount)
                && await TransferFaultAsync(call, call.From!.Value, token, amount, cancellationToken) is { } fault
            )
                return fault;
            return await PriceAsync(call, fees, cancellationToken);
        }
    }
}
