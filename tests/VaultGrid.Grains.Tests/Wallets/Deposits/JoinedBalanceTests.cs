using VaultGrid.Grains.Wallets;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Whatever a node says once, or by habit, no address is credited more than it got, and nothing is missed in silence.</summary>
[Long]
public sealed class JoinedBalanceTests
{
    [Theory]
    [InlineData(WrongAnswer.NextBalance, false)]
    [InlineData(WrongAnswer.NextBalance, true)]
    [InlineData(WrongAnswer.StaleBalance, false)]
    [InlineData(WrongAnswer.EmptyBalance, false)]
    [InlineData(WrongAnswer.InflatedReceipts, false)]
    public async Task One_wrong_answer_at_any_call_of_a_reading_or_a_rescan_changes_no_credit(WrongAnswer mistake, bool hasTraces)
    {
        await using var watch = await MemoryWatch.StartAsync(hasTraces);
        var call = 0;
        for (; !watch.Node.IsDue(mistake); call++)
        {
            var alice = await watch.NewCustomerAsync();
            var first = watch.Pay(alice, 1);
            watch.Chain.PayToken(alice, 7);
            watch.Pay(alice, 2, byContract: true);
            watch.Node.AnswerWronglyOnce(mistake, after: call);

            await watch.SettleAsync();
            Assert.Equal((3, 7), (await watch.CreditedAsync(alice), await watch.CreditedAsync(alice, MemoryEvm.TokenAddress)));
            if (watch.Node.IsDue(mistake))
                await watch.RescanAsync(first);

            Assert.Equal(3, (await watch.MovementsAsync(alice)).Count);
            Assert.Empty((await watch.StateAsync()).Unread);
        }

        Assert.True(call > 4);
    }

