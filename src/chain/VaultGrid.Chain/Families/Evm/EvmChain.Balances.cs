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
    public Task<Outcome<List<UInt256>>> BalancesAsync(
        IEnumerable<EthereumAddress> addresses,
        string blockHash,
        CancellationToken cancellationToken = default
    ) => AgreeOnBalancesAsync(addresses, (node, some) => BalancesOfAsync(node, some, ByHash(blockHash)), cancellationToken);

    /// <summary>The same also at nodes without EIP-1898. They are asked by the number, which must then still have the hash.</summary>
    public Task<Outcome<List<UInt256>>> BalancesAfterAsync(
        IEnumerable<EthereumAddress> addresses,
        ulong blockNumber,
        string blockHash,
        CancellationToken cancellationToken = default
    ) =>
        AgreeOnBalancesAsync(addresses, (node, some) => BalancesByHashOrNumberAsync(node, some, blockNumber, blockHash), cancellationToken);

    internal static JsonObject ByHash(string blockHash) => new() { ["blockHash"] = blockHash };

    private async Task<Outcome<List<UInt256>>> AgreeOnBalancesAsync(
        IEnumerable<EthereumAddress> addresses,
        Func<RpcNode, EthereumAddress[], Task<ValueList<UInt256>>> ask,
        CancellationToken cancellationToken
    )
    {
        var balances = new List<UInt256>();
        foreach (var some in addresses.Chunk(BalancesInCall))
        {
            var agreed = await _nodes.AgreeAsync(node => ask(node, some), read => read, cancellationToken);
            if (!agreed.Is(out var part, out var refusal))
                return refusal;
            balances.AddRange(part);
        }

        return balances;
    }

    private static async Task<ValueList<UInt256>> BalancesByHashOrNumberAsync(
        RpcNode node,
        EthereumAddress[] addresses,
        ulong number,
        string hash
    )
    {
        try
        {
            return await BalancesOfAsync(node, addresses, ByHash(hash));
        }
        catch (NodeException failure) when (failure is { Code: RefusalCode.ChainRefused, Error: not { LacksState: true } })
        {
            // Nodes have no common words for a parameter that they don't take.
        }

        var balances = await BalancesOfAsync(node, addresses, EvmJson.Quantity(number));
        return (await BlockOfAsync(node, BlockTag.At(number))).Hash("hash") == Hash256.Parse(hash)
            ? balances
            : throw new NodeException(RefusalCode.ChainUnavailable, $"it has replaced block {number}");
    }

    private static async Task<ValueList<UInt256>> BalancesOfAsync(RpcNode node, EthereumAddress[] addresses, JsonNode block)
    {
        try
        {
            if (addresses.Length > 1)
                return await BalancesByCallAsync(node, addresses, block);
        }
        catch (NodeException failure)
            when (failure is { Code: RefusalCode.ChainRefused, Error: not { LacksState: true } } && addresses.Length <= MostSingleBalances)
        {
            // Not every chain runs the EVM's creation code.
        }

        var balances = new List<UInt256>();
        foreach (var address in addresses)
            balances.Add((await node.CallAsync("eth_getBalance", address.ToString(), block.DeepClone())).Number());
        return new(balances);
    }

    internal static async Task<ValueList<UInt256>> BalancesByCallAsync(RpcNode node, EthereumAddress[] addresses, JsonNode block)
    {
        byte[] creation = [.. BalancesCode, .. addresses.SelectMany(address => Abi.Encode(address))];
        var answer = await node.CallAsync("eth_call", new EvmCall(null, creation).ToJson(), block.DeepClone());
        var words = answer.Bytes();
        return words.Length == addresses.Length * UInt256.Size
            ? new(words.Chunk(UInt256.Size).Select(word => UInt256.FromBigEndian(word)))
            : throw new NodeException(RefusalCode.ChainRefused, "it doesn't run an eth_call without a recipient, which reads balances");
    }
}
