using System.Reflection;
using VaultGrid.Simulation;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Desks;

/// <summary>Payments that were signed before a freeze or their payee's removal, and that no blockchain node has.</summary>
[OnLoop, Long]
public sealed class HeldPaymentTests : PayingDeskTests
{
    private static readonly ReplacementOrder Stop = new() { Stop = true };

    private readonly List<Simulation.Payout> _sent = [];

    private IWallet OfAdmin => Desk.Estate.Home.GridFor(Desk.Estate.Admins.Papers.Admins[2].Identity, World.Clock).Wallet;

    private bool WasTheftSent => _sent.Exists(payout => payout.To == OrderOf("any", "1").To && payout.Units != Chain.Coin.Units(1));

    [Theory]
    [InlineData("evm", null), InlineData("evm", "backend"), InlineData("bitcoin", null), InlineData("bitcoin", "backend")]
    public async Task Own_call_that_is_handed_in_during_a_freeze_is_sent_after_the_lift(string chain, string? client)
    {
        await OpenAsync(chain, handsInFrozen: true, client);
        await World.SleepAsync(60);

        var held = await GetAsync("theft");
        Assert.Equal((Signed, ReasonKind.Frozen, false), (held.State, held.Reason?.Kind, WasTheftSent));
        Assert.StartsWith("it is not sent yet", held.Detail, StringComparison.Ordinal);

        await Scene.Freezing.LiftAsync();
        await UntilAsync("theft", Final);
        Assert.True(WasTheftSent);
    }

    [Fact]
    public async Task Freeze_of_a_client_holds_back_nothing_that_the_quorum_approved()
    {
        await OpenAsync("evm", handsInFrozen: false);
        await Scene.Freezing.BeginAsync("backend");

        await ApproveAsync(await AskAsync("approved"));

        await UntilAsync("approved", Final);
    }

    [Fact]
    public async Task Administrator_finds_and_stops_a_signed_payment_and_only_its_cancellation_leaves()
    {
        await OpenAsync("evm", handsInFrozen: false);
        var first = await AskAsync("first", givesWay: false);
        await ApproveAsync(await AskAsync("theft", "2", givesWay: false));
        await UntilAsync("theft", Signed);
        await Scene.Freezing.BeginAsync(client: null);

        var query = new PaymentQuery { State = PaymentQuery.Open, Limit = 1 };
        var open = await Listing.AllAsync(page => OfAdmin.ListPaymentsAsync(Hot, page, Cancellation), query).OrSetback();
        Assert.Equal(["first", "theft"], open.Select(payment => payment.Id));
        Assert.Equal(
            RefusalCode.CallerRefused,
            (await OfAdmin.CancelAsync(Hot, "first", new() { FreeId = true }, Cancellation)).Refusal?.Code
        );
        var stopped = await OfAdmin.CancelAsync(Hot, "theft", Stop, Cancellation).OrSetback();
        Assert.Equal((Signed, "vaultgrid://admin/3"), (stopped.State, stopped.StoppedBy));

        await Scene.Freezing.LiftAsync();
        await ApproveAsync(first);
        Assert.Null((await UntilAsync("theft", Cancelled)).IdIsFree);
        Assert.False(WasTheftSent);
        Assert.Equal(RefusalCode.WalletConflict, (await OfAdmin.CancelAsync(Hot, "first", Stop, Cancellation)).Refusal?.Code);
    }

    [Theory, InlineData("evm"), InlineData("bitcoin")]
    public async Task Stop_outlasts_a_rejected_cancellation_and_a_restart(string chain)
    {
        await OpenAsync(chain, handsInFrozen: true);
        var stopped = await OfAdmin.CancelAsync(Hot, "theft", Stop, Cancellation).OrSetback();
        await RejectAsync(stopped);

        await Desk.Estate.Home.RestartAsync();
        await InsistAsync("the lift", Scene.Freezing.LiftAsync);
        await World.SleepAsync(90);
        Assert.False(WasTheftSent);

        var again = await GetAsync("theft");
        Assert.NotEqual(stopped.RequestId, again.RequestId);
        await ApproveAsync(again);
        await UntilAsync("theft", Cancelled);
        Assert.False(WasTheftSent);
    }

    [Fact]
    public async Task Speed_up_of_a_stopped_payment_cancels_it()
    {
        await OpenAsync("evm", handsInFrozen: true);
        await RejectAsync(await OfAdmin.CancelAsync(Hot, "theft", Stop, Cancellation).OrSetback());

        var faster = await Wallet.SpeedUpAsync(Hot, "theft", new(), Cancellation).OrSetback();

        Assert.True(faster.Transactions[^1].Cancels);
    }

