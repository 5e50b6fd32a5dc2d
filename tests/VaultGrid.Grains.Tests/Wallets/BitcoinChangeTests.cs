using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Crypto.Bitcoin;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Payments from one coin that spend each other's change, on Bitcoin.</summary>
public sealed class BitcoinChangeTests(WalletSite site) : WalletTests(site)
{
    private const int LongestChain = 25;

    [Theory]
    [InlineData(BitcoinAccountType.P2wpkh)]
    [InlineData(BitcoinAccountType.P2shP2wpkh)]
    [InlineData(BitcoinAccountType.P2tr)]
    public async Task Payouts_that_are_ordered_together_from_one_coin_are_all_in_the_next_block(BitcoinAccountType type)
    {
        using var own = new TestWallet(100, type, coin: 1);
        var account = await OpenAsync(own);
        var sent = await Task.WhenAll(Enumerable.Range(1, 5).Select(n => PayAsync(own, account, $"WD-{n}")));

        await Site.Bitcoin.MineAsync();
        var mined = await Task.WhenAll(sent.Select(payment => account.UntilAsync(payment.Id, Included)));
        Assert.Single(mined.DistinctBy(payment => payment.Block));
        Assert.Equal(0.05m, await ReceivedAsync(account));
    }

    [Fact]
    public async Task A_chain_ends_at_the_nodes_limit_and_goes_on_after_a_block()
    {
        using var own = new TestWallet(101, coin: 1);
        var account = await OpenAsync(own);
        for (var n = 1; n <= LongestChain; n++)
            await PayAsync(own, account, $"WD-{n}");
        Assert.Equal(RefusalCode.ChainFunds, (await account.TryAsync(account.Order("more", "0.01"))).Code());
        Assert.Equal(0, await AvailableAsync(account));

        await account.SubmitAsync($"WD-{LongestChain}", Sign(own, (await account.SpeedUpAsync($"WD-{LongestChain}")).Value));
        await account.UntilAsync($"WD-{LongestChain}", payment => payment is { State: Sent, Unsigned: null });
        await Site.Bitcoin.MineAsync();
        Assert.Equal(0.25m, await ReceivedAsync(account));
        await PayAsync(own, account, "more");
    }

    [Fact, OnLoop]
    public async Task Change_is_available_only_while_its_payment_is_sent_and_has_one_version()
    {
        var account = await OpenAsync(100);
        var parent = await account.SendAsync("parent", "0.25");
        await AssertNothingAvailableAsync();

        await account.ApproveAsync(parent);
        await account.UntilAsync("parent", Sent);
        await VaultSite.UntilAsync("the change is available", async () => await AvailableAsync(account) > 0.74m);

        // A child that ends unsigned gives the change back, and its parent may be replaced again.
        await account.SendAsync("child", "0.1");
        Assert.Equal(0, await AvailableAsync(account));
        Assert.Equal(RefusalCode.WalletConflict, (await account.SpeedUpAsync("parent")).Code());
        Assert.Equal(Dropped, (await account.CancelAsync("child")).Value.State);
        Assert.InRange(await AvailableAsync(account), 0.74m, 0.75m);

        Assert.Null((await account.SpeedUpAsync("parent")).Refusal);
        await AssertNothingAvailableAsync();
        await account.UntilAsync("parent", Final);
        await account.PayAsync(account.Order("next", "0.1"), Final);
        Assert.Equal(0.35m, await ReceivedAsync(account));

        async Task AssertNothingAvailableAsync()
        {
            Assert.Equal(RefusalCode.ChainFunds, (await account.TryAsync(account.Order("next", "0.1"))).Code());
            Assert.Equal(0, await AvailableAsync(account));
        }
    }

    [Fact]
    public async Task Confirmed_coins_go_first_and_all_takes_the_change_of_several_payments()
    {
        var account = await OpenAsync(101, coins: 2);
        await account.PayAsync(account.Order("one", "0.25"), Sent);
        var two = await account.PayAsync(account.Order("two", "0.25"), Sent);
        Assert.Equal(1, (await EntryAsync(two)).Ancestors);

        await VaultSite.UntilAsync("both changes are available", async () => await AvailableAsync(account) > 1.49m);
        Assert.Equal(3, (await EntryAsync(await account.PayAsync(account.Order("rest", PaymentOrder.All), Sent))).Ancestors);
        await account.UntilAsync("rest", Final);
        Assert.Equal("0", (await account.BalancesAsync())[0].Amount);
    }

