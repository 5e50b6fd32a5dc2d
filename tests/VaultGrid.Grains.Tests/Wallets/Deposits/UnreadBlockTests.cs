using System.Text.Json.Nodes;
using static VaultGrid.Client.DepositStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>What the nodes don't give of a block is listed, holds up nothing else, and is read later without anybody's help.</summary>
public sealed class UnreadBlockTests(WalletSite site) : AnvilDepositTests(site)
{
    [Fact, OnLoop]
    public async Task Nodes_without_traces_and_states_are_named_and_what_they_hid_is_found()
    {
        var (account, alice) = await OpenAsync();
        LackTracesAndStates();
        Site.Node.Fail("eth_getBlockReceipts", -32601, "the method does not exist");

        await CallAsync(await ContractAsync(Forward), alice, Ether);
        await Site.Chain.MintAsync(Site.Usdc, alice, 2_000_000, Cancellation);
        var token = Assert.Single(await SettleAsync(account));
        var watch = await WatchOfAsync(account);
        Assert.Equal((token.Block - 1, token.Block), (watch.UntracedFrom, watch.UntracedThrough));

        Site.Node.Reset();
        Assert.Equal(["2", "1"], (await UntilAsync(account, Final, Final)).Select(deposit => deposit.Amount));
        Assert.Equal(["deposit.seen", "deposit.final"], await EventsAsync(account, token));
        await UntilWatchAsync(account, "nothing is unread", now => now is { Unread: null, UntracedFrom: null });
    }

    [Fact, OnLoop]
    public async Task A_block_that_no_node_can_trace_holds_up_no_direct_payment()
    {
        var (account, alice) = await OpenAsync();
        Site.Node.Fail(Traces, -32000, "execution timeout");
        Site.Node.Fail("debug_traceTransaction", -32000, "execution timeout");
        Site.Node.Fail("eth_call", -32000, "missing trie node");

        var heavy = (long)(await PayAsync(alice, Ether)).BlockNumber;

        Assert.Equal(Final, Assert.Single(await SettleAsync(account)).State);
        var unread = Assert.Single((await WatchOfAsync(account)).Unread!);
        Assert.Equal((heavy, "traces", true), (unread.From, unread.Lacks, unread.IsOverdue));
        Assert.EndsWith("execution timeout", unread.Detail, StringComparison.Ordinal);
        Site.Node.Reset();
        Assert.Single(await RescanAsync(account, heavy));
    }

    [Fact]
    public async Task A_transaction_that_is_too_slow_for_the_blocks_trace_is_traced_by_itself()
    {
        var (account, alice) = await OpenAsync();
        Site.Node.Lie(Traces, traces => new JsonArray(
            new JsonObject { ["txHash"] = (string?)traces![0]!["txHash"], ["error"] = "execution timeout" }
        ));
        Site.Node.Fail("eth_call", -32000, "missing trie node");

        var paid = await PayByContractAsync(alice, Ether);

        Assert.Equal(paid.Transaction.ToString(), Assert.Single(await SettleAsync(account)).Hash);
    }

    [Fact, OnLoop]
    public async Task A_later_gap_raises_the_alarm_again()
    {
        var (account, alice) = await OpenAsync();
        var start = (await Site.Site.Grid.Events.ListAsync(new EventQuery { After = EventQuery.Now }, Cancellation)).Value.Next;
        LackTracesAndStates();

        await PayByContractAsync(alice, Ether);
        await PayByContractAsync(alice, Ether);
        await SettleAsync(account);
        await Site.Chain.MineAsync(33, Cancellation);
        await PayByContractAsync(alice, Ether);
        await SettleAsync(account);
        Site.Node.Reset();
        await UntilWatchAsync(account, "nothing is unread", watch => watch.Unread is null);

        await VaultSite.UntilAsync("the alarm has ended", async () => (await TypesAsync()).Contains("alarm.cleared"));
        Assert.Equal(["alarm.raised", "alarm.raised", "alarm.cleared"], await TypesAsync());

        async Task<IEnumerable<string>> TypesAsync() =>
            from news in (await Site.Site.Grid.Events.ListAsync(new EventQuery { After = start, Types = ["alarm"] }, Cancellation))
                .Value
                .Items
            where news.Data.Alarm!.Kind == "untraced"
            select news.Type;
    }

    [Fact, OnLoop]
    public async Task A_block_that_cannot_be_read_keeps_no_earlier_deposit_from_becoming_final()
    {
        var (account, alice) = await OpenAsync();
        await PayAsync(alice, Ether);
        await UntilAsync(account, Seen);
        Site.Node.Fail(Traces, -32005, "limit exceeded");

        await PayAsync(alice, Ether);
        await Site.Chain.MineAsync(2, Cancellation);

        await UntilAsync(account, Final);
        Site.Node.Reset();
        await UntilAsync(account, Final, Final);
    }

