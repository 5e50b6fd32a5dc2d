using System.Text.Json.Nodes;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;
using static VaultGrid.Testing.BitcoinFaucet;

namespace VaultGrid.Chain.Tests;

/// <summary>Speed-ups and cancellations, judged by a node that takes 0.1 sat/vB and wants 3 sat/vB more for a replacement.</summary>
public sealed class BitcoinFeeTests(BitcoinFeeTests.CheapNode node) : IClassFixture<BitcoinFeeTests.CheapNode>, IDisposable
{
    private readonly BitcoinChain _client = new(WithoutFloor(node.Faucet.Settings()));

    private BitcoinFaucet Faucet => node.Faucet;

    public void Dispose() => _client.Dispose();

    [Theory]
    [InlineData(BitcoinAccountType.P2shP2wpkh), InlineData(BitcoinAccountType.P2wpkh), InlineData(BitcoinAccountType.P2tr)]
    public async Task Speed_ups_at_the_lowest_rate_leave_room_to_cancel_below_the_ceiling(BitcoinAccountType type)
    {
        const ulong Ceiling = 3000;
        using var wallet = new TestWallet(1, type, coin: 1);
        await Faucet.FundAsync(wallet.Script(0, 0), 60_000, 50_000);
        var fees = await _client.QuoteAsync().Value();
        Assert.Equal((new FeeRate(100), FeeRate.PerVByte(3)), (fees.Rate, fees.Increment));

        var last = await _client.PrepareAsync(wallet.Account, [new(Stranger, 80_000)], fees.Rate).Value();
        await SendAsync(wallet, last);
        foreach (var rate in new[] { fees.Rate, FeeRate.PerVByte(400) })
        {
            last = FeeBump.SpeedUp(wallet.Account, last.Psbt, fees with { Rate = rate }, Ceiling).Value;
            await SendAsync(wallet, last);
        }

        Assert.Contains(
            "leave room to cancel",
            FeeBump.SpeedUp(wallet.Account, last.Psbt, fees, Ceiling).Refusal?.Detail,
            StringComparison.Ordinal
        );
        await SendAsync(wallet, FeeBump.Cancel(wallet.Account, last.Psbt, fees, Ceiling).Value);
    }

    [Theory, InlineData(500, 1000), InlineData(0.5, 500)]
    public async Task Rate_and_increment_have_a_floor_within_the_highest_rate(double maxFeeRate, ulong floor)
    {
        Faucet.Node.Need();
        await using var proxy = await WithIncrementAsync(0.1m);
        var settings = Faucet.Settings(proxy);
        settings.MaxFeeRate = (decimal)maxFeeRate;
        using var client = new BitcoinChain(settings);
        var fees = await client.QuoteAsync().Value();
        Assert.Equal((floor, floor), (fees.Rate.SatoshiPerKvB, fees.Increment.SatoshiPerKvB));
    }

    [Theory, InlineData(2, 3, 3), InlineData(2, 11, 1), InlineData(3, 3, 1)]
    public async Task A_payment_pays_what_a_quorum_of_pools_takes_within_bounds(int nodes, int asked, int paid)
    {
        Faucet.Node.Need();
        await using NodeProxy dear = await NodeProxy.StartAsync(Faucet.Node.Url),
            two = await WithIncrementAsync(1),
            three = await WithIncrementAsync(1);
        dear.Lie("getmempoolinfo", _ => new JsonObject { ["mempoolminfee"] = asked / 100_000m });
        using var client = new BitcoinChain(nodes == 2 ? Faucet.Settings(dear, two) : Faucet.Settings(dear, two, three));
        Assert.Equal(FeeRate.PerVByte(paid), await client.FeeRateAsync().Value());
    }

    [Fact]
    public async Task One_node_of_three_that_hangs_holds_up_no_quote()
    {
        Faucet.Node.Need();
        await using NodeProxy one = await WithIncrementAsync(1),
            two = await WithIncrementAsync(1),
            three = await NodeProxy.StartAsync(Faucet.Node.Url);
        var released = new TaskCompletionSource();
        three.On("getmempoolinfo", _ => released.Task);
        var settings = Faucet.Settings(one, two, three);
        settings.Timeout = TimeSpan.FromMinutes(5);
        using var client = new BitcoinChain(settings);
        await client.QuoteAsync().Value().WaitAsync(settings.Timeout / 2, TestContext.Current.CancellationToken);
        released.SetResult();
    }

