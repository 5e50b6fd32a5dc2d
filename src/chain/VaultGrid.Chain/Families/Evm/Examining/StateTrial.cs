namespace VaultGrid.Chain.Evm;

/// <summary>
/// Tests whether a node answers from the state that it is asked about. Some give the newest state for any block, or zeros for one that
/// they have pruned. A block's senders show that: their balances before it and after it differ.
/// </summary>
internal sealed class StateTrial(RpcNode node, SampleBlock block)
{
    private readonly EthereumAddress[] _senders = [.. block.Spends.Select(spend => spend.Sender).DefaultIfEmpty(EvmTrial.Nobody)];
    private Balances? _firstReading;

    public SampleBlock Block => block;

    private string Number => EvmJson.Quantity(block.Number);

    private string ParentNumber => EvmJson.Quantity(Math.Max(block.Number, 1) - 1);

    public Task ReadBalancesAsync() => CompareAsync(SingleBalancesAsync, ParentNumber, Number);

    public Task ReadBalancesByHashAsync() => CompareAsync(SingleBalancesAsync, Named(block.ParentHash), Named(block.Hash));

    public Task CallAsync() => CompareAsync(CalledBalancesAsync, ParentNumber, Number);

    public Task CallByHashAsync() => CompareAsync(CalledBalancesAsync, Named(block.ParentHash), Named(block.Hash));

    /// <summary>Zeros don't count, since they may stand for a pruned state.</summary>
    public async Task<bool> GivesNewestBalancesAsync()
    {
        var before = await SingleBalancesAsync(ParentNumber);
        return before.Any(balance => !balance.IsZero) && before.Equals(await SingleBalancesAsync("latest"));
    }

    public async Task ReadNoncesAsync(string method)
    {
        var after = (await node.CallAsync(method, $"{_senders[0]}", Number)).Count();
        if (block.Spends is not [var spend, ..])
            throw SampleBlock.NothingToCompare();
        var before = (await node.CallAsync(method, $"{spend.Sender}", ParentNumber)).Count();
        if (before > spend.Nonce || after <= spend.Nonce)
            throw ProbeException.Wrong($"block {block.Number} uses a nonce {spend.Nonce}, and it counts {before} before and {after} after");
    }

    private static JsonObject Named(Hash256 hash) => EvmChain.ByHash($"{hash}");

    private async Task CompareAsync(Func<JsonNode, Task<ValueList<UInt256>>> read, JsonNode parent, JsonNode own)
    {
        var after = await read(own);
        if (block.Spends.Count == 0)
            throw SampleBlock.NothingToCompare();
        var reading = new Balances(await read(parent), after);
        if (reading.Before.Equals(reading.After))
            throw ProbeException.Wrong($"it gives the senders of block {block.Number} the same balances before and after that block");

        _firstReading ??= reading;
        if (reading != _firstReading)
            throw ProbeException.Wrong($"it gives other balances at block {block.Number} than when it was asked in another way");
    }

    private async Task<ValueList<UInt256>> SingleBalancesAsync(JsonNode at)
    {
        var balances = new List<UInt256>();
        foreach (var sender in _senders)
            balances.Add((await node.CallAsync("eth_getBalance", $"{sender}", at.DeepClone())).Number());
        return new(balances);
    }

    private Task<ValueList<UInt256>> CalledBalancesAsync(JsonNode at) => EvmChain.BalancesByCallAsync(node, _senders, at);

    private sealed record Balances(ValueList<UInt256> Before, ValueList<UInt256> After);
}
