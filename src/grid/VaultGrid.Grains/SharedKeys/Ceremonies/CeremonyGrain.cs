using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// One ceremony. Its plan is written down before any enclave hears of it; a reminder brings it back after a silo's death, and enclaves then
/// say again what they said.
/// </summary>
internal sealed partial class CeremonyGrain([Kept("ceremony")] Kept<CeremonyState> kept, SharedKeyDesk desk, ILogger<CeremonyGrain> logger)
    : Grain,
        ICeremonyGrain,
        IRemindable,
        IDisposable
{
    private const string Resume = "resume";
    private const int RepairTries = 3;
    private static readonly TimeSpan ReminderPeriod = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan GoingOn = TimeSpan.FromSeconds(10);

    private static readonly Refusal IsBehind = new(RefusalCode.StateConflict, "another ceremony of this key goes on and has to end first");

    private readonly CancellationTokenSource _stopping = new();
    private readonly SharedCall _running = new();

    // A new key is in force and its grain has written it down: whoever asked for it doesn't wait until its ceremony's end is written, too.
    // Who asks the members again hears of it from them.
    private readonly TaskCompletionSource _isMade = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private CeremonyReport? _made;
    private CeremonyCourier? _courier;
    private IGrainTimer? _awake;
    private bool _isRemembered;
    private bool _areKeysFresh;

    private bool HasEnded => kept.State.Report is { State: not CeremonyReport.Running };

    public async Task<Answer<CeremonyReport>> RunAsync(CeremonyOrder order, CancellationToken cancellationToken)
    {
        var outcome = await RunOnceAsync(order, cancellationToken);

        // A repair that one of its helpers stopped goes on with others at once.
        for (
            var again = 0;
            again < RepairTries
                && order.Kind == CeremonyKinds.Repair
                && outcome.Value?.State == CeremonyReport.Failed
                && !kept.State.Avoid.IsEmpty;
            again++
        )
            outcome = await RunOnceAsync(order, cancellationToken);
        return outcome;
    }

    private async Task<Answer<CeremonyReport>> RunOnceAsync(CeremonyOrder order, CancellationToken cancellationToken)
    {
        if (
            kept.State.Report is null
            || (HasEnded && MayRepeat(kept.State.Report, order) && !await IsRepairedAsync(order, cancellationToken))
        )
        {
            if (await BeginAsync(order, cancellationToken) is { } refusal)
                return refusal;
        }

        if (!HasEnded)
        {
            await TakeApprovalsAsync(order, cancellationToken);
            var driven = _running.RunAsync(DriveAsync, Freshness.InFlight);
            await Task.WhenAny(driven, _isMade.Task, Task.Delay(desk.Options.CeremonyWait, desk.Time, cancellationToken));
        }

        return Current();
    }

    public Task<Answer<CeremonyReport>> GetAsync(CancellationToken cancellationToken) =>
        Task.FromResult<Answer<CeremonyReport>>(
            kept.State.Report is null
                ? new Refusal(RefusalCode.SessionUnknown, $"the grid has no ceremony {this.GetPrimaryKeyString()}")
                : Current()
        );

    public override async Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        await _stopping.CancelAsync();
        await base.OnDeactivateAsync(reason, cancellationToken);
    }

    public void Dispose() => _stopping.Dispose();

    // A site that approves late may have to stand in for one that is down. A new key's evidence has the approvals that it began with.
    private async Task TakeApprovalsAsync(CeremonyOrder order, CancellationToken cancellationToken)
    {
        // As many as before are news too, where one stands in for an approval that has lapsed.
        var known = kept.State.Order!.Approvals;
        bool IsKnown(GivenApproval given) => known.Any(one => PublicBytes.Equal(one.Certificate.Span, given.Certificate.Span));
        if (order.Key is null || order.Approvals.Length < known.Length || order.Approvals.All(IsKnown))
            return;
        await kept.WriteAsync(state => state with { Order = state.Order! with { Approvals = order.Approvals } }, cancellationToken);
        _courier?.Coordinator.Approve(OpeningOf(order).Approvals);
    }

    // A share can be lost twice; what failed may succeed once whoever was away is back. What was done stays done.
    private static bool MayRepeat(CeremonyReport ended, CeremonyOrder order) =>
        ended.State == CeremonyReport.Failed || order.Kind == CeremonyKinds.Repair;

    // Who asks while another has the same share repaired hears how that went.
    private async Task<bool> IsRepairedAsync(CeremonyOrder order, CancellationToken cancellationToken) =>
        order is { Kind: CeremonyKinds.Repair, Key: { } key, Node: { } node }
        && kept.State.Report is { State: CeremonyReport.Done }
        && (await desk.ShareAsync(GrainFactory, node, key, cancellationToken)).Is(out var said, out _)
        && said.State == ShareState.Held
        && said.Certified.Version.Hash() == CeremonyPlan.Parse(kept.State.Plan.Span).Value.Version;

    private CeremonyReport Current()
    {
        if (_made is { } made)
            return made;
        var report = kept.State.Report!;
        if (HasEnded)
            return report;
        report = report with { Plan = CeremonyPlan.Parse(kept.State.Plan.Span).Is(out var plan, out _) ? plan.Hash() : null };
        if (_courier is not { } courier)
            return report;
        return report with
        {
            Members = MembersOf(courier),
            Blamed = courier.Blames.ToReports(),
            Elapsed = desk.Time.GetUtcNow() - report.Started,
        };
    }

    private static ImmutableArray<CeremonyMemberReport> MembersOf(CeremonyCourier courier) =>
        [
            .. courier.Members.Select(member => new CeremonyMemberReport(
                member.Node,
                member.Stage is { } stage ? stage.ToString().ToLowerInvariant() : ""
            )),
        ];

    private async Task DriveAsync()
    {
        // Most ceremonies are over in milliseconds; only one that is not has to be found again by a reminder.
        _awake ??= this.RegisterGrainTimer(
            RememberAsync,
            new GrainTimerCreationOptions(desk.Options.CeremonyPatience, GoingOn) { KeepAlive = true, Interleave = true }
        );
        _hasEndedRival = false;
        try
        {
            await DriveToEndAsync();
        }
        catch (Exception exception) when (exception.MayPass() || exception is OperationCanceledException)
        {
            LogInterrupted(logger, exception, kept.State.Report!.Ceremony);
            await ResumeLaterAsync();
        }
        finally
        {
            _awake?.Dispose();
            _awake = null;
        }
    }

    private async Task DriveToEndAsync(bool isChosen = false)
    {
        var (state, order) = (kept.State, kept.State.Order!);
        var plan = CeremonyPlan.Parse(state.Plan.Span).Value;
        var opening = OpeningOf(order with { Plan = state.Plan, Document = state.Document });
        var isTakenOver = !order.Plan.IsEmpty && !plan.IsBirth && IsAcrossSites(plan);
        var proposed = state.Proposed ?? (isTakenOver ? await CeremonyTurn.SealedAsync(desk, GrainFactory, plan, _stopping.Token) : null);
        var courier = _courier = new CeremonyCourier(desk, GrainFactory, plan, opening, isChosen)
        {
            Proposed = proposed ?? ProposedDealers.None,
            CatchUp = plan.Kind is CeremonyKind.Refresh or CeremonyKind.Reshare ? () => CatchUpAsync(order) : null,
            Remember = now =>
                kept.WriteAsync(
                    known => now.IsSame(known.Proposed ?? ProposedDealers.None) ? known : known with { Proposed = now },
                    CancellationToken.None
                ),
        };
        if (plan.Kind is CeremonyKind.Refresh or CeremonyKind.Reshare && await OtherInTurnAsync(order) is { } other)
        {
            await kept.WriteAsync(
                known =>
                    known with
                    {
                        Report = known.Report! with { State = CeremonyReport.Failed, Refusal = Refused.Of(IsBehind), Before = [other] },
                    },
                CancellationToken.None
            );
            await ForgetAsync();
            return;
        }

        // One that is past its deadline goes on because a member is bound by it.
        var left = state.Report!.Started + desk.Options.CeremonyDeadline - desk.Time.GetUtcNow();
        using var deadline = new CancellationTokenSource(left > TimeSpan.Zero ? left : desk.Options.CeremonyWait, desk.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, _stopping.Token);
        var areKeysFresh = _areKeysFresh;
        _areKeysFresh = false;
        var done = await courier.RunAsync(either.Token, areKeysFresh);
        if (_stopping.IsCancellationRequested && !done)
            return;

        if (done)
            await DoneAsync(courier, plan, kept.State.Order!);
        else
            await FailAsync(courier, plan);
    }

    private bool IsAcrossSites(CeremonyPlan plan) => desk.IsAcrossSites(plan.Members.Select(member => member.Node));

    // Holders that vote in one and deal their old shares in another are bound by both for good, and neither ends.
    private async Task<CeremonyOrder?> OtherInTurnAsync(CeremonyOrder order)
    {
        var named = order.Request.IsEmpty ? order with { Plan = kept.State.Plan } : order;
        var turn = (await GrainFactory.GetGrain<ISharedKeyGrain>(order.Key!.Value.ToString()).TakeTurnAsync(named, _stopping.Token)).Value;
        return turn is null || PublicBytes.Equal(turn.Request.Span, order.Request.Span) ? null : turn;
    }

    // Holders are tended; whoever held a share once and is to hold one again is told with the turn.
    private async Task CatchUpAsync(CeremonyOrder order)
    {
        GrainFactory.GetGrain<ISharedKeyGrain>(order.Key!.Value.ToString()).TendAsync(CancellationToken.None).Ignore();
        _ = await OtherInTurnAsync(order);
    }

    private static OpenCeremonyCall OpeningOf(CeremonyOrder order) =>
        new(
            order.Plan,
            [],
            order.Request,
            [.. order.Approvals.Select(approval => new Approval(approval.Certificate, approval.Signature))],
            order.Document
        );
}