    [Theory]
    [InlineData("data", true)]
    [InlineData("data", false)]
    [InlineData("inner call", false)]
    [InlineData("bloom", false)]
    [InlineData("log", true)]
    public async Task One_receipt_hides_no_token_that_anything_else_tells_of(string witness, bool isReverted)
    {
        await using var watch = await MemoryWatch.StartAsync(hasTraces: true);
        var alice = await watch.NewCustomerAsync();
        watch.OnTransaction = transaction =>
        {
            if (witness != "data")
                transaction["input"] = witness == "inner call" ? $"0x6a761202{68:x64}{((string)transaction["input"]!)[2..]}" : "0x";
            if (witness == "bloom")
                transaction.Root["result"]!["logsBloom"] = $"0x{1:x512}";
        };
        watch.OnReceipt = receipt =>
        {
            watch.OnReceipt = null;
            receipt["status"] = isReverted ? "0x0" : "0x1";
            if (witness != "log")
                receipt["logs"]!.AsArray().Clear();
        };

        watch.Chain.PayToken(alice, 7);
        watch.Chain.Mine();
        await watch.SettleAsync();

        Assert.Equal(7, await watch.CreditedAsync(alice, MemoryEvm.TokenAddress));
        Assert.Empty((await watch.StateAsync()).Unread);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task Coin_that_is_called_reverted_once_is_credited(bool byContract)
    {
        await using var watch = await MemoryWatch.StartAsync(hasTraces: true);
        var alice = await watch.NewCustomerAsync();
        watch.OnReceipt = receipt => (receipt["status"], watch.OnReceipt) = ("0x0", null);

        watch.Pay(alice, 2, byContract);
        await watch.SettleAsync();

        Assert.Equal(2, await watch.CreditedAsync(alice));
    }

    [Theory, InlineData(true, 2), InlineData(false, 1)]
    public async Task A_payment_that_truly_reverted_costs_a_second_reading_only_where_its_payee_is_watched(bool isWatched, int expected)
    {
        await using var watch = await MemoryWatch.StartAsync(hasTraces: true);
        var payee = isWatched ? await watch.NewCustomerAsync() : watch.Chain.StrangerAddress(99);
        var readings = 0;
        watch.OnReceipt = _ => readings++;
        watch.Chain.RevertCallsTo(payee);

        watch.Pay(payee, 2);
        await watch.SettleAsync();

        Assert.Equal(expected, readings);
        Assert.Empty(await watch.MovementsAsync(payee));
        Assert.Empty((await watch.StateAsync()).Unread);
    }

    [Fact]
    public async Task A_spend_whose_receipt_is_overdue_cuts_no_deposit_short()
    {
        const long Ether = 1_000_000_000_000_000_000;
        await using var watch = await MemoryWatch.StartAsync(hasTraces: true);

        // Only a payer can spend, so one gives its riches away and becomes a customer.
        var (alice, stranger) = (watch.Chain.PayerAddress(1), watch.Chain.StrangerAddress(99));
        watch.Chain.Pay(stranger, watch.Chain.BalanceOf(alice) - (Ether / 2), payer: 1);
        await watch.SettleAsync();
        await watch.NewCustomerAsync(alice);
        watch.Chain.PayThroughContract(alice, 3 * Ether);
        watch.Chain.Mine();
        var spend = watch.Chain.Pay(stranger, 2 * Ether, payer: 1);
        watch.Habit = reading => reading.Block < (long)watch.Chain.Height ? -1 : reading.Block;
        watch.OnReceipt = receipt => receipt["status"] = (string?)receipt["transactionHash"] == spend ? null : "0x1";
        await watch.SettleAsync();
        Assert.Contains((await watch.StateAsync()).Unread, entry => entry is { Cause: UnreadCause.Receipts, IsOverdue: true });

        watch.OnReceipt = null;
        await watch.SettleAsync();

        Assert.Equal(3 * Ether, await watch.CreditedAsync(alice));
        Assert.Empty((await watch.StateAsync()).Unread);
    }

    [Theory, InlineData(true, 0), InlineData(true, 1), InlineData(false, 0)]
    public async Task A_balance_that_is_early_for_a_while_makes_no_final_deposit(bool keepsState, int errors)
    {
        await using var watch = await MemoryWatch.StartAsync();
        var alice = await watch.NewCustomerAsync();
        var first = watch.Pay(alice, 1);
        watch.Pay(alice, 2);
        var isEarly = true;
        watch.Habit = reading =>
        {
            isEarly &= reading.Block <= first;
            return isEarly && reading.Block == first ? first + 1 : reading.Block;
        };
        await watch.PollAsync();
        await watch.PollAsync();

        watch.Habit = reading => reading.Block > first || (keepsState && errors-- <= 0) ? reading.Block : -1;
        await watch.SettleAsync();

        Assert.Equal(3, await watch.CreditedAsync(alice));
        if (keepsState)
            Assert.Equal(MovementState.Lost, Assert.Single(await watch.MovementsAsync(alice), CoinClaims.IsByBalance).State);
    }

    [Theory, InlineData(0, 2), InlineData(1, 0)]
    public async Task Where_its_state_is_pruned_before_it_is_final_the_newest_balance_must_cover_a_deposit(int lostBlocks, int credited)
    {
        await using var watch = await MemoryWatch.StartAsync();
        var alice = await watch.NewCustomerAsync();
        var first = watch.Pay(await watch.NewCustomerAsync(), 1);
        watch.Pay(alice, 2, byContract: true);
        watch.Habit = reading => reading.Block == first ? first + 1 : reading.Block;
        await watch.PollAsync();

        watch.Chain.Reorganise(lostBlocks);
        watch.Chain.DropPool();
        watch.Habit = reading => reading.Block > first ? reading.Block : -1;
        await watch.SettleAsync();

        Assert.Equal(credited, await watch.CreditedAsync(alice));
    }

    [Theory, InlineData("empty"), InlineData("silent"), InlineData("refused with the tip's")]
    public async Task A_true_deposit_becomes_final_however_its_state_has_gone(string how)
    {
        await using var watch = await MemoryWatch.StartAsync();
        var alice = await watch.NewCustomerAsync();
        var paid = watch.Pay(alice, 2, byContract: true);
        await watch.PollAsync();
        watch.Habit = reading =>
            how switch
            {
                "empty" or "silent" when reading.Block > paid => reading.Block,
                "empty" => 0,
                "silent" => throw new HttpRequestException("the gateway has no archive node"),
                _ => reading.Block > paid + watch.Chain.FinalityDepth ? reading.Block : -1,
            };

        await watch.SettleAsync();
        await watch.SettleAsync();

        Assert.Equal(2, await watch.CreditedAsync(alice));
        Assert.Empty((await watch.StateAsync()).Unread);
    }

    [Fact]
    public async Task A_sender_whose_fee_is_refunded_hides_no_deposit()
    {
        await using var watch = await MemoryWatch.StartAsync();
        var alice = await watch.NewCustomerAsync();
        watch.OnTransaction = transaction => transaction["from"] = watch.Chain.StrangerAddress(99);

        watch.Pay(alice, 2, byContract: true);
        await watch.SettleAsync();

        Assert.Equal(2, await watch.CreditedAsync(alice));
        Assert.Empty((await watch.StateAsync()).Unread);
    }

    [Fact]
    public async Task A_rescan_at_a_node_whose_old_balances_are_empty_credits_nothing_again()
    {
        await using var watch = await MemoryWatch.StartAsync();
        var alice = await watch.NewCustomerAsync();
        var first = watch.Pay(alice, 5);
        var oldest = watch.Pay(alice, 1);
        await watch.SettleAsync();

        watch.Habit = reading => reading.Block < oldest ? 0 : reading.Block;
        await watch.RescanAsync(first);

        Assert.Equal(6, await watch.CreditedAsync(alice));
        var unread = Assert.Single((await watch.StateAsync()).Unread);
        Assert.Equal((UnreadCause.Balances, true), (unread.Cause, unread.IsOverdue));
        Assert.StartsWith($"the balance of {alice} before block {oldest}", unread.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Coin_that_empty_balances_put_into_a_later_block_is_not_credited_again_in_its_own()
    {
        await using var watch = await MemoryWatch.StartAsync();
        var alice = await watch.NewCustomerAsync();
        watch.Pay(alice, 5, byContract: true);
        var oldest = watch.Pay(alice, 1);
        watch.Habit = reading => reading.Block < oldest ? 0 : reading.Block;
        await watch.SettleAsync();
        Assert.Contains("the same state", Assert.Single((await watch.StateAsync()).Unread).Detail, StringComparison.Ordinal);

        watch.Habit = reading => reading.Block;
        await watch.SettleAsync();

        Assert.Equal(6, await watch.CreditedAsync(alice));
        Assert.Empty((await watch.StateAsync()).Unread);
    }

    [Theory, InlineData("takes no hash"), InlineData("calls the newest state")]
    public async Task A_node_with_a_habit_hides_no_deposit(string habit)
    {
        await using var watch = await MemoryWatch.StartAsync();
        var alice = await watch.NewCustomerAsync();
        watch.Habit = reading =>
            (habit, reading) switch
            {
                ("takes no hash", { IsByHash: true }) => null,
                ("calls the newest state", { Method: "eth_call" }) => (long)watch.Chain.Height,
                _ => reading.Block,
            };

        watch.Pay(alice, 1);
        watch.Pay(alice, 2, byContract: true);
        await watch.SettleAsync();

        Assert.Equal(3, await watch.CreditedAsync(alice));
        Assert.Empty((await watch.StateAsync()).Unread);
    }

    [Fact]
    public async Task A_balance_by_number_does_not_count_for_a_block_that_was_replaced()
    {
        await using var watch = await MemoryWatch.StartAsync();
        var paid = watch.Pay(await watch.NewCustomerAsync(), 1);
        watch.Habit = reading =>
        {
            if ((long)watch.Chain.Height == paid)
                watch.Chain.Reorganise(1);
            return reading.IsByHash ? null : reading.Block;
        };

        await watch.PollAsync();

        Assert.Contains($"replaced block {paid}", Assert.Single((await watch.StateAsync()).Unread).Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_block_that_is_called_final_once_credits_nothing()
    {
        await using var watch = await MemoryWatch.StartAsync();
        var alice = await watch.NewCustomerAsync();
        watch.Pay(alice, 1);
        watch.Node.AnswerWronglyOnce(WrongAnswer.EarlyFinality);

        await watch.PollAsync();

        Assert.Equal(MovementState.Seen, Assert.Single(await watch.MovementsAsync(alice)).State);
    }

    [Fact]
    public async Task One_early_balance_in_a_reconciliation_gives_a_rescan_nothing_to_credit()
    {
        await using var watch = await MemoryWatch.StartAsync();
        var alice = await watch.NewCustomerAsync();
        var first = watch.Pay(alice, 1);
        watch.Pay(alice, 2);
        watch.Chain.Mine();
        await watch.PollAsync();

        // The first such answer is the account's sum.
        watch.Node.AnswerWronglyOnce(WrongAnswer.NextBalance, after: 1);
        await watch.ReconcileAsync();
        Assert.False(watch.Node.IsDue(WrongAnswer.NextBalance));
        await watch.RescanAsync(first);

        Assert.Equal(3, await watch.CreditedAsync(alice));
    }

    [Fact]
    public async Task Coin_that_one_address_lacks_in_its_books_hides_no_excess_of_another()
    {
        await using var watch = await MemoryWatch.StartAsync();
        var (alice, bob) = (await watch.NewCustomerAsync(), await watch.NewCustomerAsync());
        watch.Pay(alice, 3);
        watch.Pay(bob, 3);
        await watch.SettleAsync();
        await watch.RecordAsync(Assert.Single(await watch.MovementsAsync(alice)) with { Amount = 5 });
        await watch.RecordAsync(Assert.Single(await watch.MovementsAsync(bob)) with { Amount = 1 });

        var found = await watch.ReconcileAsync();

        Assert.True(found.HasDifference());
        Assert.Equal([(alice, "2"), (bob, "0")], found.Holdings!.Differences!.Select(named => (named.Address, $"{named.Shortfall}")));
    }

    [Fact]
    public async Task An_excess_counts_only_once_no_rescan_can_find_its_sweep()
    {
        await using var watch = await MemoryWatch.StartAsync();
        var alice = await watch.NewCustomerAsync();
        var block = watch.Pay(alice, 3);
        await watch.SettleAsync();
        await watch.ReconcileAsync(asRelease040: true);
        await watch.RecordAsync(Assert.Single(await watch.MovementsAsync(alice)) with { Amount = 5 });
        await watch.OrderRescanAsync(block);

        Assert.False((await watch.ReconcileAsync()).HasDifference());

        await watch.SettleAsync();
        Assert.True((await watch.ReconcileAsync()).HasDifference());
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_reconciliation_finds_once_what_release_040_credited_too_much(bool isPeriodClosed)
    {
        await using var watch = await MemoryWatch.StartAsync();
        var alice = await watch.NewCustomerAsync();
        await watch.NewCustomerAsync();
        var block = watch.Pay(alice, 3);
        await watch.SettleAsync();
        if (isPeriodClosed)
            await watch.ReconcileAsync(asRelease040: true);
        var paid = Assert.Single(await watch.MovementsAsync(alice));
        await watch.RecordAsync(
            paid with
            {
                Id = "false",
                Number = 0,
                Amount = 2,
                Transaction = null,
                Position = $"balance in block {block}",
            }
        );

        var found = await watch.ReconcileAsync();

        Assert.True(found.HasDifference());
        Assert.Equal([(alice, "2")], found.Holdings!.Differences!.Select(named => (named.Address, $"{named.Shortfall}")));
        Assert.EndsWith($"than the books, on {alice}", ReconciliationEvents.Differences(found), StringComparison.Ordinal);

        watch.Pay(alice, 4, byContract: true);
        await watch.SettleAsync();
        Assert.Equal(3 + 2 + 4, await watch.CreditedAsync(alice));
        Assert.False((await watch.ReconcileAsync()).HasDifference());
    }
}
