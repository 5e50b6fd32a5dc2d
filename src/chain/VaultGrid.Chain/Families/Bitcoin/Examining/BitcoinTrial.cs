namespace VaultGrid.Chain.Bitcoin;

/// <summary>The calls of <see cref="BitcoinNeeds"/> at one node.</summary>
internal sealed class BitcoinTrial(RpcNode node, ChainSettings settings)
{
    private const string NoWallet = "wallet/vaultgrid-no-such-wallet";
    private const int FirstVersionWithDescriptors = 230_000;
    private const int EstimatedBlocks = 6;

    private ulong? _height;
    private string? _hash;
    private long? _version;

    public ulong Height => _height ?? throw ProbeException.Lacks("height");

    public string Hash => _hash ?? throw ProbeException.Lacks("block hash");

    /// <summary>Whether the node's new wallets have descriptors; null where it didn't tell its version.</summary>
    public bool? HasDescriptors => _version is null ? null : _version >= FirstVersionWithDescriptors;

    public bool SearchesPool => _version >= WalletSearch.FirstVersionThatSearchesPool;

    public bool NeedsEstimates => settings is { Network: BitcoinNetwork.Mainnet, FallbackFeeRate: null };

    public Task CallAsync(string method, params JsonNode?[] parameters) => node.CallAsync(method, parameters);

    /// <summary>Calls a method with parameters on which it can't act. An error of its own shows that the call has reached it.</summary>
    public Task KnockAsync(string method, params JsonNode?[] parameters) => ReachAsync(node.CallAsync(method, parameters));

    /// <summary>The same at a wallet that doesn't exist.</summary>
    public Task KnockAtWalletAsync(string method, params JsonNode?[] parameters) =>
        ReachAsync(node.CallBelowAsync(NoWallet, method, parameters));

    public async Task ReadHeightAsync(string method) => _height = (await node.CallAsync(method)).GetUInt64();

    public async Task ReadHashAsync(string method, params JsonNode?[] parameters) =>
        _hash = new NBitcoin.uint256((await node.CallAsync(method, parameters)).Text()).ToString();

    public async Task ReadVersionAsync(string method) => _version = (await node.CallAsync(method)).GetProperty("version").GetInt64();

    public Task ReadBlockAsync(string method) => ReadBlockAsync(method, Hash);

    public async Task ReadFirstBlockAsync(string method)
    {
        var hash = await node.TryCallAsync("getblockhash", Math.Min(Height, 1)) ?? throw ProbeException.Lacks("block hash");
        await ReadBlockAsync(method, hash.Text());
    }

    public async Task ReadEstimateAsync(string method)
    {
        var estimate = await node.CallAsync(method, EstimatedBlocks);
        if (estimate.Member("feerate") is not null)
            return;
        var errors = estimate.Member("errors")?.EnumerateArray().Select(error => error.Text());
        var words = errors?.FirstOrDefault() is { } first ? $" ({node.Redact(first)})" : "";
        throw new ProbeException(ProbeResult.Missing, $"it has the method, but no estimate until it has seen more transactions{words}");
    }

    private static async Task ReachAsync(Task call)
    {
        try
        {
            await call;
        }
        catch (NodeException failure) when (failure.Error?.Code is < 0 and > -100)
        {
            // Bitcoin Core's methods have these codes. JSON-RPC itself and gateways have others.
        }
    }

    private async Task ReadBlockAsync(string method, string hash)
    {
        var block = BitcoinChain.BlockOf(Convert.FromHexString((await node.CallAsync(method, hash, 0)).Text()));
        if (block?.GetHash().ToString() != hash || !block.CheckMerkleRoot())
            throw ProbeException.Wrong("what it gives as a block doesn't have that block's hash");
    }
}
