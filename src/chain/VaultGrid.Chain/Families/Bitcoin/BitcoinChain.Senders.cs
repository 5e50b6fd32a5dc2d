using NBitcoin;

namespace VaultGrid.Chain.Bitcoin;

// Whose coins a transaction spends.
public sealed partial class BitcoinChain
{
    private const int WithSpentOutputs = 2;

    // Each takes a call of its own.
    private const int MostIndexedInputs = 100;

    /// <summary>
    /// The addresses of the outputs that a transaction spends, each as a quorum tells it. An empty one stands for those that aren't told.
    /// Core has them from version 25 on, and before with <c>txindex</c>. Other nodes tell only what an input shows.
    /// </summary>
    public async Task<Outcome<IReadOnlyList<string>>> SendersAsync(
        string transaction,
        string blockHash,
        CancellationToken cancellationToken = default
    )
    {
        var asked = _nodes.GatherAsync(node => SpentAddressesAsync(node, transaction, blockHash), cancellationToken);
        if (!(await asked).Is(out var poll, out var refusal))
            return refusal;
        var inputs = Enumerable.Range(0, poll.AtMost(addresses => addresses.Count));
        return inputs.Select(input => poll.AgreedOn(addresses => addresses.ElementAtOrDefault(input)) ?? "").Distinct().ToList();
    }

    private static Script ScriptOf(JsonElement holder, string name) => Script.FromHex(holder.GetProperty(name).Text("hex"));

    private static async Task<JsonElement?> IndexedOutputAsync(RpcNode node, JsonElement input) =>
        await CoreErrors.IfKnownAsync(node.CallAsync("getrawtransaction", input.Text("txid"), 1)) is { } previous
            ? previous.GetProperty("vout").EnumerateArray().ElementAt(input.GetProperty("vout").GetInt32())
            : null;

    private async Task<ValueList<string?>> SpentAddressesAsync(RpcNode node, string transaction, string blockHash)
    {
        var told = await node.CallAsync("getrawtransaction", transaction, WithSpentOutputs, blockHash);
        var (addresses, lookups) = (new List<string?>(), 0);
        foreach (var input in told.GetProperty("vin").EnumerateArray().Where(input => input.Member("coinbase") is null))
        {
            var address = input.Member("prevout") is { } spent ? AddressIn(spent) : AddressShownBy(input);
            if (address is null && lookups++ < MostIndexedInputs && await IndexedOutputAsync(node, input) is { } indexed)
                address = AddressIn(indexed);
            addresses.Add(address);
        }

        return new(addresses);
    }

    private string? AddressIn(JsonElement output) => InputAddress.OfSpent(ScriptOf(output, "scriptPubKey"), Network);

    private string? AddressShownBy(JsonElement input)
    {
        var witness = input.Member("txinwitness")?.EnumerateArray().Select(item => Convert.FromHexString(item.Text()));
        return InputAddress.Of(ScriptOf(input, "scriptSig"), new WitScript(witness ?? []), Network);
    }
}
