using System.Globalization;
using System.Numerics;
using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Sdk.Tests;

/// <summary>
/// Plays the customers and the miner of an EVM chain. It needs only an unlocked account and a block for each transaction, as
/// <c>geth --dev</c> has them, and uses the methods <c>evm_…</c> where they are offered.
/// </summary>
public sealed class DevelopmentChain : IAsyncDisposable
{
    public const ulong GethId = 1337;
    public const ulong HardhatId = 31337;

    // Hardhat calls its newest block finalised, and geth every 32nd.
    private const int Confirmations = 3;

    private static readonly Asset Ether = new("ETH", 18, null);

    private readonly NodeRpc _node;
    private string? _beforePayment;

    private DevelopmentChain(NodeRpc node) => _node = node;

    public ulong Id { get; private init; }

    public string Name => $"evm{Id}";

    /// <summary>The node's own account, which pays for everything.</summary>
    public EthereumAddress Customer { get; private init; }

    public Asset Usdc { get; private set; } = null!;

    /// <summary>Whether transactions wait for <see cref="MineAsync"/>.</summary>
    public bool HoldsTransactions { get; private init; }

    public bool Reorganises { get; private init; }

    /// <summary>Refuses a chain that may have real money, before anything is changed there.</summary>
    public static async Task<DevelopmentChain> OpenAsync(NodeRpc node)
    {
        var id = (ulong)Quantity(await node.CallAsync("eth_chainId"));
        if (id is not (GethId or HardhatId))
            throw new InvalidOperationException($"chain {id} may have real money: start a node with the chain id {GethId} or {HardhatId}");

        // Private networks take those ids too.
        if ((await node.AskAsync("net_peerCount")).Result is { } peers && Quantity(peers) > 0)
            throw new InvalidOperationException("a chain with peers may have real money: start a development node without any");

        var chain = new DevelopmentChain(node)
        {
            Id = id,
            Customer = await RichAccountAsync(node),
            Reorganises = (await node.AskAsync("evm_snapshot")).Error is null,
            HoldsTransactions = (await node.AskAsync("evm_setAutomine", false)).Error is null,
        };
        var receipt = await chain.TransactAsync(PlayToken.Creation("USDC", 6));
        chain.Usdc = new Asset("USDC", 6, EthereumAddress.Parse($"{receipt["contractAddress"]}").Value);
        return chain;
    }

    public ChainSettings Settings() =>
        new()
        {
            ChainId = Id,
            Profile = "ethereum",
            Coin = Ether.Symbol,
            Confirmations = Confirmations,
            Nodes = [_node.Settings()],
            Tokens =
            {
                [Usdc.Symbol] = new() { Address = $"{Usdc.Contract}", Decimals = Usdc.Decimals },
            },
        };

    public Task MineAsync() => HoldsTransactions ? _node.CallAsync("evm_mine") : (Task)TransactAsync(new EvmCall(Customer));

    /// <summary>Mines until what has been sent is final, and returns the height.</summary>
    public async Task<long> SettleAsync()
    {
        for (var block = 0; block < Confirmations; block++)
            await MineAsync();
        return (long)Quantity(await _node.CallAsync("eth_blockNumber"));
    }

    /// <summary>Gives an address ETH or USDC in a new block.</summary>
    public async Task PayAsync(string address, string amount, string asset)
    {
        if (Reorganises)
            _beforePayment = await _node.TextAsync("evm_snapshot");
        var payee = EthereumAddress.Parse(address).Value;
        await TransactAsync(
            asset == Usdc.Symbol
                ? PlayToken.Minting(Usdc, payee, Usdc.ParseAmount(amount).Value)
                : EvmCall.Transfer(Customer, payee, Ether, Ether.ParseAmount(amount).Value)
        );
    }

    /// <summary>Replaces the block of the last <see cref="PayAsync"/> with an empty one.</summary>
    public async Task LoseLastPaymentAsync()
    {
        await _node.CallAsync("evm_revert", _beforePayment);
        await MineAsync();
    }

    /// <summary>Has the customer make a call in a new block, and returns the receipt.</summary>
    public async Task<JsonNode> TransactAsync(EvmCall call)
    {
        var hash = await _node.TextAsync("eth_sendTransaction", (call with { From = Customer }).ToJson());
        if (HoldsTransactions)
            await MineAsync();

        // geth answers with an error while it builds its index.
        var receipt = await Wait.ForAsync("a receipt", async () => (await _node.AskAsync("eth_getTransactionReceipt", hash)).Result);
        Assert.Equal("0x1", $"{receipt["status"]}");
        return receipt;
    }

    public async ValueTask DisposeAsync()
    {
        if (HoldsTransactions)
            await _node.CallAsync("evm_setAutomine", true);
    }

    private static async Task<EthereumAddress> RichAccountAsync(NodeRpc node)
    {
        const int MinEther = 3000;
        foreach (var account in (await node.CallAsync("eth_accounts"))!.AsArray().GetValues<string>())
        {
            if (Quantity(await node.CallAsync("eth_getBalance", account, "latest")) / EtherAmount.WeiPerEther >= MinEther)
                return EthereumAddress.Parse(account).Value;
        }

        throw new InvalidOperationException($"the node has no unlocked account with {MinEther} ETH: start a new development chain");
    }

    private static BigInteger Quantity(JsonNode? hex) =>
        BigInteger.Parse($"0{hex!.ToString()[2..]}", NumberStyles.HexNumber, CultureInfo.InvariantCulture);
}