    [Fact]
    public async Task The_last_of_a_chain_pays_for_its_ancestors_which_are_not_replaced()
    {
        var account = await OpenAsync(102);
        await account.PayAsync(account.Order("first", "0.1") with { RaiseFees = true }, Sent);
        await account.PayAsync(account.Order("second", "0.1"), Sent);
        Estimate(30);
        await account.UntilItSaysAsync("first", "speed up payment second");
        var third = await account.PayAsync(account.Order("third", "0.1") with { RaiseFees = true }, Sent);
        Assert.InRange((await EntryAsync(third)).Rate, 30, 31);
        await account.UntilAsync("first", payment => payment.Detail == "waits for a block");

        foreach (var refused in new[] { await account.SpeedUpAsync("first"), await account.CancelAsync("second") })
            Assert.Contains("speed up third", refused.Refusal?.Detail, StringComparison.Ordinal);

        // The third pays more than this by itself.
        Estimate(40);
        await VaultSite.UntilAsync("the third has missed blocks and is raised", async () =>
        {
            await MineAsync();
            return (await account.GetAsync("third")).Transactions.Count > 1;
        });
        third = await account.UntilAsync("third", payment => payment is { State: Sent, Unsigned: null });
        Assert.InRange((await EntryAsync(third)).Rate, 40, 41);
        Assert.Single((await account.UntilAsync("first", Final)).Transactions);
        await account.UntilAsync("third", Final);
        Assert.Equal(0.3m, await ReceivedAsync(account));
    }

    [Fact, OnLoop]
    public async Task A_cancelled_child_leaves_its_parent_paid()
    {
        var account = await OpenChainAsync(103, "parent", "child");
        Assert.Null((await account.CancelAsync("child")).Refusal);
        await account.UntilAsync("child", Cancelled);
        await account.UntilAsync("parent", Final);
        Assert.Equal(0.1m, await ReceivedAsync(account));
    }

    [Fact, OnLoop]
    public async Task A_parent_is_cancelled_after_its_child_whose_id_is_never_paid()
    {
        var account = await OpenChainAsync(104, "parent", "child");
        Assert.Null((await account.CancelAsync("child")).Refusal);
        await account.UntilAsync("child", payment => payment is { State: Sent, Unsigned: null });
        Assert.Null((await account.CancelAsync("parent")).Refusal);
        await account.UntilItSaysAsync("child", "payment parent that no node has");

        var fee = Number((await account.UntilAsync("parent", Cancelled)).Fee!);
        await account.UntilAsync("child", Unknown);
        Assert.Equal(Dropped, (await account.CancelAsync("child", new() { GiveUp = true })).Value.State);
        Assert.Equal(Dropped, (await account.SendAsync("child", "0.1")).State);
        Assert.Equal((0, 1 - fee), (await ReceivedAsync(account), await AvailableAsync(account)));
    }

    [Fact]
    public async Task Children_wait_for_a_parent_that_the_pool_has_thrown_out_and_follow_it_back()
    {
        using var own = new TestWallet(102, coin: 1);
        var (account, other) = (await OpenAsync(own), await OpenAsync(105));

        // It enters the pool weeks ago, leaves with its child when the next one enters, and is then too cheap to return.
        await Site.Bitcoin.CallAsync("setmocktime", TestClock.Now.AddDays(-20).ToUnixTimeSeconds());
        var parent = await PayAsync(own, account, "parent");
        await PayAsync(own, account, "child");
        var unsigned = await account.SendAsync("unsigned", "0.01");
        await Site.Bitcoin.CallAsync("setmocktime", 0);
        await Site.Bitcoin.CallAsync("prioritisetransaction", parent.Hash, 0, -1_000_000);
        await other.PayAsync(other.Order("next", "0.5"), Final);
        await account.UntilAsync("child", Signed);
        await account.UntilItSaysAsync("child", "payment parent that no node has");
        await account.UntilItSaysAsync("unsigned", "payment child that no node has");
        await account.SubmitAsync("unsigned", Sign(own, unsigned));

        await Site.Bitcoin.CallAsync("prioritisetransaction", parent.Hash, 0, 1_000_000);
        await account.UntilAsync("unsigned", Sent);
        await account.UntilAsync("unsigned", Final);
        Assert.Equal(0.03m, await ReceivedAsync(account));
        Assert.DoesNotContain(await account.EventsAsync(), news => news.Type == EventTypes.PaymentUnknown);
    }