    [Theory, InlineData(7, 5, 550), InlineData(8, 400, 110)]
    public async Task One_node_of_three_raises_the_increment_within_bounds_and_stops_no_cancellation(byte seed, int asked, ulong added)
    {
        using var wallet = await FundedAsync(seed, 600_000);
        var first = await _client.PrepareAsync(wallet.Account, [new(Stranger, 100_000)], FeeRate.PerVByte(1)).Value();
        await using NodeProxy one = await WithIncrementAsync(0.1m),
            two = await WithIncrementAsync(0.1m),
            three = await WithIncrementAsync(asked);
        using var client = new BitcoinChain(Faucet.Settings(one, two, three));
        var fees = await client.QuoteReplacementAsync(first.Psbt.Transaction.Id).Value();

        // A cancellation has 110 vB.
        Assert.Equal(first.Fee + added, FeeBump.Cancel(wallet.Account, first.Psbt, fees).Value.Fee);
        Assert.Equal(first.Fee + 11, FeeBump.Cancel(wallet.Account, first.Psbt, fees, first.Fee + 100).Value.Fee);
    }

    [Fact]
    public async Task A_sweep_is_cancelled_for_the_least_fee_and_one_too_small_for_that_is_refused()
    {
        using var wallet = await FundedAsync(2, 500);
        var fees = await _client.QuoteAsync().Value();
        var terms = new SpendingTerms(fees.Rate) { Increment = fees.Increment };
        await _client.PrepareSweepAsync(wallet.Account, Stranger, terms).Refused(RefusalCode.ChainFunds, "too little to cancel");
        await _client.PrepareAsync(wallet.Account, [new(Stranger, 400)], terms).Refused(RefusalCode.ChainFunds, "too little to cancel");

        await Faucet.FundAsync(wallet.Script(0, 1), 400);
        var sweep = await _client.PrepareSweepAsync(wallet.Account, Stranger, terms).Value();
        await SendAsync(wallet, sweep);
        var least = FeeBump.LeastCancellationFee(wallet.Account, sweep.Psbt, fees).Value;
        Assert.Contains("cancel it", FeeBump.SpeedUp(wallet.Account, sweep.Psbt, fees).Refusal?.Detail, StringComparison.Ordinal);
        Assert.Equal(RefusalCode.ChainFee, FeeBump.Cancel(wallet.Account, sweep.Psbt, fees, least - 1).Refusal?.Code);
        await SendAsync(wallet, FeeBump.Cancel(wallet.Account, sweep.Psbt, fees, least).Value);
    }

    [Fact]
    public async Task A_speed_up_below_the_pools_minimum_is_refused_with_the_ceiling_that_it_needs()
    {
        using var wallet = await FundedAsync(3, 600_000);
        var first = await _client.PrepareAsync(wallet.Account, [new(Stranger, 100_000)], FeeRate.PerVByte(2)).Value();
        await using var full = await NodeProxy.StartAsync(Faucet.Node.Url);
        full.Lie("getmempoolinfo", _ => new JsonObject { ["mempoolminfee"] = 0.0004m });
        using var client = new BitcoinChain(Faucet.Settings(full));
        var fees = await client.QuoteReplacementAsync(first.Psbt.Transaction.Id).Value();

        // 153 vB at 40 sat/vB, and 3 sat/vB for a cancellation of 110 vB.
        var refusal = FeeBump.SpeedUp(wallet.Account, first.Psbt, fees, 4 * first.Fee).Refusal!;
        Assert.Equal(RefusalCode.ChainFee, refusal.Code);
        Assert.Matches("nothing below 40 sat/vB.*at least 0.0000645 BTC", refusal.Detail);
        Assert.Equal(6120UL, FeeBump.SpeedUp(wallet.Account, first.Psbt, fees, 6450).Value.Fee);
    }

    [Fact]
    public async Task A_replacement_pays_for_the_transaction_that_spends_its_output()
    {
        using TestWallet wallet = await FundedAsync(4, 600_000),
            payee = new(5, coin: 1);
        var first = await _client.PrepareAsync(wallet.Account, [new(payee.Script(0, 0), 100_000)], FeeRate.PerVByte(1)).Value();
        var parent = await SendAsync(wallet, first);
        var child = new PsbtCreator();
        child.Spend(parent, 0, OriginOf(payee, 0, 0), TransactionInput.Final);
        child.Pay(new(90_000, Stranger.Bytes));
        await SendAsync(payee, new PreparedPsbt(child.Create().Value, 10_000));

        var fees = await _client.QuoteReplacementAsync(parent.Id).Value();
        Assert.Equal(10_000UL, fees.DescendantFees);
        await SendAsync(wallet, FeeBump.Cancel(wallet.Account, first.Psbt, fees).Value);
    }

    [Fact]
    public async Task A_replacement_is_quoted_above_the_highest_rate_and_where_fee_methods_are_forbidden()
    {
        Faucet.Node.Need();
        await using var proxy = await NodeProxy.StartAsync(Faucet.Node.Url);
        using var client = new BitcoinChain(Faucet.Settings(proxy));
        proxy.Lie("estimatesmartfee", _ => new JsonObject { ["feerate"] = 0.01m });
        await client.QuoteAsync().Refused(RefusalCode.ChainFee, "MaxFeeRate");
        Assert.Equal(FeeRate.PerVByte(500), (await client.QuoteReplacementAsync(default).Value()).Rate);

        foreach (var method in new[] { "estimatesmartfee", "getmempoolinfo", "getnetworkinfo", "getmempoolentry" })
            proxy.Forbid(method);
        var usual = FeeRate.PerVByte(1);
        Assert.Equal(new FeeQuote(usual, usual, usual), await client.QuoteReplacementAsync(default).Value());
    }

