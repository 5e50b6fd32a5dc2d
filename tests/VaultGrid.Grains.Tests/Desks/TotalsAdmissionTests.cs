using VaultGrid.Model.Rules;
using VaultGrid.Simulation;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Desks;

/// <summary>The backend may pay 4 ETH a day by its own calls, and gets all of that.</summary>
[OnLoop, Long]
public sealed class TotalsAdmissionTests : PayingDeskTests
{
    [Theory, InlineData("evm+total+slow-polls"), InlineData("evm+four-holders+total+slow-polls")]
    public async Task Of_sixteen_callers_as_many_are_paid_as_fit_and_the_refused_cost_nothing(string desk)
    {
        await OpenPayingDeskAsync(desk);
        await PayByOwnCallAsync("first");

        var refusals = await Task.WhenAll(Enumerable.Range(0, 16).Select(caller => PayByOwnCallAsync($"race-{caller}", "0.7").WhyNot()));

        Assert.Equal(5, refusals.Count(refusal => refusal is null));
        Assert.All(refusals.OfType<string>(), refusal => Assert.StartsWith("policy.rules", refusal, StringComparison.Ordinal));
        var stored = await Wallet.ListPaymentsAsync(Hot, new(), Cancellation).OrSetback();
        Assert.Equal(
            5,
            stored.Items.Count(payment => payment.Id.StartsWith("race-", StringComparison.Ordinal) && payment.Nonce is not null)
        );
        await PayByOwnCallAsync("rest", "0.2");
        await UntilAsync("rest", Final);
    }

    [Fact]
    public async Task Payment_for_which_holders_must_pool_is_signed_alone_and_is_not_overtaken()
    {
        await OpenPayingDeskAsync("evm+total+slow-polls");
        var first = await Wallet.SendAsync(Hot, OrderOf("first", "1") with { CallerSigns = true }, Cancellation).OrSetback();

        var large = PayByOwnCallAsync("large", "2");
        await World.SleepAsync(1);
        var small = PayByOwnCallAsync("small");
        await World.SleepAsync(1);
        Assert.False(large.IsCompleted || small.IsCompleted);

        await (await PayerAsync()).SignAsync(first, Cancellation).OrSetback();
        Assert.True((await large).Nonce < (await small).Nonce);
    }

    [Fact]
    public async Task Pooling_that_a_new_version_breaks_off_is_repeated_at_once()
    {
        await OpenPayingDeskAsync("evm+ecdsa+quorum-total+slow-polls");
        var (holders, isBrokenOff) = (Desk.Estate.Enclaves, false);

        // A statement that enclaves refuse stands for one of the version before. Only a step of pooling brings two statements.
        holders[2].Intercept = (kind, answer) =>
            kind != EnclaveCallKind.Count || isBrokenOff
                ? answer
                : new ReadOnlyMemory<byte>([.. answer.Span[..^1], (byte)~answer.Span[^1]]);
        holders[0].Answered += (kind, bytes) => isBrokenOff |= kind == EnclaveCallKind.Count && bytes > 1500;

        await ApproveAsync(await AskAsync("large", "8"));
        await World.SleepAsync(10);

        Assert.True(isBrokenOff);
        Assert.NotNull((await GetAsync("large")).Hash);
    }

    [Fact]
    public async Task Holders_pool_in_the_background_so_that_the_loss_of_one_costs_little()
    {
        await OpenPayingDeskAsync("evm+total+slow-polls");
        for (var paid = 0; paid < 4; paid++)
            await PayByOwnCallAsync($"before-{paid}", "0.4");
        await World.SleepAsync(10);

        Desk.Estate.Enclaves[0].Kill();
        Desk.Estate.Troubles[Part.Grid].IsSet = true;

        // Two holders of three have half of what is left: 1.2 ETH less the fees.
        await InsistAsync("the payment", () => PayByOwnCallAsync("after", "1"));
        await UntilAsync("after", Final);
    }

    [Fact]
    public async Task Holder_that_is_known_to_hang_delays_no_admission_by_its_timeout()
    {
        await OpenPayingDeskAsync("evm+total+slow-polls");
        Desk.Estate.Enclaves[2].Pause();
        Desk.Estate.Troubles[Part.Grid].IsSet = true;
        await World.SleepAsync(20);

        // A key's first admission always reads the counts.
        var began = World.Now;
        await Wallet.SendAsync(Hot, OrderOf("first", "1") with { CallerSigns = true }, Cancellation).OrSetback();

        Assert.InRange(World.Now - began, TimeSpan.Zero, TimeSpan.FromSeconds(2));
    }

