using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The chain loses a block that was final.</summary>
public sealed class LostFinalityTests(WalletSite site) : WalletTests(site)
{
    [Fact]
    public async Task A_lost_final_payment_raises_the_alarm_and_is_paid_once_while_its_period_stays_closed()
    {
        var account = await OpenAsync();
        var first = await account.PayAsync(account.Order("first", "1.5"), Final);
        var closing = TestClock.Now;
        var closed = await account.StatementAsync(before: closing);

        Site.Node.Fail("eth_sendRawTransaction", -32000, "txpool is full");
        await LoseAsync(first);
        await VaultSite.UntilAsync("the alarm is raised unasked", async () => await account.AlarmAsync() is not null);
        Assert.Contains("first", (await account.RepairAsync()).Alarm, StringComparison.Ordinal);
        Assert.Equal((Signed, "0"), ((await account.GetAsync("first")).State, await account.ReceivedAsync()));
        await VaultSite.UntilAsync("the metric shows it", () => Task.FromResult(AlarmsInMetric() > 0));

        Site.Node.Reset();
        Assert.Equal(1, (await account.PayAsync(account.Order("second"), Final)).Nonce);
        Assert.Equal((first.Hash, "2.5"), ((await account.UntilAsync("first", Final)).Hash, await account.ReceivedAsync()));
        Assert.Null((await account.RepairAsync()).Alarm);

        Assert.Equal(closed, await account.StatementAsync(before: closing));
        var later = (await account.StatementAsync(since: closing)).Where(line => line["id"] == "first").ToList();
        Assert.Equal([(Final, "1.5"), ("lost", "-1.5")], later.Select(line => (line["state"], line["paid"])));
        Assert.Equal($"-{first.Fee}", later[1]["fee"]);

        string[] told =
        [
            EventTypes.PaymentFinal,
            EventTypes.PaymentLost,
            EventTypes.AlarmRaised,
            EventTypes.PaymentFinal,
            EventTypes.AlarmCleared,
        ];
        var events = (await account.EventsAsync()).Where(news => news.Data.Payment?.Id != "second");
        Assert.Equal(told, events.Select(news => news.Type).Where(told.Contains));
    }

    [Fact, OnLoop]
    public async Task A_lost_payment_is_sent_again_and_not_the_cancellation_that_came_too_late()
    {
        var account = await OpenAsync();
        await Site.Chain.AutomineAsync(false);
        var sent = await account.PayAsync(account.Order("raced"), Sent);
        Site.Node.Fail("eth_sendRawTransaction", -32000, "replacement transaction underpriced");
        await account.CancelAsync("raced");
        var paid = await account.UntilAsync("raced", Final);

        await Site.ResetAsync();
        await LoseAsync(paid);
        await VaultSite.UntilAsync("the alarm is raised", async () => await account.AlarmAsync() is not null);
        Assert.Equal((sent.Hash, "1"), ((await account.UntilAsync("raced", Final)).Hash, await account.ReceivedAsync()));
    }

    [Fact, OnLoop]
    public async Task An_account_that_an_earlier_version_left_blocked_pays_again_once_its_lost_payment_is_given_up()
    {
        var account = await OpenAsync();
        var old = await account.PayAsync(account.Order("old"), Final);
        var store = Site.Site.Service<IWalletStore>();
        var bare = (await store.FindPaymentAsync(account.Name, "old", Cancellation))!.WithoutBytes();
        await store.ChangeAsync(account.Name, stored => stored with { FinalBlock = null, WatchedUntil = null }, bare);
        await Site.Site.StopSiloAsync();
        await LoseAsync(old);
        await Site.Site.StartSiloAsync();

        await account.PayAsync(account.Order("next", "2"), Signed);
        await account.UntilItSaysAsync("next", "waits for payment old");
        Assert.Equal(Unknown, (await account.GetAsync("old")).State);
        Assert.NotNull((await account.RepairAsync()).Alarm);

        await account.CancelAsync("old", new() { GiveUp = true });
        await account.UntilItSaysAsync("next", "gap-0-3");
        await account.ApproveAsync(await account.GetAsync("gap-0-3"));
        await account.UntilAsync("next", Final);
        Assert.Equal((null, "2"), ((await account.RepairAsync()).Alarm, await account.ReceivedAsync()));
    }

