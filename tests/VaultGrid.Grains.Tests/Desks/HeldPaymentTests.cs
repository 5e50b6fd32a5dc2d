using System.Reflection;
using VaultGrid.Simulation;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Desks;

/// <summary>Payments that were signed before a freeze or their payee's removal, and that no blockchain node has.</summary>
[OnLoop, Long]
public sealed class HeldPaymentTests : PayingDeskTests
{
    private static readonly ReplacementOrder Stop = new() { Stop = true };
    private static readonly Outcome<ReadOnlyMemory<byte>> Late = new Refusal(RefusalCode.EnclaveDetached, "late");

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
    public async Task Stopped_payment_is_not_sped_up()
    {
        await OpenAsync("evm", handsInFrozen: true);
        await RejectAsync(await OfAdmin.CancelAsync(Hot, "theft", Stop, Cancellation).OrSetback());

        var faster = await Wallet.SpeedUpAsync(Hot, "theft", new(), Cancellation);

        Assert.Contains("was stopped by", faster.Refusal?.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Stopped_payment_that_raises_its_fees_is_replaced_by_its_cancellation()
    {
        await OpenAsync("evm", handsInFrozen: false);
        await HandInAfterAsync(() => Scene.Freezing.BeginAsync(client: null), raisesFees: true);
        await RejectAsync(await OfAdmin.CancelAsync(Hot, "theft", Stop, Cancellation).OrSetback());
        await World.SleepAsync(30);
        await RejectAsync(await GetAsync("theft"));

        await Scene.Freezing.LiftAsync();
        await ChangeFeesAsync(3);
        await World.SleepAsync(60);

        Assert.Equal((Cancelled, false), ((await GetAsync("theft")).State, WasTheftSent));
    }

    [Fact]
    public async Task Payment_behind_a_stopped_one_stays_with_the_wallet_and_is_stopped_before_its_turn_by_a_removal()
    {
        await OpenAsync("evm+book", handsInFrozen: false);
        var first = await AskAsync("first", givesWay: false);
        await PayByOwnCallAsync("theft", "0.01");
        await PayByOwnCallAsync("behind", "0.02");
        await OfAdmin.CancelAsync(Hot, "theft", Stop, Cancellation).OrSetback();
        await ApproveAsync(first);
        await UntilAsync("first", Final);

        await RemovePayeeAsync(staysListed: false);
        await World.SleepAsync(30);

        Assert.False(WasTheftSent);
        Assert.StartsWith("the removal of", (await GetAsync("behind")).StoppedBy, StringComparison.Ordinal);
        Assert.Contains("approve its cancellation", await AlarmAsync(), StringComparison.Ordinal);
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
        Assert.True(await IsInBookAsync());

        await RemovePayeeAsync(staysListed: true);

        Assert.False(await IsInBookAsync());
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

    [Theory, InlineData(true), InlineData(false)]
    public async Task Freeze_that_the_database_has_lost_still_holds_a_signed_payment(bool holdersTell)
    {
        await OpenAsync("evm", handsInFrozen: false);
        var site = Desk.Estate.Home;

        await HandInAfterAsync(async () =>
        {
            var copy = site.Database.Copy();
            await Scene.Freezing.BeginAsync(client: null);
            Desk.Estate.Troubles[Part.Grid].IsSet = true;
            Withhold(holdersTell ? null : EnclaveCallKind.Freezes, Desk.Estate.Enclaves);
            await site.RestartAsync(() => site.Database.GoBackTo(copy));
            await InsistAsync("the account answers", () => Wallet.SendAsync(Hot, OrderOf("theft", "0.01"), Cancellation).OrSetback());
        });
        await World.SleepAsync(10);

        Assert.False(WasTheftSent);
        Assert.Contains(holdersTell ? "is frozen until" : "too few holders", (await GetAsync("theft")).Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Hung_holder_and_many_removals_keep_no_payment_from_leaving_after_a_restart()
    {
        await OpenAsync("evm+book", handsInFrozen: false);
        var (site, others) = (
            Desk.Estate.Home,
            Enumerable.Range(200, PayeeRemoval.MaxPayees).Select(Chain.Ledger.StrangerAddress).ToList()
        );
        await Scene.Key.ChangeRoutinelyAsync(site, policy =>
            RoutineChanges.AddPayees(policy, [.. others.Select(one => new NewPayee(one))])
        );
        await RefuseListedAsync(others);

        await HandInAfterAsync(async () =>
        {
            Desk.Estate.Troubles[Part.Grid].IsSet = true;
            await site.RestartAsync();
            await World.SleepAsync(30);
            Desk.Estate.Enclaves[2].Pause();
        });
        await World.SleepAsync(10);

        Desk.Estate.Enclaves[2].Resume();
        Assert.True(WasTheftSent);
    }

    [Theory, InlineData("four-holders"), InlineData("four-sites")]
    public async Task Every_site_learns_a_removal_and_a_freeze_from_its_holders(string holders)
    {
        await OpenAsync($"evm+{holders}", handsInFrozen: false);
        var (last, payee) = (Desk.Estate.Sites[^1], OrderOf("any", "1").To);
        await Scene.Key.ChangeRoutinelyAsync(Desk.Estate.Home, policy => RoutineChanges.AddPayee(policy, payee, null, null));

        await RefuseListedAsync([payee]);
        await Scene.Freezing.BeginAsync(client: null);
        await World.SleepAsync(1);

        var told = await last.Grid.GetFreezesAsync(last.Cluster, Scene.Key.Key, Cancellation).OrSetback();
        Assert.Equal((payee, 0), (Assert.Single(told.Removals!).Payee, told.Removals![0].Lacking.Count));
        Assert.Empty(Assert.Single(told.Items).Lacking);
    }

    [Theory]
    [InlineData("four-sites", false), InlineData("four-sites", true), InlineData("two-sites", false), InlineData("ecdsa", false)]
    public async Task Lost_removal_holds_a_signed_payment_while_other_holders_do_not_confirm_it(string holders, bool losesPolicy)
    {
        await OpenAsync($"evm+{holders}", handsInFrozen: false);
        var (site, payee) = (Desk.Estate.Home, OrderOf("any", "1").To);
        var first = await SignBehindAnotherAsync();
        var before = site.Enclaves[0].Answer(EnclaveCallKind.Freezes, []);
        var copy = site.Database.Copy();
        if (losesPolicy)
            await PolicyChanges.ChangePriceAsync(Scene, site);
        await RefuseListedAsync([payee]);

        Desk.Estate.Troubles[Part.Grid].IsSet = true;
        Withhold(EnclaveCallKind.Freeze, Desk.Estate.Enclaves.Except(site.Enclaves));
        Withhold(EnclaveCallKind.Freezes, site.Enclaves.Skip(2));
        foreach (var liar in site.Enclaves.Skip(1).Take(1))
            liar.Intercept = (kind, honest) =>
                kind switch
                {
                    EnclaveCallKind.Freezes => before,
                    EnclaveCallKind.Freeze => Late,
                    _ => honest,
                };
        await site.RestartAsync(() => site.Database.GoBackTo(copy));
        await InsistAsync("the approval", () => ApproveAsync(first));
        await UntilAsync("first", Final);

        var held = await GetAsync("theft");
        Assert.Equal((null, false), (held.StoppedBy, WasTheftSent));
        Assert.Contains("whether its payee is removed", held.Detail, StringComparison.Ordinal);
        Withhold(null, Desk.Estate.Enclaves);
        await World.SleepAsync(45);
        Assert.Equal(($"the removal of {payee}", false), ((await GetAsync("theft")).StoppedBy, WasTheftSent));
    }

    [Theory, InlineData("ecdsa"), InlineData("cluster-key"), InlineData("two-sites"), InlineData("four-sites")]
    public async Task Holder_that_tells_an_old_removal_stops_no_payment_to_a_payee_who_is_back(string holders)
    {
        await OpenAsync($"evm+{holders}", handsInFrozen: false);
        var (site, payee) = (Desk.Estate.Home, OrderOf("any", "1").To);
        var first = await SignBehindAnotherAsync(whenListed: async () =>
        {
            await RefuseListedAsync([payee]);
            await World.SleepAsync(5);
            var old = site.Enclaves[0].Answer(EnclaveCallKind.Freezes, []);
            await Scene.Key.ChangeRoutinelyAsync(site, policy => RoutineChanges.RemovePayee(policy, payee, null));
            await Scene.Key.ChangeRoutinelyAsync(site, policy => RoutineChanges.AddPayee(policy, payee, null, null));
            await World.SleepAsync(35);
            site.Enclaves[0].Intercept = (kind, honest) => kind == EnclaveCallKind.Freezes ? old : honest;
        });

        Desk.Estate.Troubles[Part.Grid].IsSet = true;
        await site.RestartAsync();
        await InsistAsync("the approval", () => ApproveAsync(first));

        Assert.Null((await UntilAsync("theft", Final)).StoppedBy);
    }

    [Fact]
    public async Task Removal_that_another_site_carries_out_at_once_stops_a_signed_payment()
    {
        await OpenAsync("evm+two-sites", handsInFrozen: false);
        var (estate, payee) = (Desk.Estate, OrderOf("any", "1").To);
        var (slow, far) = (estate.Home.Enclaves[1], estate.Sites[^1]);
        await SignBehindAnotherAsync();
        var (basis, holders) = await Scene.Key.DescribeAsync(far);
        var next = RoutineChanges.RemovePayee(basis, payee, null).Value;
        var asked = estate.Admins.Papers.ChangePolicy(Scene.Key.Key, basis, next) with { Removes = PayeeRemoval.MarksOf(basis, next) };
        slow.Intercept = (kind, honest) =>
        {
            if (kind == EnclaveCallKind.Freeze)
            {
                slow.Intercept = null;
                slow.Pause();
            }

            return honest;
        };
        estate.Judge.Order.Executing(next);
        var enacting = estate.Admins.EnactAsync(far, Administrators.For(asked, holders), next.ToUtf8());
        await World.SleepAsync(3);
        slow.Resume();
        await enacting;
        estate.Judge.Order.Enacted(next);
        await World.SleepAsync(8);

        Assert.Equal($"the removal of {payee}", (await GetAsync("theft")).StoppedBy);
    }

    [Fact]
    public async Task Invented_removals_crowd_out_no_lost_one()
    {
        await OpenAsync("evm+two-sites", handsInFrozen: false);
        var (site, others) = (Desk.Estate.Home, Enumerable.Range(201, 8).Select(Chain.Ledger.StrangerAddress).ToList());
        await Scene.Key.ChangeRoutinelyAsync(site, policy =>
            RoutineChanges.AddPayees(policy, [.. others.Select(one => new NewPayee(one))])
        );
        var first = await SignBehindAnotherAsync();
        var (basis, _) = await Scene.Key.DescribeAsync(site);
        var copy = site.Database.Copy();
        await PolicyChanges.ChangePriceAsync(Scene, site);
        await RefuseListedAsync([OrderOf("any", "1").To]);

        // The silo's policy stays behind, and doesn't reach the true removal's.
        Desk.Estate.Troubles[Part.Grid].IsSet = true;
        Withhold(EnclaveCallKind.DescribeHolding, Desk.Estate.Enclaves);
        Invent(site.Enclaves[0], PayeeRemoval.MarksFor(basis, others));
        await site.RestartAsync(() => site.Database.GoBackTo(copy));
        await InsistAsync("the approval", () => ApproveAsync(first));
        await UntilAsync("first", Final);

        Assert.False(WasTheftSent);
    }

    [Fact]
    public async Task Invented_removal_holds_no_payment_while_other_sites_are_silent()
    {
        await OpenAsync("evm+two-sites", handsInFrozen: false);
        var site = Desk.Estate.Home;
        var first = await SignBehindAnotherAsync();
        var (basis, _) = await Scene.Key.DescribeAsync(site);

        Desk.Estate.Troubles[Part.Grid].IsSet = true;
        Withhold(EnclaveCallKind.Freeze, Desk.Estate.Enclaves);
        Invent(site.Enclaves[0], PayeeRemoval.MarksFor(basis, [OrderOf("any", "1").To]));
        await World.SleepAsync(35);
        await ApproveAsync(first);

        await UntilAsync("theft", Final);
    }

    [Theory, InlineData(0), InlineData(1)]
    public async Task Forged_copy_of_a_removal_does_not_take_its_place(int liar)
    {
        await OpenAsync("evm+two-sites", handsInFrozen: false);
        var (site, payee) = (Desk.Estate.Home, OrderOf("any", "1").To);
        await SignBehindAnotherAsync();
        var (basis, _) = await Scene.Key.DescribeAsync(site);
        await RefuseUnheardAsync(payee);

        Withhold(null, site.Enclaves);
        Invent(site.Enclaves[liar], PayeeRemoval.MarksFor(basis, [payee]));

        var told = await site.Grid.GetFreezesAsync(site.Cluster, Scene.Key.Key, Cancellation).OrSetback();
        Assert.NotEmpty(Assert.Single(told.Removals!).ToFreeze()!.Approvals);
    }

    [Fact]
    public async Task Removal_that_was_carried_out_holds_a_signed_payment_until_the_silo_has_that_policy()
    {
        await OpenAsync("evm+two-sites", handsInFrozen: false);
        var (site, payee) = (Desk.Estate.Home, OrderOf("any", "1").To);
        var first = await SignBehindAnotherAsync();
        await RefuseUnheardAsync(payee);

        // The home silo learns the removal's own policy, which still lists the payee.
        await Scene.Key.DescribeAsync(site);
        Withhold(EnclaveCallKind.Freeze, [site.Enclaves[0]]);
        var old = site.Enclaves[0].Answer(EnclaveCallKind.Freezes, []);
        await Scene.Key.ChangeRoutinelyAsync(Desk.Estate.Sites[^1], policy => RoutineChanges.RemovePayee(policy, payee, null));

        Withhold(EnclaveCallKind.DescribeHolding, Desk.Estate.Enclaves);
        site.Enclaves[0].Intercept = (kind, honest) =>
            kind switch
            {
                EnclaveCallKind.Freezes => old,
                EnclaveCallKind.DescribeHolding => Late,
                _ => honest,
            };
        await site.Grid.GetFreezesAsync(site.Cluster, Scene.Key.Key, Cancellation).OrSetback();
        await World.SleepAsync(10);
        await ApproveAsync(first);
        await UntilAsync("first", Final);

        Assert.False(WasTheftSent);
        Assert.Contains("whether its payee is removed", (await GetAsync("theft")).Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Doubt_that_this_sites_holders_refute_lasts_until_they_state_their_policy()
    {
        await OpenAsync("evm+ecdsa", handsInFrozen: false);
        var (site, payee) = (Desk.Estate.Home, OrderOf("any", "1").To);
        var first = await SignBehindAnotherAsync(whenListed: async () =>
        {
            await RefuseListedAsync([payee]);
            await World.SleepAsync(5);
            var old = site.Enclaves[0].Answer(EnclaveCallKind.Freezes, []);
            await Scene.Key.ChangeRoutinelyAsync(site, policy => RoutineChanges.RemovePayee(policy, payee, null));
            await Scene.Key.ChangeRoutinelyAsync(site, policy => RoutineChanges.AddPayee(policy, payee, null, null));
            site.Enclaves[0].Intercept = (kind, honest) => kind == EnclaveCallKind.Freezes ? old : honest;
        });
        Desk.Estate.Troubles[Part.Grid].IsSet = true;
        Withhold(EnclaveCallKind.Freezes, [site.Enclaves[1]]);
        await site.Grid.GetFreezesAsync(site.Cluster, Scene.Key.Key, Cancellation).OrSetback();

        Withhold(EnclaveCallKind.DescribeHolding, site.Enclaves);
        await site.Grid.GetFreezesAsync(site.Cluster, Scene.Key.Key, Cancellation).OrSetback();
        await World.SleepAsync(10);
        await ApproveAsync(first);
        await UntilAsync("first", Final);

        Assert.Contains("whether its payee is removed", (await GetAsync("theft")).Detail, StringComparison.Ordinal);
        Withhold(null, site.Enclaves);
        Assert.Null((await UntilAsync("theft", Final)).StoppedBy);
    }

    [Fact]
    public async Task Removal_that_another_site_brings_is_learned_though_the_holder_here_tells_nothing()
    {
        await OpenAsync("evm+four-sites", handsInFrozen: false);
        var (home, last, payee) = (Desk.Estate.Home, Desk.Estate.Sites[^1], OrderOf("any", "1").To);
        await Scene.Key.ChangeRoutinelyAsync(home, policy => RoutineChanges.AddPayee(policy, payee, null, null));
        Withhold(EnclaveCallKind.Freezes, home.Enclaves);
        Assert.True(await IsInBookAsync());

        await RefuseListedAsync([payee], last);
        await World.SleepAsync(1);

        Assert.False(await IsInBookAsync());
    }

    [Fact]
    public async Task Removal_is_filed_again_without_the_parts_that_no_longer_fit()
    {
        await OpenAsync("evm+book", handsInFrozen: false);
        var (site, payee) = (Desk.Estate.Home, OrderOf("any", "1").To);
        var (basis, holders) = await Scene.Key.DescribeAsync(site);
        KeyPolicy[] parts = [RoutineChanges.RemovePayee(basis, payee, null).Value, PolicyChanges.NextPrice(Scene, basis).Value];
        var both = await Scene.Key.Changes.FileAsync(basis, PolicyMerge.Combine(basis, parts), holders);

        var later = Model.Rules.PolicyPrice.Understand("ETH 3300 USD 2027-01-02").Value;
        await Scene.Key.ChangeRoutinelyAsync(site, policy => RoutineChanges.SetPrices(policy, [later]));
        await World.SleepAsync(5);

        var ended = await site.Grid.GetRequestAsync(both, Cancellation).OrSetback();
        Assert.Contains("a price of a later day; only its removal is filed again", ended.Refusal!.Detail, StringComparison.Ordinal);
        var again = await Scene.Key.Changes.NewestAsync(both).OrSetback();
        Assert.DoesNotContain(KeyPolicy.Parse(again.Document!.Value.Span).Value.Rules!.Addresses, entry => entry.Address == payee);
    }

    private static void Withhold(EnclaveCallKind? answers, IEnumerable<SimulatedEnclave> enclaves)
    {
        foreach (var enclave in enclaves)
            enclave.Intercept = (kind, honest) => kind == answers ? Late : honest;
    }

    // The last site has all holders store a removal, and the home silo hears nothing of it.
    private Task RefuseUnheardAsync(string payee)
    {
        Desk.Estate.Troubles[Part.Grid].IsSet = true;
        foreach (var holder in Desk.Estate.Home.Enclaves)
            holder.Intercept = (kind, honest) => kind is EnclaveCallKind.Freeze or EnclaveCallKind.Freezes ? Late : honest;
        return RefuseListedAsync([payee], Desk.Estate.Sites[^1]);
    }

    // The holder tells these removals, without any approval, in place of its own.
    private void Invent(SimulatedEnclave liar, IEnumerable<FreezeMark> marks)
    {
        var lie = new Model.Wire.WireWriter();
        FreezeSet.Write(lie, FreezeSet.Of(marks.Select(mark => PayeeRemoval.Of(Scene.Key.Key, mark, []))));
        liar.Intercept = (kind, honest) => kind == EnclaveCallKind.Freezes ? new ReadOnlyMemory<byte>(lie.ToArray()) : honest;
    }

    // The payment 'theft' is signed, and waits behind the one that this answers, which has another payee and no approvals yet.
    private async Task<PaymentStatus> SignBehindAnotherAsync(Func<Task>? whenListed = null)
    {
        NewPayee[] payees = [new(OrderOf("any", "1").To), new(Chain.Ledger.StrangerAddress(200))];
        await Scene.Key.ChangeRoutinelyAsync(Desk.Estate.Home, policy => RoutineChanges.AddPayees(policy, payees));
        await (whenListed?.Invoke() ?? Task.CompletedTask);
        var order = OrderOf("first", "1") with { To = payees[1].Address, GivesWay = false };
        var first = await Wallet.SendAsync(Hot, order, Cancellation).OrSetback();
        await ApproveAsync(await Wallet.SendAsync(Hot, OrderOf("theft", "2") with { GivesWay = false }, Cancellation).OrSetback());
        await UntilAsync("theft", Signed);
        return first;
    }

    // As for a list's last address: the change takes only the next number.
    private async Task RefuseListedAsync(List<string> payees, Site? at = null)
    {
        var (estate, site) = (Desk.Estate, at ?? Desk.Estate.Home);
        var (basis, holders) = await Scene.Key.DescribeAsync(site);
        var next = basis.Following(basis, keepsRequests: true).Value;
        var asked = estate.Admins.Papers.ChangePolicy(Scene.Key.Key, basis, next) with { Removes = PayeeRemoval.MarksFor(basis, payees) };
        estate.Judge.Order.Executing(next);
        await estate.Admins.EnactAsync(site, Administrators.For(asked, holders), next.ToUtf8());
        estate.Judge.Order.Enacted(next);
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

    private async Task<bool> IsInBookAsync() =>
        (await Wallet.GetAddressBookAsync(Hot, Cancellation).OrSetback()).Items.Any(payee => payee.Address == OrderOf("any", "1").To);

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
    private async Task HandInAfterAsync(Func<Task> meanwhile, bool? raisesFees = null)
    {
        var grid = LateHandOver.Of(Desk.Grid, meanwhile);
        var payer = await OwnCallPayer.OpenAsync(grid, Desk.Backend, Hot, Desk.Verifier, Cancellation).OrSetback();
        await payer.PayAsync(OrderOf("theft", "0.01") with { RaiseFees = raisesFees }, Cancellation).OrSetback();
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