    [Fact]
    public async Task Approved_payment_gets_no_nonce_for_room_that_only_other_nodes_than_its_keeper_have()
    {
        await OpenPayingDeskAsync("evm+cluster-key+four-holders+quorum-total+slow-polls");
        Desk.Estate.Enclaves[0].Kill();
        Desk.Estate.Troubles[Part.Grid].IsSet = true;
        await World.SleepAsync(20);
        PaymentStatus[] asked = [await AskAsync("fits", "2"), await AskAsync("short", "2")];

        await ApproveAsync(asked[0]);
        await UntilAsync("fits", Final);
        await ApproveAsync(asked[1]);
        await World.SleepAsync(20);

        var waiting = await GetAsync("short");
        Assert.Equal((null, ReasonKind.TotalFreesTooLate), (waiting.Nonce, waiting.Reason?.Kind));
    }

    [Theory, InlineData("evm+quorum-total+slow-polls"), InlineData("evm+cluster-key+quorum-total+slow-polls")]
    public async Task Approved_payment_does_not_take_the_room_of_an_earlier_one_whose_signature_failed(string desk)
    {
        await OpenPayingDeskAsync(desk);

        await ApproveTwoUnderHiddenFreezeAsync();

        var waiting = await GetAsync("later");
        Assert.Equal((null, ReasonKind.EarlierPayment), (waiting.Nonce, waiting.Reason?.Kind));
        Assert.Contains("behind payment earlier", await AlarmAsync(), StringComparison.Ordinal);
        await Scene.Freezing.LiftAsync();
        await UntilAsync("earlier", Final);
    }

    [Fact]
    public async Task Approved_payment_does_not_take_the_room_of_one_that_keeps_its_place()
    {
        await OpenPayingDeskAsync("evm+quorum-total+slow-polls");
        var (yielding, keeping) = (await AskAsync("yielding", "6"), await AskAsync("keeping", "6", givesWay: false));

        await ApproveAsync(yielding);
        await World.SleepAsync(60);

        Assert.Contains("behind payment keeping", await AlarmAsync(), StringComparison.Ordinal);
        await ApproveAsync(keeping);
        await UntilAsync("keeping", Final);
        Assert.Null((await GetAsync("yielding")).Nonce);
    }