    [Fact, OnLoop]
    public async Task A_nonce_that_was_used_elsewhere_and_is_lost_before_a_final_payment_is_filled()
    {
        using var key = PrivateKey.Generate();
        var account = await OpenOwnAsync(key);
        await Site.Chain.MineAsync(2);
        var before = (await Site.Chain.Client.HeightAsync(Cancellation)).Value;
        var elsewhere = (await Site.Wallet.PreviewAsync(account.Name, account.Order("elsewhere", "2"), Cancellation)).Value;
        await Site.Chain.Client.SendAsync(EthereumTransaction.DecodeSigned(Sign(key, elsewhere)).Value, Cancellation);
        await VaultSite.UntilAsync("the other transaction is mined", async () => await account.ReceivedAsync() == "2");
        await account.SubmitAsync("paid", Sign(key, await account.SendAsync("paid")));
        await account.UntilAsync("paid", Final);

        await Site.Chain.ReorganiseAsync((int)((await Site.Chain.Client.HeightAsync(Cancellation)).Value - before));
        await VaultSite.UntilAsync("the alarm is raised", async () => await account.AlarmAsync() is not null);
        await account.UntilItSaysAsync("paid", "gap-0-2");
        await account.SubmitAsync("gap-0-2", Sign(key, await account.GetAsync("gap-0-2")));
        await account.UntilAsync("paid", Final);
        Assert.Equal((null, "1"), ((await account.RepairAsync()).Alarm, await account.ReceivedAsync()));
    }

    [Fact, OnLoop]
    public async Task A_chain_that_ends_below_a_final_block_reopens_nothing_until_the_repair()
    {
        var account = await OpenAsync();
        var snapshot = (await Site.Chain.CallAsync("evm_snapshot")).GetString();
        var first = await account.PayAsync(account.Order("first"), Final);
        await Site.Chain.CallAsync("evm_revert", snapshot);

        await account.ApproveAsync(await account.SendAsync("second"));
        await account.UntilItSaysAsync("second", "wallet repair");
        Assert.Equal((Final, null), ((await account.GetAsync("first")).State, await account.AlarmAsync()));

        await account.RepairAsync();
        await account.UntilAsync("second", Final);
        Assert.Equal((first.Hash, "2"), ((await account.UntilAsync("first", Final)).Hash, await account.ReceivedAsync()));
    }

    [Fact]
    public async Task A_lost_Bitcoin_payment_takes_its_coins_back_and_becomes_final_again()
    {
        Site.Bitcoin.Need();
        var account = await Site.OpenAsync(opening => opening with { Chain = "bitcoin:regtest", Path = "m/84'/1'/27'" });
        await Site.Bitcoin.FundAsync(BitcoinAddress.Parse(account.Status.Address).Value.Script, [BitcoinAmount.SatoshiPerBitcoin]);
        var paid = await account.PayAsync(account.Order("coins", "0.25"), Final);

        var height = (await Site.Bitcoin.CallAsync("getblockcount")).GetInt64();
        await Site.Bitcoin.CallAsync("invalidateblock", paid.Block!.Hash);
        for (var block = paid.Block.Number; block <= height + 1; block++)
            await Site.Bitcoin.CallAsync("generateblock", "raw(53)", new System.Text.Json.Nodes.JsonArray());
        await VaultSite.UntilAsync("the alarm is raised unasked", async () => await account.AlarmAsync() is not null);
        Assert.Equal("0", (await account.BalancesAsync())[0].Available);

        var again = await account.UntilAsync("coins", Final);
        Assert.Equal((paid.Hash, paid.Block), (again.Hash, Assert.Single(again.LostEnds!).Block));
        Assert.Null((await account.RepairAsync()).Alarm);
    }

    private int AlarmsInMetric() => Site.Site.Gauge("vaultgrid.wallet.alarms").Values.Sum();

    // Its funds are older than any block that a test takes away.
    private async Task<TestAccount> OpenAsync()
    {
        var account = await Site.OpenAsync();
        await Site.Chain.MineAsync(2);
        return account;
    }

    private async Task LoseAsync(PaymentStatus payment) =>
        await Site.Chain.ReorganiseAsync(
            (int)((long)(await Site.Chain.Client.HeightAsync(Cancellation)).Value - payment.Block!.Number + 1)
        );
}
