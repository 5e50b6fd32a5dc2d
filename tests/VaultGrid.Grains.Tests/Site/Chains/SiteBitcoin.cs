using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Grains.Tests;

/// <summary>
/// A site's Bitcoin chain: litecoind, or a <see cref="MemoryBitcoin"/> on the loop. Tests of rewards, or of a real node's pool and wallets,
/// need litecoind.
/// </summary>
public sealed class SiteBitcoin : IAsyncLifetime
{
    private BitcoinFaucet? _faucet;
    private MemoryBitcoin? _memory;
    private MemoryNodeHandler? _handler;

    public BitcoinFaucet Faucet => _faucet ?? throw new InvalidOperationException("A test that needs litecoind can't be [OnLoop].");

    /// <summary>The node as silos reach it.</summary>
    public NodeProxy Proxy { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        if (LoopLease.World is { } world)
        {
            _memory = new MemoryBitcoin(world.Clock);
            _handler = new MemoryNodeHandler(_memory);
            Proxy = NodeProxy.WithoutSocket(_memory.AddNode().Url, _handler);
            return;
        }

        _faucet = new BitcoinFaucet();
        await _faucet.InitializeAsync();
        Proxy = await NodeProxy.StartAsync(_faucet.Node.Url);
    }

    /// <summary>New settings for a silo.</summary>
    public ChainSettings Settings() =>
        new()
        {
            Network = BitcoinNetwork.Regtest,
            Nodes = [new() { Url = Proxy.Url, CredentialsFile = _faucet?.Node.CookieFile }],
            Addresses = 8,
            Confirmations = 2,
            FallbackFeeRate = 20,
            Retries = 0,
            PollInterval = SiteDefaults.ChainPoll,
            ReconcileEvery = TimeSpan.Zero,
            Timeout = SiteDefaults.ChainTimeout,
        };

    /// <inheritdoc cref="RegtestNode.Need"/>
    public void Need() => _faucet?.Node.Need();

    public Task MineAsync(int blocks = 1) => MineAsync(blocks, BitcoinFaucet.Stranger.Bytes);

    public Task MineAsync(int blocks, ReadOnlyMemory<byte> miner) =>
        CallAsync("generatetodescriptor", blocks, $"raw({Convert.ToHexStringLower(miner.Span)})");

    /// <inheritdoc cref="BitcoinFaucet.FundAsync"/>
    public Task FundAsync(LockingScript script, params ulong[] amounts)
    {
        if (_memory is null)
            return Faucet.FundAsync(script, amounts);
        foreach (var amount in amounts)
            _memory.Pay(BitcoinAddress.Of(script, BitcoinNetwork.Regtest)!.ToString(), amount);
        return MineAsync();
    }

    /// <summary>Asks the node itself.</summary>
    public async Task<JsonElement> CallAsync(string method, params JsonNode?[] parameters)
    {
        if (_memory is null)
            return await Faucet.Node.CallAsync("", method, parameters);
        var request = new JsonObject { ["method"] = method, ["params"] = new JsonArray(parameters) };
        var answer = JsonElement.Parse(_memory.Nodes[0].Answer("/", JsonSerializer.SerializeToUtf8Bytes(request)));
        return answer.TryGetProperty("result", out var result) ? result : throw new InvalidOperationException($"{method}: {answer}");
    }

    public async ValueTask DisposeAsync()
    {
        if (Proxy is not null)
            await Proxy.DisposeAsync();
        if (_faucet is not null)
            await _faucet.DisposeAsync();
        _handler?.Dispose();
    }
}
