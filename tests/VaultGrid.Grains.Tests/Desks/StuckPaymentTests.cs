using VaultGrid.Simulation;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Desks;

/// <summary>A payment that has its nonce and is stuck: the alarm, and the commands that free its account.</summary>
[OnLoop, Long]
public sealed class StuckPaymentTests : PayingDeskTests
{
    // As on the first day, the backend may pay only the address book, which lacks the account itself.
    private const string FirstDay = "evm+book+slow-polls";

    // Higher than the ceiling that the payment's own call covers.
    private static readonly ReplacementOrder BeyondCall = new() { FeeCeiling = "0.009" };

    [Fact]
    public async Task Alarm_names_the_request_of_a_payment_that_keeps_its_place_and_ends_with_its_approval()
    {
        await OpenPayingDeskAsync(FirstDay);
        var kept = await AskAsync("kept", givesWay: false);
        await World.SleepAsync(60);
        Assert.Null(await AlarmAsync());

        await PayByOwnCallAsync("behind");
        await World.SleepAsync(20);
        Assert.Null(await AlarmAsync());
        await World.SleepAsync(30);
        var alarm =
            $"'hot' stands still at nonce {kept.Nonce}, behind payment kept, which waits for approvals: approve or reject request {kept.RequestId}";
        Assert.Equal(alarm, await AlarmAsync());

        await Desk.Estate.Home.RestartAsync();
        await World.SleepAsync(60);
        await ApproveAsync(kept);
        await UntilAsync("behind", Final);
        Assert.Null(await AlarmAsync());
        string[] types = [EventTypes.AlarmRaised, EventTypes.AlarmCleared];
        var told = await Desk.Grid.Events.ListAsync(new() { Types = types, Account = Hot }, Cancellation).OrSetback();
        Assert.Equal(types.Select(type => $"{type} standstill {alarm}"), told.Items.Select(Words));

        static string Words(GridEvent news) => $"{news.Type} {news.Data.Alarm!.Kind} {news.Data.Alarm.Detail}";
    }

    [Fact]
    public async Task Command_that_the_alarm_names_frees_the_account_of_a_frozen_client()
    {
        await OpenPayingDeskAsync(FirstDay);
        await StickAsync("stuck");
        await PayByOwnCallAsync("behind");
        await Scene.Freezing.BeginAsync("backend");
        await World.SleepAsync(40);
        Assert.Contains("run 'vaultgrid wallet speed-up hot stuck',", await AlarmAsync(), StringComparison.Ordinal);

        await Wallet.SpeedUpAsync(Hot, "stuck", new(), Cancellation).OrSetback();
        await World.SleepAsync(60);
        Assert.Contains("run 'vaultgrid wallet speed-up hot stuck --by-quorum'", await AlarmAsync(), StringComparison.Ordinal);

        var faster = await Wallet.SpeedUpAsync(Hot, "stuck", new() { ByQuorum = true }, Cancellation).OrSetback();
        await World.SleepAsync(60);
        Assert.EndsWith($"approve or reject request {faster.RequestId}", await AlarmAsync(), StringComparison.Ordinal);
        await ApproveAsync(faster);

        await UntilAsync("stuck", Final);
        await UntilAsync("behind", Final);
        Assert.Null(await AlarmAsync());
    }

