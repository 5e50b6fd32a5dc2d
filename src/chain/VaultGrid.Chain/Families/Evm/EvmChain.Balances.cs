namespace VaultGrid.Chain.Evm;

// The coin of each of many addresses, after one block.
public sealed partial class EvmChain
{
    // What a creation returns is at most 24,576 bytes (EIP-170).
    private const int BalancesInCall = 500;

    private const int MostSingleBalances = 100;

    // Creation code, which needs no contract on the chain. Addresses follow it as words, and it returns a balance for each.
    private static readonly byte[] BalancesCode = Convert.FromHexString(
        "601a380380601a600039" // Copies the words behind these 26 bytes to memory.
            + "805b602090038051318152" // From the last one on: puts its BALANCE in its place,
            + "80600b57" // until the first is done.
            + "f3" // Returns them all.
    );

    /// <summary>
    /// The wei of each address after the block with a hash (EIP-1898), so that no reorganisation can mix two blocks. It takes one
    /// <c>eth_call</c> for each 500 addresses. For one, and for a few where the nodes run no such call, it takes <c>eth_getBalance</c>.
    /// </summary>
    public async Task<Outcome<List<UInt256>>> BalancesAsync(
        IEnumerable<EthereumAddress> addresses,
        string blockHash,
        CancellationToken cancellationToken = default
    )
    {
        var balances = new List<UInt256>();
        foreach (var some in addresses.Chunk(BalancesInCall))
        {
            var agreed = await _nodes.AgreeAsync(node => BalancesOfAsync(node, some, blockHash), read => read, cancellationToken);
            if (!agreed.Is(out var part, out var refusal))
                return refusal;
            balances.AddRange(part);
        }

        return balances;
    }

    private static async Task<ValueList<UInt256>> BalancesOfAsync(RpcNode node, EthereumAddress[] addresses, string blockHash)
    {
        try
        {
            if (addresses.Length > 1)
                return await BalancesByCallAsync(node, addresses, new JsonObject { ["blockHash"] = blockHash });
        }
        catch (NodeException failure)
            when (failure is { Code: RefusalCode.ChainRefused, Error: not { LacksState: true } } && addresses.Length <= MostSingleBalances)
        {
            // Not every chain runs the EVM's creation code.
        }

        var balances = new List<UInt256>();
        foreach (var address in addresses)
            balances.Add(
                (await node.CallAsync("eth_getBalance", address.ToString(), new JsonObject { ["blockHash"] = blockHash })).Number()
            );
        return new(balances);
    }

    internal static async Task<ValueList<UInt256>> BalancesByCallAsync(RpcNode node, EthereumAddress[] addresses, JsonNode at)
    {
        byte[] creation = [.. BalancesCode, .. addresses.SelectMany(address => Abi.Encode(address))];
        var answer = await node.CallAsync("eth_call", new EvmCall(null, creation).ToJson(), at);
        var words = answer.Bytes();
        return words.Length == addresses.Length * UInt256.Size
            ? new(words.Chunk(UInt256.Size).Select(word => UInt256.FromBigEndian(word)))
            : throw new NodeException(RefusalCode.ChainRefused, "it doesn't run an eth_call without a recipient, which reads balances");
    }
}