    [Theory]
    [InlineData(BitcoinAccountType.P2wpkh), InlineData(BitcoinAccountType.P2tr)]
    public async Task A_psbt_of_the_earlier_builder_is_replaced_with_only_its_change_altered(BitcoinAccountType type)
    {
        using var wallet = new TestWallet(6, type, coin: 1);
        await Faucet.FundAsync(wallet.Script(0, 0), 600_000);
        var coin = Assert.Single(await _client.UnspentAsync(wallet.Account).Value()).Outpoint;
        var block = (await _client.StatusAsync(wallet.Account, coin.Transaction).Value()).BlockHash;
        var funding = await Faucet.Node.CallAsync("", "getrawtransaction", coin.Transaction.ToString(), false, block);

        var creator = new PsbtCreator();
        creator.Spend(
            BitcoinTransaction.Parse(Convert.FromHexString(funding.GetString()!)).Value,
            coin.Index,
            OriginOf(wallet, 0, 0),
            0xFFFF_FFF0
        );
        creator.Pay(new(499_000, wallet.Script(1, 2).Bytes), OriginOf(wallet, 1, 2));
        creator.Pay(new(100_000, Stranger.Bytes));
        var first = new PreparedPsbt(creator.Create(lockTime: 7).Value, 1000);
        await SendAsync(wallet, first);

        var fees = await _client.QuoteAsync().Value();
        var faster = FeeBump.SpeedUp(wallet.Account, first.Psbt, fees).Value;
        var expected = new BitcoinTransaction
        {
            Inputs = first.Psbt.Transaction.Inputs,
            Outputs = [new(500_000 - faster.Fee, wallet.Script(1, 2).Bytes), new(100_000, Stranger.Bytes)],
            LockTime = 7,
        };
        Assert.Equal(expected.Id, (await SendAsync(wallet, faster)).Id);

        var cancelled = FeeBump.Cancel(wallet.Account, faster.Psbt, fees).Value;
        Assert.Equal([wallet.Account.Path.Child(1).Child(2)], PsbtReading.Of(cancelled.Psbt, wallet.Account).Value.Returns.ToArray());
        await SendAsync(wallet, cancelled);
    }

    private static ChainSettings WithoutFloor(ChainSettings settings)
    {
        settings.MinFeeRate = 0;
        return settings;
    }

    private static ScriptOrigin OriginOf(TestWallet wallet, uint branch, uint index)
    {
        var key = wallet.Key(branch, index).Compressed[(wallet.Account.Type == BitcoinAccountType.P2tr ? 1 : 0)..].ToArray();
        return new ScriptOrigin(wallet.Script(branch, index), [new KeyOrigin(key, 0, wallet.Account.Path.Child(branch).Child(index))]);
    }

    private async Task<NodeProxy> WithIncrementAsync(decimal satoshi)
    {
        var proxy = await NodeProxy.StartAsync(Faucet.Node.Url);
        proxy.Lie("getmempoolinfo", _ => new JsonObject { ["mempoolminfee"] = 0.000001m, ["incrementalrelayfee"] = satoshi / 100_000 });

        // A current node makes an estimate from the few payments of other tests.
        proxy.Lie("estimatesmartfee", _ => new JsonObject { ["blocks"] = 0 });
        return proxy;
    }

    private async Task<TestWallet> FundedAsync(byte seed, ulong coin)
    {
        var wallet = new TestWallet(seed, coin: 1);
        await Faucet.FundAsync(wallet.Script(0, 0), coin);
        return wallet;
    }

    private async Task<BitcoinTransaction> SendAsync(TestWallet wallet, PreparedPsbt prepared)
    {
        var signed = Sign(wallet, prepared);
        var answer = await _client.SendAsync(signed);
        Assert.True(answer.Verdict == SendVerdict.Accepted, answer.ToString());
        return signed;
    }

    public sealed class CheapNode : IAsyncLifetime
    {
        // The last option is Bitcoin's dust limit; Litecoin's is ten times as high.
        public BitcoinFaucet Faucet { get; } =
            new() { Node = new() { Options = ["-minrelaytxfee=0.000001", "-incrementalrelayfee=0.00003", "-dustrelayfee=0.00003"] } };

        public ValueTask InitializeAsync() => Faucet.InitializeAsync();

        public ValueTask DisposeAsync() => Faucet.DisposeAsync();
    }
}
