using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Grains.Tests.Clusters;
using VaultGrid.Model.Rules;
using VaultGrid.Simulation;
using VaultGrid.Testing.Chains;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Desks;

/// <summary>An approved payment gets its nonce only when it can be signed and mined.</summary>
[OnLoop, Long]
public sealed class DeferredNonceTests : PayingDeskTests
{
    [Fact]
    public async Task Offer_is_raised_within_the_ceiling_where_fees_rose_while_people_approved()
    {
        await OpenPayingDeskAsync("evm+slow-polls");
        var large = await AskAsync("large");
        await ChangeFeesAsync(3);

        await ApproveAsync(large);

        var paid = await UntilAsync("large", Final);
        Assert.True(FeeOf(paid) > FeeOf(large));
        Assert.Equal((large.RequestId, large.FeeCeiling), (paid.RequestId, paid.FeeCeiling));
    }

    [Fact]
    public async Task Fees_beyond_the_ceiling_hold_up_only_that_payment_until_they_fall()
    {
        await OpenPayingDeskAsync("evm+slow-polls");
        var large = await AskAsync("large");
        await ChangeFeesAsync(20);

        await ApproveAsync(large);

        await AssertOvertakenAsync("large", ReasonKind.FeeAboveCeiling);
        await ChangeFeesAsync(1);
        await UntilAsync("large", Final);
    }

    [Fact]
    public async Task Offer_is_raised_only_as_far_as_the_permit_allows()
    {
        await OpenPayingDeskAsync("evm+slow-polls");
        await LimitQuorumFeeAsync(timesUsual: 2);
        var large = await AskAsync("large");
        await ChangeFeesAsync(3);

        await ApproveAsync(large);

        Assert.Single((await UntilAsync("large", Final)).Transactions);
    }

    [Fact]
    public async Task Fees_that_only_a_delayed_permit_allows_hold_up_only_that_payment()
    {
        await OpenPayingDeskAsync("evm+slow-polls");
        await LimitQuorumFeeAsync(timesUsual: 1);
        var large = await AskAsync("large");
        await ChangeFeesAsync(3);

        await ApproveAsync(large);

        await AssertOvertakenAsync("large", ReasonKind.FeeAboveCeiling);
    }

    [Theory, InlineData("evm+delay+slow-polls"), InlineData("evm+cluster-key+delay+slow-polls")]
    public async Task Delay_that_no_enclave_could_begin_is_not_taken_for_over(string desk)
    {
        await OpenPayingDeskAsync(desk);
        var calls = new WatchedCalls();
        Desk.Estate.Home.Configure += calls.Attach;
        await Desk.Estate.Home.RestartAsync();
        var asked = await AskAsync("delayed");
        calls.Refuses = (_, kind) =>
            kind is EnclaveCallKind.Perform or EnclaveCallKind.OpenSession or EnclaveCallKind.StepSession
                ? RefusalCode.RevocationsOverdue
                : null;
        await ApproveAsync(asked);
        await World.SleepAsync(10);

        calls.Refuses = null;
        await World.SleepAsync(10);

        var waiting = await GetAsync("delayed");
        Assert.Equal((null, ReasonKind.Delay), (waiting.Nonce, waiting.Reason?.Kind));
    }

    [Theory, InlineData("evm+quorum-total+slow-polls"), InlineData("evm+four-holders+quorum-total+slow-polls")]
    public async Task Of_two_payments_that_a_total_has_room_for_singly_only_one_takes_a_nonce(string desk)
    {
        await OpenPayingDeskAsync(desk);
        PaymentStatus[] both = [await AskAsync("first", "6"), await AskAsync("second", "6.5")];

        await Task.WhenAll(both.Select(ApproveAsync));

        await World.SleepAsync(20);
        var now = await Task.WhenAll(both.Select(payment => GetAsync(payment.Id)));
        await AssertOvertakenAsync(Assert.Single(now, payment => payment.State == Unsigned).Id, ReasonKind.TotalFreesTooLate);
    }

    [Fact]
    public async Task Payment_whose_funds_have_left_meanwhile_takes_no_nonce_until_they_are_back()
    {
        await OpenPayingDeskAsync("evm+slow-polls");
        var large = await AskAsync("large", "5");
        await SetBalanceAsync("0x3782dace9d900000"); // 4 ETH

        await ApproveAsync(large);

        await World.SleepAsync(20);
        var waiting = await GetAsync("large");
        Assert.Equal((null, ReasonKind.InsufficientFunds), (waiting.Nonce, waiting.Reason?.Kind));
        Desk.Hot.Fund(World.Now);
        await UntilAsync("large", Final);
    }