    [Fact, OnLoop]
    public async Task A_block_that_the_nodes_refuse_is_passed_over_and_holds_the_final_mark_back()
    {
        var (account, alice) = await OpenAsync();
        var refused = await HeightAsync() + 1;
        Site.Node.On("eth_getBlockByNumber", call =>
            (string?)call.Parameters[0] == $"0x{refused:x}" && (bool)call.Parameters[1]!
                ? call.FailAsync(-32008, "Response is too big")
                : call.PassAsync()
        );

        await PayAsync(alice, Ether);
        await PayAsync(alice, 2 * Ether);
        await Site.Chain.MineAsync(2, Cancellation);

        Assert.Equal("2", (await UntilAsync(account, Final))[0].Amount);
        Assert.Equal(refused - 1, (await WatchOfAsync(account)).FinalBlock);
        Site.Node.Reset();
        Assert.Equal(["2", "1"], (await SettleAsync(account)).Select(deposit => deposit.Amount));
    }

    [Theory, OnLoop]
    [InlineData("missing")]
    [InlineData("refused")]
    [InlineData("too large")]
    public async Task A_transaction_without_a_receipt_stops_no_other_deposit(string fault)
    {
        var (account, alice) = await OpenAsync();
        var forward = await ContractAsync(Forward);
        await Site.Chain.AutomineAsync(false);
        var heavy = (await BeginCallAsync(forward, alice, Ether)).GetString();
        await BeginCallAsync(forward, alice, 2 * Ether);
        Site.Node.Fail("eth_getBlockReceipts", -32003, "response too large");
        Site.Node.On("eth_getTransactionReceipt", call => (string?)call.Parameters[0] == heavy ? FailAsync(call) : call.PassAsync());

        // As older nodes answer, so that a trace is found by its place in the block.
        Site.Node.Lie(Traces, traces =>
        {
            foreach (var trace in traces!.AsArray())
                trace!.AsObject().Remove("txHash");
            return traces;
        });
        await Site.Chain.MineAsync(1, Cancellation);

        var found = Assert.Single(await SettleAsync(account));
        var unread = Assert.Single((await WatchOfAsync(account)).Unread!);
        Assert.Equal(("2", found.Block, "receipts", heavy), (found.Amount, unread.From, unread.Lacks, Assert.Single(unread.Transactions)));
        await Site.Site.StopSiloAsync();
        Site.Node.Reset();
        await Site.Site.StartSiloAsync();
        Assert.Equal(["2", "1"], (await UntilAsync(account, Final, Final)).Select(deposit => deposit.Amount));

        Task FailAsync(ProxiedCall call) =>
            fault == "refused"
                ? call.FailAsync(-32008, "Response is too big")
                : call.AnswerAsync(fault == "missing" ? null : new string('0', 32 << 20));
    }

    [Fact, OnLoop]
    public async Task A_rescan_does_not_list_traces_that_were_read_before_the_nodes_pruned_them()
    {
        var (account, alice) = await OpenAsync();
        var block = (long)(await PayByContractAsync(alice, Ether)).BlockNumber;
        await SettleAsync(account);
        Site.Node.Fail(Traces, -32000, "historical state is not available");
        Prune(_ => true);

        Assert.Single(await RescanAsync(account, block));

        Assert.Null((await WatchOfAsync(account)).Unread);
    }

    [Fact, OnLoop]
    public async Task An_operator_gives_overdue_blocks_up()
    {
        var (account, alice) = await OpenAsync();
        LackTracesAndStates();
        var first = (long)(await PayByContractAsync(alice, Ether)).BlockNumber;
        await PayByContractAsync(alice, 2 * Ether);
        await SettleAsync(account);
        await VaultSite.UntilAsync("monitoring knows", () => Task.FromResult((Metric("untraced"), Metric("unread")) == (2, 2)));

        var left = (await Site.Wallet.GiveUpBlocksAsync(account.Name, new GiveUpOrder { Through = first }, Cancellation)).Value;

        Assert.Equal((first + 1, first + 1), (left.UntracedFrom, left.UntracedThrough));
        Site.Node.Reset();
        await UntilAsync(account, Final);
        Assert.Equal(["2", "1"], (await RescanAsync(account, first)).Select(deposit => deposit.Amount));
    }

    [Fact, OnLoop]
    public async Task Receipts_that_keep_timing_out_together_are_read_one_by_one()
    {
        var (account, alice) = await OpenAsync();
        Site.Node.On("eth_getBlockReceipts", call => Task.FromResult(call.Http.Response.StatusCode = 504));

        await PayAsync(alice, Ether);

        Assert.Equal(Final, Assert.Single(await SettleAsync(account)).State);
        Assert.Null((await WatchOfAsync(account)).UntracedFrom);
    }

    [Theory, OnLoop]
    [InlineData("eth_getBlockReceipts")]
    [InlineData(Traces)]
    public async Task A_lagging_nodes_empty_answer_loses_nothing(string method)
    {
        var (account, alice) = await OpenAsync();
        Site.Node.Lie(method, _ => new JsonArray());

        await CallAsync(await ContractAsync(Forward), alice, Ether);

        var deposit = Assert.Single(await SettleAsync(account));
        Assert.Equal(("1", "call 1"), (deposit.Amount, deposit.Position));
    }

    private long Metric(string name)
    {
        var sum = 0L;
        using var listener = Site.Site.Listen<long>((_, value, _, _) => sum += value, $"vaultgrid.deposits.{name}");
        listener.RecordObservableInstruments();
        return sum;
    }

    private void LackTracesAndStates()
    {
        ForbidTraces();
        Prune(_ => true);
    }
}
