using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.LocalGrid;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Grains.Tests;

/// <summary>
/// A site's EVM chain: anvil, or a <see cref="MemoryEvm"/> on the loop. Tests of byte code, proofs or a second token need anvil.
/// </summary>
public sealed class SiteEvm : IAsyncLifetime
{
    private AnvilFixture? _anvil;
    private MemoryNodeHandler? _memory;

    public ulong ChainId { get; } = 31337;

    /// <summary>The node itself.</summary>
    public Uri Url { get; private set; } = null!;

    /// <summary>Asks the node itself.</summary>
    public EvmChain Client { get; private set; } = null!;

    /// <summary>The node as silos reach it.</summary>
    public NodeProxy Proxy { get; private set; } = null!;

    public Asset Usdc { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        if (LoopLease.World is { } world)
            await StartInMemoryAsync(world.Clock);
        else
            await StartAnvilAsync();
    }

    /// <summary>New settings for a silo.</summary>
    public ChainSettings Settings() =>
        new()
        {
            ChainId = ChainId,
            Nodes = [new() { Url = Proxy.Url }],
            Retries = 0,
            PollInterval = SiteDefaults.ChainPoll,
            ReconcileEvery = TimeSpan.Zero,
            Timeout = SiteDefaults.ChainTimeout,
        };

    /// <inheritdoc cref="LocalChain.FundAsync"/>
    public async Task FundAsync(EthereumAddress address, UInt256 wei, CancellationToken cancellationToken = default)
    {
        await AskAsync("anvil_setBalance", [address.ToString(), Abi.Word(wei).ToString()], cancellationToken);
        if ((await AskAsync("anvil_getAutomine", [], cancellationToken)).GetBoolean())
            await MineAsync(1, cancellationToken);
    }

    public Task MineAsync(int blocks = 1, CancellationToken cancellationToken = default) =>
        AskAsync("anvil_mine", [blocks], cancellationToken);

    /// <inheritdoc cref="LocalChain.AutomineAsync"/>
    public Task AutomineAsync(bool isOn, CancellationToken cancellationToken = default) =>
        AskAsync("evm_setAutomine", [isOn], cancellationToken);

    /// <inheritdoc cref="LocalChain.ReorganiseAsync"/>
    public Task ReorganiseAsync(int depth, CancellationToken cancellationToken = default) =>
        AskAsync("anvil_reorg", [depth, new JsonArray()], cancellationToken);

    public async Task<Asset> DeployTokenAsync(string symbol, int decimals, CancellationToken cancellationToken = default) =>
        new(symbol, decimals, (await TransactAsync(PlayToken.Creation(symbol, decimals), cancellationToken)).Contract);

    public Task<Receipt> MintAsync(Asset token, EthereumAddress address, UInt256 amount, CancellationToken cancellationToken = default) =>
        TransactAsync(PlayToken.Minting(token, address, amount), cancellationToken);

    /// <inheritdoc cref="LocalChain.TransactAsync"/>
    public async Task<Receipt> TransactAsync(EvmCall call, CancellationToken cancellationToken = default)
    {
        var hash = Hash256.Parse((await AskAsync("eth_sendTransaction", [call.ToJson()], cancellationToken)).ToString());
        return (await Client.WaitAsync(hash, TransactionStage.Included, SiteDefaults.ChainTimeout, null, cancellationToken)).Value.Receipt!;
    }

    public Task<JsonElement> CallAsync(string method, params JsonNode?[] parameters) =>
        AskAsync(method, new JsonArray(parameters), CancellationToken.None);

    public async ValueTask DisposeAsync()
    {
        if (Proxy is not null)
            await Proxy.DisposeAsync();
        if (_anvil is not null)
            await _anvil.DisposeAsync();
        else
            Client?.Dispose();
        _memory?.Dispose();
    }

    private async Task StartAnvilAsync()
    {
        _anvil = new AnvilFixture();
        await _anvil.InitializeAsync();
        (Url, Client) = (_anvil.Chain.Url, _anvil.Chain.Client);
        Proxy = await NodeProxy.StartAsync(Url);
        Usdc = await DeployTokenAsync(MemoryEvm.TokenSymbol, MemoryEvm.TokenDecimals);
    }

    private async Task StartInMemoryAsync(TimeProvider clock)
    {
        var chain = new MemoryEvm(clock, ChainId);
        chain.Mine(chain.FinalityDepth + 1);
        (Url, _memory) = (chain.AddNode().Url, new MemoryNodeHandler(chain));
        Client = new EvmChain(ChainSettings.Evm(ChainId, Url), clock, _memory);
        Proxy = NodeProxy.WithoutSocket(Url, _memory);
        Usdc = Asset.Of(MemoryEvm.TokenSymbol, MemoryEvm.TokenDecimals, MemoryEvm.TokenAddress);
        await AutomineAsync(true);
    }

    private async Task<JsonElement> AskAsync(string method, JsonArray parameters, CancellationToken cancellationToken) =>
        (await Client.AskAsync(method, parameters, cancellationToken)).Value;
}