    [Fact, OnLoop]
    public async Task A_chain_whose_block_is_lost_is_paid_once_in_another()
    {
        var account = await OpenChainAsync(106, "first", "second", "third");
        await Site.Bitcoin.MineAsync(1, LockingScript.P2wsh([0x54]).Bytes);
        var lost = (await account.UntilAsync("third", Included)).Block!;
        await account.PayAsync(account.Order("fourth", "0.1"), Sent);
        await Site.Bitcoin.CallAsync("invalidateblock", lost.Hash);
        await account.UntilAsync("third", Sent);
        Assert.Contains("speed up fourth", (await account.SpeedUpAsync("third")).Refusal?.Detail, StringComparison.Ordinal);

        await Site.RestartSiloAsync();
        Assert.NotEqual(lost, (await account.UntilAsync("third", Final)).Block);
        await account.UntilAsync("fourth", Final);
        Assert.Equal(0.4m, await ReceivedAsync(account));
    }

    [Fact, OnLoop]
    public async Task A_parent_whose_coin_is_spent_elsewhere_makes_its_children_unknown_once_that_is_final()
    {
        using var own = new TestWallet(103, coin: 1);
        var account = await OpenAsync(own);
        var rival = Sign(own, (await Site.Wallet.PreviewAsync(account.Name, account.Order("rival", "0.5"), Cancellation)).Value);
        await PayAsync(own, account, "parent");
        await PayAsync(own, account, "child");
        await account.SendAsync("unsigned", "0.01");

        await MineAsync(Convert.ToHexString(rival));
        await account.UntilItSaysAsync("child", "waits until that block is final");
        await account.UntilItSaysAsync("unsigned", "payment child that no node has");
        foreach (var id in new[] { "parent", "child", "unsigned" })
            await account.UntilAsync(id, Unknown);
        Assert.Equal(0.5m, await ReceivedAsync(account));
        Assert.InRange(await AvailableAsync(account), 0.49m, 0.5m);
    }

    private static decimal Number(string text) => decimal.Parse(text, CultureInfo.InvariantCulture);

    private static async Task<decimal> AvailableAsync(TestAccount account) => Number((await account.BalancesAsync())[0].Available);

    private static async Task<PaymentStatus> PayAsync(TestWallet own, TestAccount account, string id)
    {
        Assert.Null((await account.SubmitAsync(id, Sign(own, await account.SendAsync(id, "0.01")))).Refusal);
        return await account.UntilAsync(id, Sent);
    }

    private void Estimate(int satoshiPerVByte) =>
        Site.BitcoinNode.Lie("estimatesmartfee", _ => new JsonObject { ["feerate"] = satoshiPerVByte / 100_000m });

    // A block with nothing else from the pool.
    private async Task MineAsync(params JsonNode[] transactions) =>
        await Site.Bitcoin.CallAsync("generateblock", "raw(53)", new JsonArray(transactions));

    // A transaction with its ancestors, as the node's pool counts them.
    private async Task<(int Ancestors, decimal Rate)> EntryAsync(PaymentStatus payment)
    {
        var entry = await Site.Bitcoin.CallAsync("getmempoolentry", payment.Hash);
        var fees = entry.GetProperty("fees").GetProperty("ancestor").GetDecimal() * BitcoinAmount.SatoshiPerBitcoin;
        return (entry.GetProperty("ancestorcount").GetInt32(), fees / entry.GetProperty("ancestorsize").GetInt32());
    }

    private Task<TestAccount> OpenAsync(TestWallet own) =>
        OpenAsync(opening => opening with { KeyId = null, OwnKey = own.Account.Key.ToString(), Path = own.Account.Path.ToString() }, 1);

    private Task<TestAccount> OpenAsync(int number, int coins = 1) =>
        OpenAsync(opening => opening with { Path = $"m/84'/1'/{number}'" }, coins);

    private async Task<TestAccount> OpenAsync(Func<AccountOpening, AccountOpening> change, int coins)
    {
        Site.Bitcoin.Need();
        var account = await Site.OpenAsync(opening => change(opening with { Chain = "bitcoin:regtest" }));
        var script = BitcoinAddress.Parse(account.Status.Address).Value.Script;
        await Site.Bitcoin.FundAsync(script, [.. Enumerable.Repeat(BitcoinAmount.SatoshiPerBitcoin, coins)]);
        return account;
    }

    private async Task<TestAccount> OpenChainAsync(int number, params string[] ids)
    {
        var account = await OpenAsync(number);
        foreach (var id in ids)
            await account.PayAsync(account.Order(id, "0.1"), Sent);
        return account;
    }

    private async Task<decimal> ReceivedAsync(TestAccount account)
    {
        var script = Convert.ToHexString(BitcoinAddress.Parse(account.Payee).Value.Script.Bytes.Span);
        var scan = await Site.Bitcoin.CallAsync("scantxoutset", "start", new JsonArray($"raw({script})"));
        return scan.GetProperty("total_amount").GetDecimal();
    }
}
