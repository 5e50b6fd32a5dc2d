using System.Collections.Concurrent;
using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>
/// Bitcoin as a quorum of its nodes tells it. Each node gets a watch-only wallet for each account that is asked about. A node's fault is
/// never an exception: any call may be refused with <c>chain.unavailable</c>, <c>chain.disputed</c>, <c>chain.mismatch</c> or
/// <c>chain.refused</c>. Keep one for each network; any number of threads may use it.
/// </summary>
public sealed partial class BitcoinChain : IDisposable
{
    private const string MainGenesis = "000000000019d6689c085ae165831e934ff763ae46a2a6c172b3f1b60a8ce26f";

    private readonly ConcurrentDictionary<RpcNode, NodeWallets> _wallets = new();
    private readonly TimeProvider _time;
    private readonly NodeSet _nodes;
    private readonly StageWatch _watch;

    /// <summary>A client; no node is asked yet.</summary>
    /// <exception cref="ArgumentException">The settings have a <see cref="ChainSettings.Fault"/>, or are an EVM chain's.</exception>
    public BitcoinChain(ChainSettings settings, TimeProvider? time = null)
        : this(settings, time ?? TimeProvider.System, handler: null) { }

    /// <summary>
    /// A client that calls its nodes through <paramref name="handler"/>, which it never disposes. With null it makes its own connections.
    /// </summary>
    /// <remarks>The handler sees the nodes' API keys, so it should neither follow redirects nor record addresses.</remarks>
    /// <exception cref="ArgumentException">The settings have a <see cref="ChainSettings.Fault"/>, or are an EVM chain's.</exception>
    public BitcoinChain(ChainSettings settings, TimeProvider time, HttpMessageHandler? handler)
    {
        ArgumentNullException.ThrowIfNull(settings);
        ArgumentNullException.ThrowIfNull(time);
        (Settings, Network) = (settings, settings.Network ?? throw new ArgumentException("Bitcoin has a Network.", nameof(settings)));
        _time = time;
        _nodes = new NodeSet(settings, IdentifyAsync, _time, new BitcoinHeadReader(), handler);
        _watch = new StageWatch(settings.PollInterval, _time);
    }

    /// <summary>Its settings.</summary>
    public ChainSettings Settings { get; }

    /// <summary>Its network.</summary>
    public BitcoinNetwork Network { get; }

    /// <summary>The height of the newest block that a quorum has.</summary>
    public Task<Outcome<ulong>> HeightAsync(CancellationToken cancellationToken = default) =>
        _nodes.HeightAsync(BlockCountAsync, cancellationToken);

    /// <summary>A cheaper <see cref="HeightAsync"/> that believes syncing nodes too. Use it only to notice a new block.</summary>
    public Task<Outcome<ulong>> GlimpseHeightAsync(CancellationToken cancellationToken = default) =>
        _nodes.GlimpseHeightAsync(BlockCountAsync, cancellationToken);

    /// <summary>The height of the newest final block (<see cref="ChainSettings.Confirmations"/>).</summary>
    public async Task<Outcome<ulong>> FinalHeightAsync(CancellationToken cancellationToken = default) =>
        (await HeightAsync(cancellationToken)).Then<ulong>(height => height - Math.Min(height, (ulong)FinalDepth - 1));

    /// <summary>
    /// The hash of the block at a height, as <see cref="BitcoinStatus"/> has it; <c>chain.unknown</c> where there is none.
    /// </summary>
    public async Task<Outcome<string>> BlockHashAsync(ulong height, CancellationToken cancellationToken = default)
    {
        var agreed = await _nodes.AgreeAsync(HashOfAsync, hash => hash, cancellationToken);
        return agreed is { Refusal: null, Value: "" } ? new Refusal(RefusalCode.ChainUnknown, $"the chain has no block {height}") : agreed;

        async Task<string> HashOfAsync(RpcNode node)
        {
            try
            {
                return new NBitcoin.uint256((await node.CallAsync("getblockhash", height)).Text()).ToString();
            }
            catch (NodeException failure) when (failure.Error?.Code == CoreErrors.InvalidParameter)
            {
                return "";
            }
        }
    }

    /// <summary>Tries <see cref="BitcoinNeeds"/> at each node, for at most 20 seconds. It changes nothing there.</summary>
    public Task<ChainExamination> ExamineAsync(CancellationToken cancellationToken = default)
    {
        var heads = new BitcoinHeadReader();
        var examiner = new NodeExaminer<BitcoinTrial>(
            BitcoinNeeds.Probes,
            (node, _) => new(node, Settings),
            IdentifyAsync,
            heads,
            Settings
        );
        return examiner.ExamineAsync(_nodes, _time, cancellationToken);
    }

    /// <summary>Closes the connections.</summary>
    public void Dispose() => _nodes.Dispose();

    private async Task IdentifyAsync(RpcNode node)
    {
        var state = await node.CallAsync("getblockchaininfo");
        var network = state.Text("chain") switch
        {
            "main" => BitcoinNetwork.Mainnet,
            "regtest" => BitcoinNetwork.Regtest,
            _ => BitcoinNetwork.Testnet,
        };
        if (network != Network)
            throw new NodeException(RefusalCode.ChainMismatch, $"it is on {network.Name()}, not on {Network.Name()}");
        if (network == BitcoinNetwork.Mainnet && (await node.CallAsync("getblockhash", 0)).Text() != MainGenesis)
            throw new NodeException(RefusalCode.ChainMismatch, "its first block isn't Bitcoin's");

        // A regtest chain says so whenever nobody has mined for a day.
        if (network != BitcoinNetwork.Regtest && state.GetProperty("initialblockdownload").GetBoolean())
            throw new NodeException(RefusalCode.ChainUnavailable, "it is still downloading the chain");
    }

    private Outcome<WatchedAccount> Watched(BitcoinAccount account)
    {
        if (account.Network == BitcoinNetwork.Mainnet != (Network == BitcoinNetwork.Mainnet))
            return new Refusal(
                RefusalCode.ChainMismatch,
                $"{account.Path} is an account on {account.Network.Name()}, and the chain is {Network.Name()}"
            );
        return new WatchedAccount(account, Settings, node => _wallets.GetOrAdd(node, _ => new NodeWallets(node, Settings, _time)));
    }

    private static async Task<ulong> BlockCountAsync(RpcNode node) => (await node.CallAsync("getblockcount")).GetUInt64();
}
