using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Testing.Chains;
using static VaultGrid.Testing.BitcoinFaucet;

namespace VaultGrid.Chain.Tests;

/// <summary>Two Bitcoin nodes that must agree, and an account with one coin. Only the first node's pool is the miners'.</summary>
public sealed class DifferingPoolTests : IDisposable
{
    private const ulong Funds = 1_000_000;

    private readonly MemoryBitcoin _chain = new(TimeProvider.System);
    private readonly TestWallet _wallet = new(1, coin: 1);
    private readonly BitcoinChain _both;
    private readonly BitcoinChain _mining;
    private readonly BitcoinChain _apart;

    public DifferingPoolTests()
    {
        _mining = ClientOf(_chain.AddNode());
        _apart = ClientOf(_chain.AddNode());
        _both = ClientOf(_chain.Nodes);
        _chain.SetApart(_chain.Nodes[1], true);
        _chain.Pay(Address, Funds);
        _chain.Mine();
    }

    private string Address => $"{BitcoinAddress.Of(_wallet.Script(0, 0), BitcoinNetwork.Regtest)}";

    public void Dispose()
    {
        _both.Dispose();
        _mining.Dispose();
        _apart.Dispose();
        _wallet.Dispose();
    }

    [Fact]
    public async Task A_version_that_one_node_calls_conflicted_and_the_other_never_saw_is_in_no_block()
    {
        var prepared = await PaymentAsync();
        var first = await SendAsync(_mining, prepared);
        var faster = await SendAsync(_apart, FeeBump.SpeedUp(_wallet.Account, prepared.Psbt, Rate).Value);
        Assert.Equal(faster.Id, (await OnlyCoinAsync(faster, first)).Outpoint.Transaction);

        _chain.Mine();
        Assert.Equal(TransactionStage.Conflicted, (await _apart.StatusAsync(_wallet.Account, faster.Id).Value()).Stage);
        Assert.Equal(TransactionStage.Unknown, (await _both.StatusAsync(_wallet.Account, faster.Id).Value()).Stage);
        Assert.Equal([first.Inputs[0].Spends], await _both.InputsAsync(_wallet.Account, faster.Id).Value());
        Assert.Equal(first.Id, (await OnlyCoinAsync(faster, first)).Outpoint.Transaction);
    }

    [Fact]
    public async Task A_spend_in_one_pool_takes_no_coin_unless_it_is_an_own_one()
    {
        var spend = await SendAsync(_apart, await PaymentAsync());
        Assert.Empty(await _both.UnspentAsync(_wallet.Account).Value());
        Assert.Equal(Funds, (await OnlyCoinAsync()).Amount);

        _chain.DropPool(_chain.Nodes[1]);
        Assert.Equal(Funds, (await OnlyCoinAsync()).Amount);
        var byIdAlone = await _both.CoinsAsync(_wallet.Account, [new(spend.Id, Transaction: null)]).Value();
        Assert.Equal([spend.Inputs[0].Spends], byIdAlone.Contested);
    }

    [Fact]
    public async Task A_deposit_in_every_pool_is_no_coin()
    {
        _chain.SetApart(_chain.Nodes[1], false);
        _chain.Pay(Address, 5000);
        Assert.Equal(2, (await _both.UnspentAsync(_wallet.Account).Value()).Count);
        Assert.Equal(Funds, (await OnlyCoinAsync()).Amount);
    }

    [Fact]
    public async Task Own_change_is_the_same_coin_in_no_pool_in_one_pool_and_in_one_nodes_block()
    {
        var prepared = await PaymentAsync();
        var payment = Sign(_wallet, prepared);
        var change = await OnlyCoinAsync(payment);
        Assert.Equal(Funds - 100_000 - prepared.Fee, change.Amount);
        await SendAsync(_mining, prepared);
        Assert.Equal(change, await OnlyCoinAsync(payment));
        _chain.Mine();
        _chain.Nodes[1].Lag = 1;
        Assert.Equal(change, await OnlyCoinAsync(payment));
    }

    [Fact]
    public async Task A_block_between_two_questions_hides_no_coin()
    {
        var payment = await SendAsync(_mining, await PaymentAsync());
        _chain.Nodes[0].Called += method =>
        {
            if (method == "listunspent" && _chain.Waiting.Count > 0)
                _chain.Mine();
        };
        var found = await _mining.CoinsAsync(_wallet.Account, [new(payment.Id, payment)]).Value();
        Assert.Equal(1UL, Assert.Single(found.Coins).Confirmations);
    }

    [Fact]
    public async Task A_block_between_two_questions_counts_no_coin_beside_its_change()
    {
        var outside = await SendAsync(_mining, await PaymentAsync());
        Assert.Single((await _mining.CoinsAsync(_wallet.Account, []).Value()).Contested);
        _chain.Nodes[0].Called += method =>
        {
            if (method == "getbestblockhash" && _chain.Waiting.Count > 0)
                _chain.Mine();
        };
        var found = await _mining.CoinsAsync(_wallet.Account, []).Value();
        Assert.Equal(outside.Id, Assert.Single(found.Coins).Outpoint.Transaction);
    }

    [Fact]
    public async Task Nodes_that_refuse_for_different_reasons_are_not_silent()
    {
        var prepared = await PaymentAsync();
        var parent = Sign(_wallet, prepared);
        var terms = new SpendingTerms(FeeRate.PerVByte(0.5m))
        {
            Unspent = [await OnlyCoinAsync(parent)],
            Parents = [new(parent.Id, 1, parent.VirtualSize, 0) { Transaction = parent.ToBytes() }],
        };
        var child = await _both.PrepareAsync(_wallet.Account, [new(Stranger, 100_000)], terms).Value();
        await SendAsync(_mining, prepared);
        Assert.Equal(SendVerdict.Underpriced, (await _both.SendAsync(Sign(_wallet, child))).Verdict);
    }

    private BitcoinChain ClientOf(params IEnumerable<MemoryNode> nodes)
    {
        var settings = new ChainSettings
        {
            Network = BitcoinNetwork.Regtest,
            Nodes = [.. nodes.Select(node => new NodeSettings { Url = node.Url })],
            Addresses = 4,
            Timeout = TimeSpan.FromMinutes(2),
        };
        return new(settings, TimeProvider.System, new MemoryNodeHandler(_chain));
    }

    private Task<PreparedPsbt> PaymentAsync() => _both.PrepareAsync(_wallet.Account, [new(Stranger, 100_000)], Rate).Value();

    private async Task<BitcoinTransaction> SendAsync(BitcoinChain client, PreparedPsbt prepared)
    {
        var signed = Sign(_wallet, prepared);
        Assert.True((await client.SendAsync(signed)).IsAccepted);
        return signed;
    }

    private async Task<Coin> OnlyCoinAsync(params BitcoinTransaction[] own)
    {
        var found = await _both.CoinsAsync(_wallet.Account, [.. own.Select(signed => new OwnSpend(signed.Id, signed))]).Value();
        Assert.Empty(found.Contested);
        return Assert.Single(found.Coins);
    }
}