    [Fact]
    public async Task Alarm_asks_for_the_lift_while_a_cancellation_waits_for_it()
    {
        await OpenPayingDeskAsync(FirstDay);
        await StickAsync("stuck");
        var cancellation = await CancelAsync(new() { ByQuorum = true });
        Assert.Equal(ReasonKind.ApprovalsMissing, cancellation.Reason?.Kind);
        await Scene.Freezing.BeginAsync(client: null);
        await ApproveAsync(cancellation);

        await World.SleepAsync(60);

        Assert.EndsWith("have the quorum lift the freeze", await AlarmAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Alarm_asks_for_the_lift_while_a_gap_filler_waits_for_it()
    {
        await OpenPayingDeskAsync(FirstDay);
        await AskAsync("first", givesWay: false);
        await ApproveAsync(await AskAsync("second", "2", givesWay: false));
        await UntilAsync("second", Signed);
        await Scene.Freezing.BeginAsync(client: null);
        await Wallet.CancelAsync(Hot, "first", new(), Cancellation).OrSetback();

        await World.SleepAsync(60);

        Assert.Matches("behind payment gap-.* lift the freeze$", await AlarmAsync());
    }

    [Fact]
    public async Task Filler_with_approvals_of_its_own_is_sped_up_when_fees_rise()
    {
        await OpenPayingDeskAsync(FirstDay);
        await AskAsync("cancelled", givesWay: false);
        await ApproveAsync(await AskAsync("behind", "2", givesWay: false, fillsGaps: false));
        await Wallet.CancelAsync(Hot, "cancelled", new(), Cancellation).OrSetback();
        await World.SleepAsync(20);
        var filler = (await GetAsync("behind")).BlockedBy!.Payment!;

        await ChangeFeesAsync(3);
        await ApproveAsync(await GetAsync(filler));

        Assert.Equal(2, (await UntilAsync(filler, Final)).Transactions.Count);
    }

    [Fact]
    public async Task Fee_that_only_new_approvals_could_raise_is_left_to_people_and_the_alarm_tells_them()
    {
        await OpenPayingDeskAsync(FirstDay);
        var order = OrderOf("stuck", "1") with { RaiseFees = true };
        await ApproveAsync((await new OrderVerifier(Desk.Grid, Desk.Verifier).SendAsync(Hot, order, Cancellation).OrSetback()).Status);
        await World.SleepAsync(1);
        await ChangeFeesAsync(12);
        await Scene.Key.ChangePolicyAsync(Desk.Estate.Home);
        Assert.Equal(Sent, (await GetAsync("stuck")).State);

        await ChangeFeesAsync(3);
        await PayByOwnCallAsync("behind");
        await World.SleepAsync(90);

        Assert.Single((await GetAsync("stuck")).Transactions);
        Assert.Contains("run 'vaultgrid wallet speed-up hot stuck", await AlarmAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Payment_of_which_a_failover_leaves_only_the_speed_up_is_sped_up_again()
    {
        await OpenPayingDeskAsync(FirstDay);
        await Scene.Mishaps.CopyAsync();
        var kept = await AskAsync("kept", givesWay: false);
        await PayByOwnCallAsync("stuck");
        await Wallet.SpeedUpAsync(Hot, "stuck", new(), Cancellation).OrSetback();
        await ChangeFeesAsync(3);
        await ApproveAsync(kept);
        await UntilAsync("stuck", Sent);
        await Scene.Mishaps.FailOverAsync(World.Dice.For("failover"));
        await World.SleepAsync(60);
        Assert.Single((await GetAsync("stuck")).Transactions);

        var faster = await Wallet.SpeedUpAsync(Hot, "stuck", new(), Cancellation).OrSetback();

        Assert.Equal(2, faster.Transactions.Count);
    }

    [Fact]
    public async Task Own_call_covers_a_speed_up_and_a_cancellation_that_no_permit_allows()
    {
        await OpenPayingDeskAsync(FirstDay);
        await StickAsync("stuck");
        await Desk.Estate.Home.RestartAsync();
        await World.SleepAsync(600);

        Assert.True((await CancelAsync(new())).Transactions is [_, { Cancels: true, Hash: not null }]);
        Assert.Null((await UntilAsync("stuck", Cancelled)).RequestId);

        await ChangeFeesAsync(1);
        await StickAsync("slow");
        await Wallet.SpeedUpAsync(Hot, "slow", new(), Cancellation).OrSetback();
        Assert.Equal(2, (await UntilAsync("slow", Final)).Transactions.Count);
    }

    [Fact]
    public async Task Replacement_beyond_the_ceiling_or_the_day_of_its_call_takes_a_new_call()
    {
        await OpenPayingDeskAsync(FirstDay);
        await StickAsync("stuck");
        Assert.True(await CancelAsync(BeyondCall) is { RequestId: null, Unsigned: not null });

        Scene.Leap(TimeSpan.FromHours(25));
        await World.SleepAsync(60);
        var faster = await Wallet.SpeedUpAsync(Hot, "stuck", new(), Cancellation).OrSetback();
        Assert.True(faster is { RequestId: null, Unsigned: not null });

        await (await PayerAsync()).SignAsync(faster, Cancellation).OrSetback();
        await UntilAsync("stuck", Final);
    }

    [Fact]
    public async Task Refused_cancellation_is_taken_back_and_the_quorum_can_cancel_instead()
    {
        await OpenPayingDeskAsync(FirstDay);
        await StickAsync("stuck");
        var payer = await PayerAsync();

        var refused = await payer.SignAsync(await CancelAsync(BeyondCall), Cancellation);

        Assert.Equal(RefusalCode.PolicyRules, refused.Code());
        Assert.Single((await GetAsync("stuck")).Transactions);
        await CancelAsync(BeyondCall);
        await ApproveAsync(await CancelAsync(new() { ByQuorum = true }));
        await UntilAsync("stuck", Cancelled);
    }

    [Fact]
    public async Task Speed_up_takes_the_place_of_a_cancellation_that_its_caller_never_signed()
    {
        await OpenPayingDeskAsync(FirstDay);
        await StickAsync("stuck");
        var cancellation = await CancelAsync(BeyondCall);

        var order = BeyondCall with { Replaces = cancellation.Hash };
        var faster = await Wallet.SpeedUpAsync(Hot, "stuck", order, Cancellation).OrSetback();

        Assert.True(faster.Transactions is [_, { Cancels: false, Hash: null }]);
        await World.SleepAsync(60);
        Assert.Equal(ReasonKind.CallerSignature, (await GetAsync("stuck")).Reason?.Kind);
        var late = new SignedPayment(cancellation.Unsigned!.Value) { Declined = true };
        Assert.Equal(2, (await Wallet.SubmitSignedAsync(Hot, "stuck", late, Cancellation).OrSetback()).Transactions.Count);
        await (await PayerAsync()).SignAsync(faster, Cancellation).OrSetback();
        await UntilAsync("stuck", Final);
    }

    [Fact]
    public async Task Refused_command_leaves_the_replacement_that_waits_for_approvals()
    {
        await OpenPayingDeskAsync(FirstDay);
        await StickAsync("stuck");
        var faster = await Wallet.SpeedUpAsync(Hot, "stuck", new() { ByQuorum = true }, Cancellation).OrSetback();

        var refused = await Wallet.CancelAsync(Hot, "stuck", new() { FeeCeiling = "0.000000001" }, Cancellation);

        Assert.Equal(RefusalCode.ChainFee, refused.Code());
        Assert.Equal(faster.RequestId, (await GetAsync("stuck")).RequestId);
    }

    [Fact]
    public async Task Cancellation_that_was_accepted_in_a_freeze_goes_before_its_payment_at_the_lift()
    {
        await OpenPayingDeskAsync(FirstDay);
        var (first, second) = (await AskAsync("first", givesWay: false), await AskAsync("second", "2", givesWay: false));
        await ApproveAsync(second);
        await UntilAsync("second", Signed);
        await Scene.Freezing.BeginAsync(client: null);
        await Wallet.CancelAsync(Hot, "second", new(), Cancellation).OrSetback();
        await World.SleepAsync(20);
        var sent = new List<Simulation.Payout>();
        Chain.Sent += (payout, _) => sent.Add(payout);

        // The approval has the first payment signed at once, while the cancellation waits for the next poll.
        await Scene.Freezing.LiftAsync();
        await ApproveAsync(first);

        await UntilAsync("second", Cancelled);
        Assert.DoesNotContain(sent, payout => payout.Units == Chain.Coin.Units(2));
    }

    private Task<PaymentStatus> CancelAsync(ReplacementOrder order) => Wallet.CancelAsync(Hot, "stuck", order, Cancellation).OrSetback();
}