    [Fact]
    public async Task Alarm_comes_for_an_account_that_has_signed_nothing_since_its_silo_started()
    {
        await OpenPayingDeskAsync("evm+quorum-total+slow-polls");
        await Desk.Estate.Home.RestartAsync();

        await AskAsync("keeping", givesWay: false);
        await ApproveAsync(await AskAsync("yielding"));
        await World.SleepAsync(120);

        Assert.Contains("behind payment keeping", await AlarmAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Approved_payment_does_not_wait_for_orders_that_came_during_its_wait()
    {
        await OpenPayingDeskAsync("evm+quorum-total+slow-polls");
        var before = await AskAsync("before", givesWay: false);
        await ApproveAsync(await AskAsync("yielding"));
        await World.SleepAsync(10);
        await AskAsync("during", givesWay: false);

        await ApproveAsync(before);

        await UntilAsync("yielding", Signed);
    }

    [Fact]
    public async Task Payments_that_waited_for_the_same_order_wait_for_each_other()
    {
        await OpenPayingDeskAsync("evm+ecdsa+quorum-total+slow-polls");
        var keeping = await AskAsync("keeping", "0.1", givesWay: false);
        await ApproveAsync(await AskAsync("first", "6"));
        await ApproveAsync(await AskAsync("second", "6"));
        await World.SleepAsync(30);

        await ApproveAsync(keeping);
        for (var looks = 0; looks < 100 && (await GetAsync("keeping")).Hash is null; looks++)
            await World.SleepAsync(0.02);
        await Scene.Freezing.BeginAsync(client: null);
        Scene.Freezing.Hide();
        await World.SleepAsync(60);

        Assert.Single([await GetAsync("first"), await GetAsync("second")], payment => payment.Nonce is not null);
    }

    [Fact]
    public async Task Approved_payment_takes_the_nonce_of_an_unapproved_filler_below_an_unsigned_order()
    {
        await OpenPayingDeskAsync("evm+total+slow-polls");
        await AskAsync("abandoned", givesWay: false);
        await ApproveAsync(await AskAsync("behind", givesWay: false, fillsGaps: false));
        await AskAsync("unapproved", givesWay: false, fillsGaps: false);
        await UntilAsync("behind", Signed);
        await Wallet.CancelAsync(Hot, "abandoned", new(), Cancellation).OrSetback();
        await World.SleepAsync(60);

        await ApproveAsync(await AskAsync("another"));

        await UntilAsync("another", Final);
    }

    [Theory, InlineData("evm+quorum-total+slow-polls"), InlineData("evm+cluster-key+quorum-total+slow-polls")]
    public async Task Alarm_ends_with_the_unsigned_payment_that_kept_another_from_its_nonce(string desk)
    {
        await OpenPayingDeskAsync(desk);

        // A poll looks at only a few waiting payments, so these keep the later one's reason old.
        for (var idle = 0; idle < 32; idle++)
            await AskAsync($"idle-{idle}", "0.001");
        await ApproveTwoUnderHiddenFreezeAsync();
        await InsistAsync("the alarm", async () => Setbacks.Unless(await AlarmAsync() is not null, "there is none"));

        await Wallet.CancelAsync(Hot, "earlier", new(), Cancellation).OrSetback();

        for (var seconds = 0; seconds < 20; seconds++, await World.SleepAsync(1))
            Assert.DoesNotContain("no filler", await AlarmAsync() ?? "", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Restored_node_gives_no_payment_a_nonce_and_keeps_no_later_one()
    {
        await OpenPayingDeskAsync("evm+quorum-total+slow-polls");
        var keeper = Desk.Estate.Enclaves[0];
        await Scene.Mishaps.CopyAsync();
        await PayByQuorumAsync("forgotten", "1");
        var earlier = await AskAsync("earlier");
        await Scene.Mishaps.RestoreNodeAsync(keeper);
        await World.SleepAsync(60);

        await ApproveAsync(earlier);
        await ApproveAsync(await AskAsync("later"));

        await UntilAsync("later", Final);
        var waiting = await GetAsync("earlier");
        Assert.Null(waiting.Nonce);
        Assert.Contains($"node {keeper.Node} is new or was restored", waiting.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Approved_payment_gets_no_nonce_for_room_that_its_keepers_lack_beside_a_restored_holder()
    {
        await OpenPayingDeskAsync("evm+ecdsa+four-holders+quorum-total+slow-polls");
        var holders = Desk.Estate.Enclaves.ToList();
        await RestoreAfterPaymentAsync(holders[^1]);
        Desk.Estate.Troubles[Part.Grid].IsSet = true;

        // The restored holder keeps the others from pooling, so a payment that one keeper missed stays on the other's count.
        await PayByQuorumAsync("by-both-keepers", "1.2");
        holders[1].Kill();
        await World.SleepAsync(30);
        await PayByQuorumAsync("by-one-keeper", "1.2");
        holders[1].Start();
        await World.SleepAsync(90);

        await AssertWaitsAsideAsync(await AskAsync("short", "1.2"));
    }

    [Fact]
    public async Task Approved_payment_gets_no_nonce_while_its_keeper_is_blind_though_the_lost_amount_has_left_the_period()
    {
        await OpenPayingDeskAsync("evm+ecdsa+quorum-total+slow-polls");
        var holders = Desk.Estate.Enclaves.ToList();
        await RestoreAfterPaymentAsync(holders[0]);
        Scene.Leap(TimeSpan.FromHours(12));
        await World.SleepAsync(60);
        Desk.Estate.Troubles[Part.Grid].IsSet = true;

        // A blind holder becomes a keeper only for want of another.
        holders[2].Kill();
        await World.SleepAsync(30);
        var asked = await AskAsync("short", "1");
        holders[2].Start();
        await World.SleepAsync(60);
        Scene.Leap(TimeSpan.FromHours(12));
        await World.SleepAsync(120);

        await AssertWaitsAsideAsync(asked);
    }

    [Fact]
    public async Task Approved_payment_gets_no_nonce_for_room_that_its_keeper_has_lost_in_a_crash()
    {
        await OpenPayingDeskAsync("evm+ecdsa+quorum-total+slow-polls");
        await PayByQuorumAsync("most", "8.5");
        await PayByQuorumAsync("tiny", "0.01");
        Desk.Estate.Troubles[Part.Grid].IsSet = true;

        // After a crash a holder counts all that it had set aside.
        Desk.Estate.Enclaves[0].Kill();
        Desk.Estate.Enclaves[0].Start();
        await World.SleepAsync(90);

        await AssertWaitsAsideAsync(await AskAsync("short", "0.7"));
    }

    [Fact]
    public async Task Keepers_pay_by_their_own_room_beside_a_crashed_holder_once_their_earlier_payments_are_pooled()
    {
        await OpenPayingDeskAsync("evm+ecdsa+four-holders+quorum-total+slow-polls");
        await PayByQuorumAsync("most", "8");
        await PayByQuorumAsync("tiny", "0.01");
        Desk.Estate.Troubles[Part.Grid].IsSet = true;
        Desk.Estate.Enclaves[0].Kill();
        await World.SleepAsync(30);
        var keptByOthers = new List<PaymentStatus>();
        for (var at = 0; at < 4; at++)
            keptByOthers.Add(await AskAsync($"small-{at}", "0.2"));
        Desk.Estate.Enclaves[0].Start();
        await World.SleepAsync(90);

        foreach (var payment in keptByOthers)
        {
            await ApproveAsync(payment);
            await UntilAsync(payment.Id, Final);
        }
    }

    [Fact]
    public async Task Approved_payment_gets_no_nonce_if_one_total_needs_pooling_and_another_cannot_be_pooled()
    {
        await OpenDeskWhoseFeeTotalCannotBePooledAsync();

        await AssertWaitsAsideAsync(await AskAsync("large", "7"));

        Assert.Contains("is new or was restored", (await GetAsync("large")).Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Payment_that_fits_alone_once_earlier_ones_are_pooled_is_paid_beside_a_total_that_cannot_be_pooled()
    {
        await OpenDeskWhoseFeeTotalCannotBePooledAsync();
        await PayByQuorumAsync("first", "0.3");

        await PayByQuorumAsync("second", "4.8");
    }

    [Fact]
    public async Task Payment_that_cannot_be_pooled_is_told_when_it_fits_alone()
    {
        await OpenDeskWhoseFeeTotalCannotBePooledAsync();
        await PayByQuorumAsync("first", "4");
        Scene.Leap(TimeSpan.FromHours(23.5));
        await World.SleepAsync(120);

        await AssertWaitsAsideAsync(await AskAsync("second", "4"));

        Assert.Equal(ReasonKind.TotalExhausted, (await GetAsync("second")).Reason?.Kind);
        Scene.Leap(TimeSpan.FromMinutes(50));
        await UntilAsync("second", Final);
    }

    [Fact]
    public async Task Approved_payment_gets_no_nonce_while_a_keeper_does_not_state_its_count()
    {
        await OpenPayingDeskAsync("evm+quorum-total+slow-polls");
        var asked = await AskAsync("approved", "2");
        var keeper = Desk.Estate.Enclaves[0];
        var silence = new Refusal(RefusalCode.EnclaveDetached, "no answer");
        keeper.Intercept = (kind, answer) => kind == EnclaveCallKind.Count ? silence : answer;
        Desk.Estate.Troubles[Part.Grid].IsSet = true;

        await ApproveAsync(asked);
        await World.SleepAsync(30);
        Assert.Null((await GetAsync("approved")).Nonce);

        keeper.Intercept = null;
        await UntilAsync("approved", Final);
    }

    [Fact]
    public async Task New_holder_that_missed_the_counts_takes_them_over_before_any_payment_needs_it()
    {
        await OpenPayingDeskAsync("evm+ecdsa+spare-node+total+slow-polls");
        await PayByOwnCallAsync("before");
        var holders = Desk.Estate.Enclaves.Skip(1).ToList();
        var silence = new Refusal(RefusalCode.EnclaveDetached, "no answer");
        Desk.Estate.Troubles[Part.Grid].IsSet = true;

        holders[0].Intercept = (kind, answer) => kind == EnclaveCallKind.Count ? silence : answer;
        await ((SharedKey)Scene.Key).ReshareAsync(Desk.Estate.Home, [.. holders.Select(holder => holder.Node)]);
        holders[0].Intercept = null;
        await World.SleepAsync(20);
        holders[0].Kill();

        await InsistAsync("the payment", () => PayByOwnCallAsync("after"));
        await UntilAsync("after", Final);
    }

    [Fact]
    public async Task Holder_of_a_restored_key_needs_no_counts_of_the_others_after_its_restart()
    {
        await OpenPayingDeskAsync("evm+ecdsa+spare-node+total+slow-polls");
        var nodes = Desk.Estate.Enclaves.ToList();
        await ((SharedKey)Scene.Key).RestoreWithoutAsync(nodes[1].Node);
        Desk.Estate.Troubles[Part.Grid].IsSet = true;

        nodes[3].Kill();
        nodes[3].Start();
        await World.SleepAsync(60);
        nodes[0].Kill();

        await InsistAsync("the payment", () => PayByOwnCallAsync("after"));
        await UntilAsync("after", Final);
    }

    [Fact]
    public async Task Order_that_is_refused_after_its_admission_keeps_no_room()
    {
        await OpenPayingDeskAsync("evm+total+slow-polls");
        await PayByOwnCallAsync("twin");
        Assert.StartsWith("wallet.conflict", await PayByOwnCallAsync("TWIN", "3").WhyNot(), StringComparison.Ordinal);

        Assert.NotNull((await PayByOwnCallAsync("fits", "2")).Hash);
    }

    [Fact]
    public async Task Payment_whose_signature_was_lost_with_its_order_is_not_counted_against_its_repetition()
    {
        await OpenPayingDeskAsync("evm+total+slow-polls");
        await Scene.Mishaps.CopyAsync();
        var payer = await PayerAsync();
        var crashing = payer.GuardedBy(
            async (_, _, _) =>
            {
                await Scene.Mishaps.FailOverAsync(World.Dice.For("failover"));
                return null;
            }
        );
        Assert.NotNull((await crashing.PayAsync(OrderOf("large", "3"), Cancellation)).Refusal);

        await InsistAsync("the repetition", () => PayByOwnCallAsync("large", "3"));
        await UntilAsync("large", Final);
    }

    [Fact]
    public async Task Order_that_no_permit_allows_is_freed_without_a_nonce()
    {
        await OpenPayingDeskAsync("evm+each+slow-polls");

        Assert.StartsWith("policy.rules", await PayByOwnCallAsync("above-each", "2").WhyNot(), StringComparison.Ordinal);

        Assert.True(await GetAsync("above-each") is { IdIsFree: true, Nonce: null });
        await World.SleepAsync(20);
        var freed = await Desk.Grid.Events.ListAsync(new() { Types = [EventTypes.PaymentFreed] }, Cancellation).OrSetback();
        Assert.Equal("above-each", Assert.Single(freed.Items).Data.Payment!.Id);
    }

    private async Task PayByQuorumAsync(string id, string amount)
    {
        await ApproveAsync(await AskAsync(id, amount));
        await UntilAsync(id, Final);
    }

    private async Task RestoreAfterPaymentAsync(SimulatedEnclave holder)
    {
        await Scene.Mishaps.CopyAsync();
        await PayByQuorumAsync("forgotten", "1");
        await Scene.Mishaps.RestoreNodeAsync(holder);
        await World.SleepAsync(60);
    }

    // A restored holder answers for the last day again, but not for the week.
    private async Task OpenDeskWhoseFeeTotalCannotBePooledAsync()
    {
        await OpenPayingDeskAsync("evm+ecdsa+quorum-total+slow-polls");
        await Scene.Key.ChangePolicyAsync(Desk.Estate.Home, WithWeeklyFeeTotal);
        await RestoreAfterPaymentAsync(Desk.Estate.Enclaves[2]);
        Desk.Estate.Troubles[Part.Grid].IsSet = true;
        Scene.Leap(TimeSpan.FromHours(26));
        await World.SleepAsync(120);

        KeyPolicy WithWeeklyFeeTotal(KeyPolicy policy)
        {
            var permits = Desk.Permits()
                .Select(permit => permit.Replace(" in 1d", " in 1d fee-total 1 ETH in 7d", StringComparison.Ordinal));
            var rules = PolicyRules.Create(permits.Select(permit => PolicyRule.Understand(permit).Value), policy.Rules!.Tokens, [], []);
            return policy with { Rules = rules.Value };
        }
    }

    // A nonce that the keepers refuse to sign would stop every later payment of the account.
    private async Task AssertWaitsAsideAsync(PaymentStatus asked)
    {
        await ApproveAsync(asked);
        await World.SleepAsync(60);
        Assert.Null((await GetAsync(asked.Id)).Nonce);

        await PayByOwnCallAsync("small");
        await UntilAsync("small", Final);
    }

    // Each fits the total alone. The silo gives the first a nonce, and the enclaves refuse it.
    private async Task ApproveTwoUnderHiddenFreezeAsync()
    {
        var (earlier, later) = (await AskAsync("earlier", "6"), await AskAsync("later", "6"));
        await Scene.Freezing.BeginAsync(client: null);
        Scene.Freezing.Hide();

        await ApproveAsync(earlier);
        await World.SleepAsync(10);
        await ApproveAsync(later);
        await World.SleepAsync(60);
    }
}
