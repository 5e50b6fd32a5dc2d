using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Sdk.Tests;

/// <summary>
/// Plays the customers and the miner of a regtest chain, without any wallet of its nodes. The first node mines. The others get its
/// blocks, and nothing of its pool.
/// </summary>
public sealed class RegtestChain
{
    public const string Name = "regtest";

    private const int Confirmations = 3;
    private const int Maturity = 100;
    private const ulong MinReward = 20_000_000;
    private const byte OpTrue = 0x51;

    private static readonly LockingScript Anybody = LockingScript.P2wsh([OpTrue]);
    private static readonly string Miner = $"raw({Convert.ToHexStringLower(Anybody.Bytes.Span)})";

    // A reward, and the payments from it. The first output of each has what is left.
    private readonly Stack<BitcoinTransaction> _purse = new();

    private RegtestChain(NodeRpc[] nodes) => Nodes = nodes;

    public IReadOnlyList<NodeRpc> Nodes { get; }

    /// <summary>Refuses a chain that may have real money, before anything is changed there.</summary>
    public static async Task<RegtestChain> OpenAsync(params NodeRpc[] nodes)
    {
        foreach (var node in nodes)
        {
            var network = $"{(await node.CallAsync("getblockchaininfo"))!["chain"]}";
            if (network != "regtest")
                throw new InvalidOperationException($"the chain '{network}' may have real money: start a node with -regtest");
        }

        var chain = new RegtestChain(nodes);
        var block = await nodes[0].CallAsync("getblock", (await chain.MineAsync(1))[0], 2);
        var reward = BitcoinTransaction.Parse(Convert.FromHexString($"{block!["tx"]![0]!["hex"]}")).Value;
        if (reward.Outputs[0].Amount < MinReward)
            throw new InvalidOperationException("this chain's reward has been halved too often: start a new regtest chain");
        chain._purse.Push(reward);
        await chain.MineAsync(Maturity);
        return chain;
    }

    public ChainSettings Settings() =>
        new()
        {
            Network = BitcoinNetwork.Regtest,
            Addresses = 4,
            Confirmations = Confirmations,
            Nodes = [.. Nodes.Select(node => node.Settings())],
        };

    /// <summary>Mines until what the first node has is final.</summary>
    public Task SettleAsync() => MineAsync(Confirmations);

    /// <summary>Mines a block with this transaction alone, whatever the pools have.</summary>
    public async Task MineOnlyAsync(string transaction) =>
        await RelayAsync($"{(await Nodes[0].CallAsync("generateblock", Miner, new JsonArray(transaction)))!["hash"]}");

    /// <summary>Pays an address in a new block.</summary>
    public Task PayAsync(string address, ulong satoshi) => PayAsync(BitcoinAddress.Parse(address).Value.Script, satoshi);

    /// <summary>Replaces the newest block, which has the last payment, with one that spends the same coin otherwise.</summary>
    public async Task LoseLastPaymentAsync()
    {
        await Nodes[0].CallAsync("invalidateblock", await Nodes[0].TextAsync("getbestblockhash"));
        await PayAsync(Anybody, _purse.Pop().Outputs[1].Amount);
    }

    private Task PayAsync(LockingScript payee, ulong satoshi)
    {
        var previous = _purse.Peek();
        var payment = new BitcoinTransaction
        {
            Inputs = [new(new Outpoint(previous.Id, 0), TransactionInput.Final) { Witness = [new[] { OpTrue }] }],
            Outputs = [new(previous.Outputs[0].Amount - satoshi, Anybody.Bytes), new(satoshi, payee.Bytes)],
        };
        _purse.Push(payment);
        return MineOnlyAsync(Convert.ToHexString(payment.ToBytes()));
    }

    private async Task<string[]> MineAsync(int count)
    {
        string[] blocks = [.. (await Nodes[0].CallAsync("generatetodescriptor", count, Miner))!.AsArray().GetValues<string>()];
        foreach (var block in blocks)
            await RelayAsync(block);
        return blocks;
    }

    private async Task RelayAsync(string block)
    {
        foreach (var node in Nodes.Skip(1))
            await node.CallAsync("submitblock", await Nodes[0].TextAsync("getblock", block, 0));
    }
}
