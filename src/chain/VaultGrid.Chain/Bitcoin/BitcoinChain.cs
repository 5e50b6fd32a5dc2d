using System.Collections.Concurrent;
using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>
/// Bitcoin as a quorum of its nodes tells it. Each node gets a watch-only wallet for each account that is asked about. A node's fault is never an exception: any call may be refused with
/// <c>chain.unavailable</c>, <c>chain.disputed</c>, <c>chain.mismatch</c> or <c>chain.refused</c>. Keep one for each network; any number of threads may use it.
/// </summary>
public sealed partial class BitcoinChain : IDisposable
{
    private const string MainGenesis = "000000000019d6689c085ae165831e934ff763ae46a2a6c172b3f1b60a8ce26f";
    private const int MostRemembered = 256;

    private readonly ConcurrentDictionary<string, WatchedAccount> _accounts = new();
    private readonly NodeSet _nodes;
    private readonly StageWatch _watch;

    /// <summary>A client; no node is asked yet.</summary>
    /// <exception cref="ArgumentException">The settings have a <see cref="ChainSettings.Fault"/>, or are an EVM chain's.</exception>
    public BitcoinChain(ChainSettings settings, TimeProvider? time = null)
    {
        ArgumentNullException.ThrowIfNull(settings);
        (Settings, Network) = (settings, settings.Network ?? throw new ArgumentException("Bitcoin has a Network.", nameof(settings)));
        _nodes = new NodeSet(settings, IdentifyAsync, time ??= TimeProvider.System);
        _watch = new StageWatch(settings.PollInterval, time);
    }

    /// <summary>Its settings.</summary>
    public ChainSettings Settings { get; }

    /// <summary>Its network.</summary>
    public BitcoinNetwork Network { get; }

    /// <summary>The height of the newest block that a quorum has.</summary>
    public Task<Outcome<ulong>> HeightAsync(CancellationToken cancellationToken = default) =>
        _nodes.HeightAsync(async node => (await node.CallAsync("getblockcount")).GetUInt64(), cancellationToken);

    /// <summary>The rate to pay now; <c>chain.fee</c> where it is above <see cref="ChainSettings.MaxFeeRate"/>, or the nodes have no estimate.</summary>
    public async Task<Outcome<FeeRate>> FeeRateAsync(Urgency urgency = Urgency.Normal, CancellationToken cancellationToken = default) =>
        (await _nodes.GatherAsync(node => EstimateAsync(node, urgency), cancellationToken)).Then(poll => Allowed(new FeeRate(poll.AtLeast(rate => rate))));

    /// <summary>Closes the connections.</summary>
    public void Dispose() => _nodes.Dispose();

    private async Task<ulong> EstimateAsync(RpcNode node, Urgency urgency)
    {
        var floor = (await node.CallAsync("getmempoolinfo")).GetProperty("mempoolminfee").Satoshi();
        var estimate = await node.CallAsync("estimatesmartfee", urgency switch { Urgency.Slow => 72, Urgency.Fast => 2, _ => 6 });
        if (estimate.Member("feerate") is { } rate) return Math.Max(rate.Satoshi(), floor);
        if (Settings.FallbackFeeRate is { } fallback) return Math.Max(FeeRate.PerVByte(fallback).SatoshiPerKvB, floor);
        return Network != BitcoinNetwork.Mainnet ? floor : throw new NodeException(RefusalCode.ChainFee, "it has seen too few blocks to estimate fees: wait, or set FallbackFeeRate");
    }

    private Outcome<FeeRate> Allowed(FeeRate rate) => FeeRate.PerVByte(Settings.MaxFeeRate) is var most && rate.SatoshiPerKvB > most.SatoshiPerKvB
        ? new Refusal(RefusalCode.ChainFee, $"{rate} is more than the chain's MaxFeeRate of {most}")
        : rate;

    private async Task IdentifyAsync(RpcNode node)
    {
        var state = await node.CallAsync("getblockchaininfo");
        var network = state.Text("chain") switch { "main" => BitcoinNetwork.Mainnet, "regtest" => BitcoinNetwork.Regtest, _ => BitcoinNetwork.Testnet };
        if (network != Network) throw new NodeException(RefusalCode.ChainMismatch, $"it is on {network.Name()}, not on {Network.Name()}");
        if (network == BitcoinNetwork.Mainnet && (await node.CallAsync("getblockhash", 0)).Text() != MainGenesis) throw new NodeException(RefusalCode.ChainMismatch, "its first block isn't Bitcoin's");

        // A regtest chain says so whenever nobody has mined for a day.
        if (network != BitcoinNetwork.Regtest && state.GetProperty("initialblockdownload").GetBoolean()) throw new NodeException(RefusalCode.ChainUnavailable, "it is still downloading the chain");
    }

    private Outcome<WatchedAccount> Watched(BitcoinAccount account)
    {
        if (account.Network == BitcoinNetwork.Mainnet != (Network == BitcoinNetwork.Mainnet))
            return new Refusal(RefusalCode.ChainMismatch, $"{account.Path} is an account on {account.Network.Name()}, and the chain is {Network.Name()}");

        // The wallets stay on the nodes: to forget one here costs a few calls.
        if (_accounts.Count > MostRemembered) _accounts.Clear();
        return _accounts.GetOrAdd(account.Descriptor(AccountScripts.Receiving), _ => new WatchedAccount(account, Settings));
    }
}