    [Fact]
    public async Task Payment_that_expires_in_a_freeze_says_so()
    {
        await OpenPayingDeskAsync("evm+slow-polls");
        var large = await AskAsync("large");
        await Scene.Freezing.BeginAsync(client: null);
        await ApproveAsync(large);
        await World.SleepAsync(20);

        Scene.Leap(TimeSpan.FromHours(25));

        Assert.EndsWith("because its key was frozen", (await UntilAsync("large", Dropped)).Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Order_of_a_frozen_client_is_refused_before_it_is_stored()
    {
        await OpenPayingDeskAsync("evm+slow-polls");
        await Scene.Freezing.BeginAsync("backend");

        Assert.StartsWith("key.frozen", await PayByOwnCallAsync("frozen").WhyNot(), StringComparison.Ordinal);

        Assert.Equal(RefusalCode.ResourceUnknown, (await Wallet.GetPaymentAsync(Hot, "frozen", Cancellation)).Code());
    }

    [Fact]
    public async Task Filler_is_ordered_again_three_times_when_orders_take_its_nonce_and_are_cancelled()
    {
        await OpenPayingDeskAsync("evm+slow-polls");
        await AskAsync("cancelled", givesWay: false);
        await ApproveAsync(await AskAsync("behind", "2", givesWay: false, fillsGaps: false));
        await Wallet.CancelAsync(Hot, "cancelled", new(), Cancellation).OrSetback();
        await World.SleepAsync(20);
        var fillers = new List<string?> { (await GetAsync("behind")).BlockedBy!.Payment };

        for (var round = 0; round < 4; round++)
        {
            await AskAsync($"brief-{round}", "0.5", givesWay: false);
            await Wallet.CancelAsync(Hot, $"brief-{round}", new(), Cancellation).OrSetback();
            await World.SleepAsync(20);
            fillers.Add((await GetAsync("behind")).BlockedBy!.Payment);
        }

        Assert.Equal(4, fillers[..4].OfType<string>().Distinct().Count());
        Assert.Null(fillers[4]);
    }

    [Fact]
    public Task Holder_that_states_a_full_total_holds_up_no_payment_that_others_keep() => AssertPaidBesideLiarAsync(liar: 2, signers: null);

    [Fact]
    public Task Holder_that_says_all_three_must_sign_holds_no_payment_up() => AssertPaidBesideLiarAsync(liar: 0, signers: 3);

    [Fact]
    public async Task Keeper_that_states_a_full_total_holds_up_only_its_own_payment()
    {
        await ApproveBesideLiarAsync(liar: 0, signers: null);

        await AssertOvertakenAsync("large", ReasonKind.TotalFreesTooLate);
    }

    [Fact]
    public async Task Screened_account_fills_a_gap_that_opens_long_after_its_last_order()
    {
        await OpenPayingDeskAsync("evm+screening+slow-polls");
        PaymentStatus[] orders = [await Kept("first"), await Kept("cancelled"), await Kept("last")];
        await ApproveAsync(orders[0]);
        await ApproveAsync(orders[2]);
        await UntilAsync("first", Final);

        await Wallet.CancelAsync(Hot, "cancelled", new(), Cancellation).OrSetback();

        Assert.Equal(orders[2].Nonce, (await UntilAsync("last", Final)).Nonce);

        Task<PaymentStatus> Kept(string id) => AskAsync(id, givesWay: false);
    }

    private static decimal FeeOf(PaymentStatus payment) => Simulation.Asset.Parse(payment.Transactions.Single().MaxFee);

    private async Task AssertPaidBesideLiarAsync(int liar, byte? signers)
    {
        await ApproveBesideLiarAsync(liar, signers);

        await UntilAsync("large", Final);
    }

    private async Task ApproveBesideLiarAsync(int liar, byte? signers)
    {
        await OpenPayingDeskAsync("evm+quorum-total+slow-polls");
        var holder = Desk.Estate.Enclaves[liar];
        holder.ForgeCount = answer => CountForger.Fill(holder, answer, signers);
        await ApproveAsync(await AskAsync("large"));
    }

    // A later own call is paid, and the payment still waits without a nonce.
    private async Task AssertOvertakenAsync(string id, ReasonKind reason)
    {
        await World.SleepAsync(20);
        await PayByOwnCallAsync("small");
        await UntilAsync("small", Final);
        var waiting = await GetAsync(id);
        Assert.Equal((Unsigned, null, reason), (waiting.State, waiting.Nonce, waiting.Reason?.Kind));
    }

    // The quorum may pay up to that fee at once, and any fee after an hour.
    private async Task LimitQuorumFeeAsync(int timesUsual)
    {
        var fee = timesUsual * FeeOf(await AskAsync("probe"));
        await Wallet.CancelAsync(Hot, "probe", new(), Cancellation).OrSetback();
        string[] added = [FormattableString.Invariant($"permit transfer fee {fee} ETH"), "permit transfer after 1h"];
        await Scene.Key.ChangeRoutinelyAsync(Desk.Estate.Home, policy =>
        {
            var rules = policy.Rules!;
            var permits = rules.Rules.Where(rule => !rule.Callers.IsEmpty).Concat(added.Select(text => PolicyRule.Understand(text).Value));
            var next = PolicyRules.Create(permits, rules.Tokens, rules.Addresses, []).Value;
            return (policy with { Rules = next }).Following(policy, keepsRequests: false);
        });
    }

    private async Task SetBalanceAsync(string wei)
    {
        var ledger = (MemoryEvm)Chain.Ledger;
        using var handler = new MemoryNodeHandler(ledger);
        using var client = new EvmChain(ChainSettings.Evm(ledger.ChainId, ledger.Nodes[0].Url), World.Clock, handler);
        await client.AskAsync("anvil_setBalance", [Desk.Hot.Address, wei], Cancellation).OrSetback();
        await World.SleepAsync(2 * SimulatedChain.BlockSeconds);
    }
}
