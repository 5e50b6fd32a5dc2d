using static VaultGrid.Client.DepositStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Coin that contracts pay where the nodes give no traces: it is found by the balance, and counted once.</summary>
public sealed class UntracedDepositTests(WalletSite site) : AnvilDepositTests(site)
{
    [Fact]
    public async Task What_a_block_does_not_explain_is_a_deposit_of_unknown_sender()
    {
        var (account, alice) = await OpenAsync();
        ForbidTraces();

        var paid = await PayByContractAsync(alice, Ether);
        await account.PayAsync(account.Order("direct", "2") with { To = alice.ToString() }, PaymentStates.Included);

        // While anvil mines a block, it answers that block's balances for the one before, which is then read again.
        await SettleAsync(account);
        await UntilWatchAsync(account, "nothing is unread", watch => watch.Unread is null);
        var deposits = (await DepositsAsync(account)).Where(one => one.State != Lost).OrderBy(one => one.Block).ToList();

        Assert.Equal([("alice", "1", Final), ("alice", "2", Final)], deposits.Select(one => (one.Reference, one.Amount, one.State)));
        Assert.Equal((null, null, paid.BlockHash.ToString()), (deposits[0].Sender, deposits[0].Hash, deposits[0].BlockHash));
    }

    [Fact, OnLoop]
    public async Task Rescans_with_and_without_traces_count_nothing_twice()
    {
        var (account, alice) = await OpenAsync();
        var first = (long)(await PayByContractAsync(alice, Ether)).BlockNumber;
        await SettleAsync(account);
        ForbidTraces();
        await PayByContractAsync(alice, 2 * Ether);
        var deposits = await SettleAsync(account);
        Assert.Equal(["1", "2"], deposits.Select(deposit => deposit.Amount));

        Assert.Equal(deposits, await RescanAsync(account, first));
        Site.Node.Reset();
        Assert.Equal(deposits, await RescanAsync(account, first));
    }

    [Fact, OnLoop]
    public async Task A_deposit_of_a_lost_block_is_lost_when_a_trace_shows_it_in_another()
    {
        var (account, alice) = await OpenAsync();
        ForbidTraces();
        var raw = await RawAsync(await PayByContractAsync(alice, Ether));
        await UntilAsync(account, Seen);

        await Site.Chain.ReorganiseAsync(1, Cancellation);
        Site.Node.Reset();
        await Site.Chain.CallAsync("eth_sendRawTransaction", raw);
        await UntilAsync(account, Lost, Seen);

        Assert.Equal([Lost, Final], (await SettleAsync(account)).Select(deposit => deposit.State));
    }

    [Fact, OnLoop]
    public async Task A_final_deposit_is_taken_back_before_it_is_credited_in_another_block()
    {
        var (account, alice) = await OpenAsync();
        ForbidTraces();
        var raw = await RawAsync(await PayByContractAsync(alice, Ether));
        Assert.Single(await SettleAsync(account));
        await Site.Chain.ReorganiseAsync(3, Cancellation);
        await UntilWatchAsync(account, "the alarm is raised", watch => watch.Alarm is not null);
        await Site.Chain.CallAsync("eth_sendRawTransaction", raw);
        await VaultSite.UntilAsync("it is in a block again", async () =>
            !(await Site.Chain.Client.BalanceAsync(alice, cancellationToken: Cancellation)).Value.IsZero
        );
        await Site.Chain.MineAsync(5, Cancellation);

        await Site.Wallet.ResumeWatchAsync(account.Name, Cancellation);
        await SettleAsync(account);

        Assert.Equal(
            ["deposit.final", "deposit.lost", "deposit.final"],
            (await account.EventsAsync()).Select(news => news.Type).Where(type => type is "deposit.final" or "deposit.lost")
        );
    }

    [Fact, OnLoop]
    public async Task Balances_that_cannot_be_read_leave_the_block_on_the_list_until_they_can()
    {
        var (account, alice) = await OpenAsync();
        ForbidTraces();
        Prune(_ => true);

        var block = (long)(await PayByContractAsync(alice, Ether)).BlockNumber;
        Assert.Empty(await SettleAsync(account));
        Assert.Equal(block, (await WatchOfAsync(account)).UntracedFrom);

        Site.Node.Reset();
        ForbidTraces();
        Assert.Equal("1", (await UntilAsync(account, Final))[0].Amount);
        Assert.Null((await WatchOfAsync(account)).UntracedFrom);
    }

    [Fact, OnLoop]
    public async Task With_more_addresses_than_the_setting_allows_no_balance_is_read()
    {
        var (account, alice) = await OpenAsync();
        var settings = Settings;
        var usual = settings.BalanceAddresses;
        ForbidTraces();
        try
        {
            settings.BalanceAddresses = (await Store.ListWatchedAsync(account.Status.Chain, usual, Cancellation)).Count;
            await PayByContractAsync(alice, Ether);
            Assert.Single(await SettleAsync(account));

            await AddressAsync(account, "one-too-many");
            var block = (long)(await PayByContractAsync(alice, 2 * Ether)).BlockNumber;
            Assert.Single(await SettleAsync(account));
            Assert.Equal(block, (await WatchOfAsync(account)).UntracedFrom);

            Site.Node.Reset();
            Assert.Equal(["1", "2"], (await UntilAsync(account, Final, Final)).Select(deposit => deposit.Amount));
        }
        finally
        {
            settings.BalanceAddresses = usual;
        }
    }

    [Fact]
    public async Task An_address_that_passes_some_of_a_payment_on_is_credited_with_the_rest()
    {
        var (account, alice) = await OpenAsync();

        // CALL the address 0xaa with one wei.
        await Site.Chain.CallAsync("anvil_setCode", $"{alice}", "0x6000600060006000600160aa5af100");
        ForbidTraces();
        await CallAsync(alice, alice, Ether);

        Assert.Equal($"{Ether - 1}", Assert.Single(await SettleAsync(account)).Units);
    }
}
