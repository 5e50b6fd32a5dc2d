using static VaultGrid.Client.DepositStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>New deposits wait for no old block: not after an outage, and not behind a rescan.</summary>
[OnLoop]
public sealed class HeadFirstTests(WalletSite site) : AnvilDepositTests(site)
{
    [Fact]
    public async Task After_an_outage_a_new_deposit_is_final_while_the_gap_is_still_unread()
    {
        var (account, alice) = await OpenAsync();
        var before = await HeightAsync();
        Site.Node.IsDown = true;
        await PayAsync(alice, Ether);
        await Site.Chain.MineAsync(60, Cancellation);
        await PayAsync(alice, 2 * Ether);
        var opening = HoldBlocks(number => number > before && number <= before + 60);
        Site.Node.IsDown = false;

        await UntilAsync(account, Seen);
        await Site.Chain.MineAsync(2, Cancellation);
        Assert.Equal("2", (await UntilAsync(account, Final))[0].Amount);
        var watch = await WatchOfAsync(account);
        Assert.Equal((before, before, before + 1, "blocks"), (watch.Block, watch.FinalBlock, watch.Unread![0].From, watch.Unread[0].Lacks));
        Assert.Null((await Site.Wallet.ReconcileAsync(account.Name, Cancellation)).Refusal);
        await VaultSite.UntilAsync("the reconciliation waits", async () =>
            (await LastReconciliationAsync(account)).Detail?.StartsWith("waits until the watcher has read blocks", StringComparison.Ordinal)
                is true
        );

        opening.SetResult();
        Assert.Equal([("2", Final), ("1", Final)], (await SettleAsync(account)).Select(one => (one.Amount, one.State)));
        Assert.Equal("3", (await FinishReconciliationAsync(account)).Assets[0].Deposits);
    }

    [Theory, InlineData(10), InlineData(43)]
    public async Task A_reorganisation_into_a_gap_or_below_it_credits_only_what_the_chain_keeps(int depth)
    {
        var (account, alice) = await OpenAsync();
        Settings.Confirmations = 200;
        try
        {
            await PayAsync(alice, Ether);
            await UntilAsync(account, Seen);
            var before = await HeightAsync();
            Site.Node.IsDown = true;
            await PayAsync(alice, 2 * Ether);
            await Site.Chain.MineAsync(38, Cancellation);
            await PayAsync(alice, 4 * Ether);
            await Site.Chain.MineAsync(2, Cancellation);
            var opening = HoldBlocks(number => number > before && number <= before + 33);
            Site.Node.IsDown = false;
            await UntilAsync(account, Seen, Seen);

            await Site.Chain.ReorganiseAsync(depth, Cancellation);
            opening.SetResult();
            await VaultSite.UntilAsync("the newest deposit is lost", async () => (await DepositsAsync(account))[1].State == Lost);
        }
        finally
        {
            Settings.Confirmations = null;
        }

        Assert.Equal(depth == 10 ? ["1", "2"] : [], (await SettleAsync(account)).Where(one => one.State != Lost).Select(one => one.Amount));
        Assert.Null((await WatchOfAsync(account)).Alarm);
    }

    [Fact]
    public async Task A_gap_that_is_not_final_yet_is_filled_at_once_after_a_failure()
    {
        var (account, alice) = await OpenAsync();
        Settings.Confirmations = 200;
        try
        {
            Site.Node.IsDown = true;
            await PayAsync(alice, Ether);
            await Site.Chain.MineAsync(100, Cancellation);
            var (failing, reads) = ($"0x{await HeightAsync() - 1:x}", 0);
            Site.Node.On("eth_getBlockByNumber", call =>
            {
                // The head, and the first eight blocks of the gap.
                var isEarly = (bool)call.Parameters[1]! && Interlocked.Increment(ref reads) <= 9;
                return isEarly && (string?)call.Parameters[0] == failing ? call.AnswerAsync(null) : call.PassAsync();
            });
            Site.Node.IsDown = false;

            await UntilAsync(account, Seen);
            Assert.InRange(reads, 101, 130);
        }
        finally
        {
            Settings.Confirmations = null;
        }
    }

    [Fact]
    public async Task A_rescan_ends_where_it_was_ordered_and_holds_up_neither_deposits_nor_others()
    {
        var ((account, alice), (other, _)) = (await OpenAsync(), await OpenAsync());
        var closed = (await ReconcileAsync(account)).Block!.Value;
        var end = (await WatchOfAsync(account)).Block!.Value;
        var opening = HoldBlocks(number => number == closed);
        var begun = (await Site.Wallet.WatchAsync(account.Name, new WatchOrder { RescanFrom = closed }, Cancellation)).Value;

        await PayAsync(alice, Ether);
        await UntilAsync(account, Seen);
        Assert.Null((await Site.Wallet.WatchAsync(other.Name, new WatchOrder { RescanFrom = end }, Cancellation)).Refusal);
        Assert.Null((await Site.Wallet.ReconcileAsync(account.Name, Cancellation)).Refusal);
        await VaultSite.UntilAsync("the books are closed", async () => (await LastReconciliationAsync(account)).Finished is not null);

        var watch = await WatchOfAsync(account);
        Assert.Equal((closed, begun.RescanThrough), (watch.RescanAt, watch.RescanThrough));
        Assert.InRange(begun.RescanThrough!.Value, end, watch.Block!.Value - 1);
        await Site.Wallet.WatchAsync(account.Name, new WatchOrder { RescanFrom = end }, Cancellation);
        opening.SetResult();
        await SettleAsync(other);
        await SettleAsync(account);
    }
}