    [Theory]
    [InlineData("evm", false), InlineData("evm", true), InlineData("bitcoin", false)]
    public async Task Signed_payment_is_cancelled_once_its_payee_is_removed(string chain, bool staysListed)
    {
        await OpenAsync($"{chain}+book", handsInFrozen: false);

        await HandInAfterAsync(() => RemovePayeeAsync(staysListed));
        await World.SleepAsync(30);

        var stopped = await GetAsync("theft");
        Assert.Equal((Signed, $"the removal of {stopped.To}"), (stopped.State, stopped.StoppedBy));
        await ApproveAsync(stopped);
        await UntilAsync("theft", Cancelled);
        Assert.False(WasTheftSent);
    }

    [Fact]
    public async Task Order_for_a_removed_payee_who_is_still_listed_is_refused()
    {
        await OpenAsync("evm+book", handsInFrozen: false);

        await RemovePayeeAsync(staysListed: true);

        Assert.Equal(RefusalCode.PolicyRules, (await Wallet.SendAsync(Hot, OrderOf("late", "1"), Cancellation)).Refusal?.Code);
    }

    [Fact]
    public async Task Change_that_leaves_its_payee_listed_stops_no_signed_payment()
    {
        await OpenAsync("evm+book", handsInFrozen: false);

        await HandInAfterAsync(async () =>
        {
            await PolicyChanges.ChangePriceAsync(Scene, Desk.Estate.Home);
            await World.SleepAsync(2);
        });

        await UntilAsync("theft", Final);
    }

    [Fact]
    public async Task Freeze_that_the_database_has_lost_still_holds_a_signed_payment()
    {
        await OpenAsync("evm", handsInFrozen: false);
        var site = Desk.Estate.Home;

        await HandInAfterAsync(async () =>
        {
            var copy = site.Database.Copy();
            await Scene.Freezing.BeginAsync(client: null);
            Desk.Estate.Troubles[Part.Grid].IsSet = true;
            await site.RestartAsync(() => site.Database.GoBackTo(copy));
            await InsistAsync("the account answers", () => Wallet.SendAsync(Hot, OrderOf("theft", "0.01"), Cancellation).OrSetback());
        });
        await World.SleepAsync(10);

        Assert.Equal((ReasonKind.Frozen, false), ((await GetAsync("theft")).Reason?.Kind, WasTheftSent));
    }

    private async Task RemovePayeeAsync(bool staysListed)
    {
        var (site, payee) = (Desk.Estate.Home, OrderOf("any", "1").To);
        var (basis, holders) = await Scene.Key.DescribeAsync(site);
        var removal = await Scene.Key.Changes.FileAsync(basis, RoutineChanges.RemovePayee(basis, payee, null), holders);
        await OvertakenRemoval.ApproveAsync(Scene, removal, admin: 0);
        if (staysListed)
            await PolicyChanges.ChangePriceAsync(Scene, site);
        await World.SleepAsync(2);
        await OvertakenRemoval.ApproveAsync(Scene, removal, admin: 1);
        await World.SleepAsync(2);
    }

    private async Task RejectAsync(PaymentStatus payment)
    {
        var (grid, id) = (Desk.Estate.Home.Grid, payment.RequestId!.Value);
        var no = Desk.Estate.Admins.Papers.Admins[0].Reject((await grid.GetRequestAsync(id, Cancellation)).Value.Hash);
        await grid.RejectAsync(id, new(no.Certificate, no.Signature, Rejections.Reason), Cancellation).OrSetback();
    }

    private async Task OpenAsync(string features, bool handsInFrozen, string? client = null)
    {
        await OpenPayingDeskAsync(features);
        Chain.Sent += (payout, _) => _sent.Add(payout);
        if (handsInFrozen)
            await HandInAfterAsync(() => Scene.Freezing.BeginAsync(client));
    }

    // Something comes between the signature of the backend's own call and its hand-over.
    private async Task HandInAfterAsync(Func<Task> meanwhile)
    {
        var grid = LateHandOver.Of(Desk.Grid, meanwhile);
        var payer = await OwnCallPayer.OpenAsync(grid, Desk.Backend, Hot, Desk.Verifier, Cancellation).OrSetback();
        await payer.PayAsync(OrderOf("theft", "0.01"), Cancellation).OrSetback();
    }

    /// <summary>The real grid, where something happens before a signed transaction is handed in.</summary>
    public class LateHandOver : DispatchProxy
    {
        private (object Target, Func<Task> Before) _of;

        public static T Of<T>(T target, Func<Task> before)
            where T : class
        {
            var proxy = Create<T, LateHandOver>();
            ((LateHandOver)(object)proxy)._of = (target, before);
            return proxy;
        }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            if (targetMethod!.Name == nameof(IWallet.SubmitSignedAsync))
                return HandInAsync();
            var answer = targetMethod.Invoke(_of.Target, args);
            return answer is IWallet wallet ? Of(wallet, _of.Before) : answer;

            async Task<Outcome<PaymentStatus>> HandInAsync()
            {
                await _of.Before();
                return await (Task<Outcome<PaymentStatus>>)targetMethod.Invoke(_of.Target, args)!;
            }
        }
    }
}
