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
    private Task? _running;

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
            var driven = UnderWay.Share(ref _running, DriveAsync);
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

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        _isRemembered = true;
        if (kept.State.Report is null || HasEnded)
            await ForgetAsync();
        else
            _ = UnderWay.Share(ref _running, DriveAsync);
    }

    public override async Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        await _stopping.CancelAsync();
        await base.OnDeactivateAsync(reason, cancellationToken);
    }

    public void Dispose() => _stopping.Dispose();

    // A site that approves late may have to stand in for one that is down. A new key's evidence has the approvals that it began with.
    private async Task TakeApprovalsAsync(CeremonyOrder order, CancellationToken cancellationToken)
    {
        if (order.Key is null || order.Approvals.Length <= kept.State.Order!.Approvals.Length)
            return;
        await kept.WriteAsync(state => state with { Order = state.Order! with { Approvals = order.Approvals } }, cancellationToken);
        _courier?.Approve(OpeningOf(order).Approvals);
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

    // A plan that members are bound by is taken as they have it: any other would be refused.
    private async Task<Outcome<(CeremonyPlan Plan, byte[] Document)>> PlanAsync(CeremonyOrder order, CancellationToken cancellationToken)
    {
        if (order.Plan.IsEmpty)
            return await new CeremonyPlanning(desk, GrainFactory).PlanAsync(order, kept.State.Avoid, cancellationToken);
        if (!CeremonyPlan.Parse(order.Plan.Span).Is(out var plan, out var refusal))
            return refusal;
        if (!desk.Sites.All.IsEmpty && !await new ToldPlan(desk, GrainFactory, plan, OpeningOf(order)).IsGenuineAsync(cancellationToken))
            return new Refusal(RefusalCode.GridUnavailable, "too few holders confirm the ceremony that a member says it is bound by");
        return (plan, order.Document.ToArray());
    }

    private async Task<Refusal?> BeginAsync(CeremonyOrder order, CancellationToken cancellationToken)
    {
        if (!(await PlanAsync(order, cancellationToken)).Is(out var planned, out var refusal))
            return refusal;
        var report = new CeremonyReport
        {
            Ceremony = Hash256.Parse(this.GetPrimaryKeyString()),
            Kind = order.Kind,
            Key = order.Key,
            State = CeremonyReport.Running,
            Started = desk.Time.GetUtcNow(),
            Elapsed = TimeSpan.Zero,
            Members = [.. planned.Plan.Members.Select(member => new CeremonyMemberReport(member.Node, ""))],
        };
        await Task.WhenAll(
            kept.WriteAsync(
                state =>
                    state with
                    {
                        Order = order,
                        Plan = planned.Plan.ToBytes(),
                        Document = planned.Document,
                        Report = report,
                        Proposed = null,
                    },
                cancellationToken
            ),
            AskForKeysAsync(planned.Plan, cancellationToken)
        );

        // An import has the same plan each time, so members may have opened it before.
        _areKeysFresh = order.Plan.IsEmpty && order.Kind != CeremonyKinds.Import;
        return null;
    }

    // While the plan is written down: the members' session keys, which the courier begins with. Of one that lost its key meanwhile the
    // courier hears when it becomes quiet.
    private async Task AskForKeysAsync(CeremonyPlan plan, CancellationToken cancellationToken)
    {
        await Task.WhenAll(plan.Members.Select(member => desk.SessionKeyAsync(GrainFactory, member.Node, cancellationToken)));
    }

    private CeremonyReport Current()
    {
        if (_made is { } made)
            return made;
        var report = kept.State.Report!;
        if (HasEnded || _courier is not { } courier)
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

    // The reminder brings it back, once the state can be written again; where the reminder can't be written either, whoever asks for the
    // ceremony again.
    private async Task ResumeLaterAsync()
    {
        try
        {
            await RememberAsync(CancellationToken.None);
        }
        catch (Exception exception) when (exception.MayPass())
        {
            LogInterrupted(logger, exception, kept.State.Report!.Ceremony);
        }
    }

    private async Task RememberAsync(CancellationToken cancellationToken)
    {
        if (HasEnded)
            return;
        if (_courier is { } courier && logger.IsEnabled(LogLevel.Information))
        {
            var stages = string.Join(
                ", ",
                courier.Members.Select(member =>
                    $"{member.Node} {member.Stage?.ToString().ToLowerInvariant() ?? "silent"}{(member.Refusal is { } why ? $" ({why.Code.Name()})" : "")}"
                )
            );
            var (report, elapsed) = (kept.State.Report!, (desk.Time.GetUtcNow() - kept.State.Report!.Started).TotalMilliseconds);
            LogGoesOn(logger, report.Ceremony, report.Kind, elapsed, stages);
        }

        if (_isRemembered)
            return;
        await this.RegisterOrUpdateReminder(Resume, ReminderPeriod, ReminderPeriod, cancellationToken);
        _isRemembered = true;
    }

    private async Task DriveToEndAsync()
    {
        var (state, order) = (kept.State, kept.State.Order!);
        var plan = CeremonyPlan.Parse(state.Plan.Span).Value;
        var opening = OpeningOf(order with { Plan = state.Plan, Document = state.Document });
        var isTakenOver = !order.Plan.IsEmpty && !plan.IsBirth && IsAcrossSites(plan);
        var proposed = state.Proposed ?? (isTakenOver ? await CeremonyTurn.SealedAsync(desk, GrainFactory, plan, _stopping.Token) : null);
        var courier = _courier = new CeremonyCourier(desk, GrainFactory, plan, opening, DealersFaulty(plan, state.Document))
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

    // A resharing's old holders have an f of their own: it stands in the version that new holders are brought.
    private static int DealersFaulty(CeremonyPlan plan, ReadOnlyMemory<byte> document) =>
        plan.Kind == CeremonyKind.Import ? 0
        : plan.Kind == CeremonyKind.Reshare && EnclaveDocuments.ForNewHolder(document.Span).Is(out var current, out _)
            ? current.Version.Faulty
        : plan.Faulty;

    private async Task DoneAsync(CeremonyCourier courier, CeremonyPlan plan, CeremonyOrder order)
    {
        var report = kept.State.Report! with
        {
            State = CeremonyReport.Done,
            Key = plan.IsBirth ? courier.Certified!.Version.Key : plan.Key,
        };
        if (courier.Certified is { } certified)
        {
            report = report with { Version = certified.Version.Number };
            var learn = new LearnSharedKey(
                EnclaveDocuments.Of(certified),
                courier.Evidence is { } evidence ? EnclaveDocuments.Of(evidence) : default,
                order.Kind,
                order.Kind == CeremonyKinds.Reshare ? order.Request : default,
                order.Kind == CeremonyKinds.Reshare ? order.Approvals : []
            );
            var key = GrainFactory.GetGrain<ISharedKeyGrain>(certified.Version.Key.ToString());
            await key.LearnAsync(learn, CancellationToken.None);

            // A holder that leaves is done once it has dealt, and keeps its share until it is told.
            if (plan.Receivers.Count < plan.Members.Count || !courier.Members.All(member => member.IsDone))
                _ = key.TendAsync(CancellationToken.None);
        }

        await courier.ReleaseExportersAsync();
        await EndAsync(courier, report, kept.State.Avoid);
    }

    private async Task FailAsync(CeremonyCourier courier, CeremonyPlan plan)
    {
        var isFree = await courier.CloseAsync(CancellationToken.None);
        ImmutableArray<CeremonyOrder> before =
            plan.Kind == CeremonyKind.Repair
                ? []
                : await CeremonyTurn.BeforeAsync(
                    desk,
                    GrainFactory,
                    plan,
                    kept.State.Order!.Request,
                    courier.Members.Where(member => member.Refusal?.Code == RefusalCode.StateConflict).Select(member => member.Node)
                );

        // Whoever has voted, or dealt its share, can't go back, since others may build on it: the same plan is carried on, by the reminder
        // and by whoever asks for the key or name again.
        if (!isFree && !await IsOverAsync(courier, plan, before))
            return;
        var advice = plan.Kind == CeremonyKind.Import ? ". A dealer deals once for a request, so make a new one" : "";
        var refusal = courier.WhyNot()
            ?? new Refusal(RefusalCode.SessionAborted, $"too few members did their part in time; who is missing is named{advice}");
        var avoid = plan.Kind == CeremonyKind.Repair ? Avoid(courier, plan) : kept.State.Avoid;
        await EndAsync(
            courier,
            kept.State.Report! with
            {
                State = CeremonyReport.Failed,
                Refusal = Refused.Of(refusal),
                Before = before,
            },
            avoid
        );
    }

    // Where too few are left since others are bound by another ceremony neither can end: that one goes, or this one. True where it is this
    // one.
    private async Task<bool> IsOverAsync(CeremonyCourier courier, CeremonyPlan plan, ImmutableArray<CeremonyOrder> before)
    {
        var state = kept.State;
        var opening = OpeningOf(state.Order! with { Plan = state.Plan, Document = state.Document });
        var isDivided =
            plan.Kind is CeremonyKind.Refresh or CeremonyKind.Reshare && courier.WhyNot() is null
                ? await CeremonyWithdrawal.IsDividedAsync(desk, GrainFactory, opening, courier.Sealers, CancellationToken.None)
                : !before.IsEmpty;
        var others = before.Where(order => isDivided && !PublicBytes.Equal(order.Request.Span, opening.Request.Span)).ToList();

        // Two sites must not each end the other's: the request with the lesser hash stays, unless the other can't be ended.
        var isTied =
            IsAcrossSites(plan) && desk.Time.GetUtcNow() - state.Report!.Started < (2 * desk.SiteOptions.WithdrawAfter) + ReminderPeriod;
        var outranks = others.Count > 0 && others.TrueForAll(other => Outranks(state.Order!, other));
        foreach (var other in isTied && !outranks ? [] : others)
        {
            if (!await CeremonyWithdrawal.EndAsync(desk, GrainFactory, OpeningOf(other), CancellationToken.None))
                continue;
            await DriveToEndAsync();
            return false;
        }

        if (isDivided && !(isTied && outranks) && await CeremonyWithdrawal.EndAsync(desk, GrainFactory, opening, CancellationToken.None))
            return true;
        await ResumeLaterAsync();
        return false;
    }

    private static bool Outranks(CeremonyOrder one, CeremonyOrder other) =>
        string.CompareOrdinal(Hash256.Sha256(one.Request.Span).ToString(), Hash256.Sha256(other.Request.Span).ToString()) < 0;

    private static OpenCeremonyCall OpeningOf(CeremonyOrder order) =>
        new(
            order.Plan,
            [],
            order.Request,
            [.. order.Approvals.Select(approval => new Approval(approval.Certificate, approval.Signature))],
            order.Document
        );

    // Who failed last is asked last: an honest helper that was away once comes before one that fails every time.
    private ImmutableArray<NodeId> Avoid(CeremonyCourier courier, CeremonyPlan plan)
    {
        ImmutableArray<NodeId> now =
        [
            .. courier
                .Members.Where(member => member.Refusal is not null)
                .Select(member => member.Node)
                .Concat(courier.Blames.ToReports().Select(blame => blame.Node))
                .Where(node => node != plan.Members[0].Node)
                .Distinct(),
        ];
        return [.. kept.State.Avoid.Except(now), .. now];
    }

    private async Task EndAsync(CeremonyCourier courier, CeremonyReport report, ImmutableArray<NodeId> avoid)
    {
        // Who did its part in the end was slow, at most.
        foreach (var member in courier.Members.Where(member => member.IsDone))
            courier.Blames.Forget(member.Node, CeremonyCourier.Silent);
        foreach (var absent in courier.Members.Where(member => member.Stage is null))
            courier.Blames.Add(absent.Node, absent.Refusal?.Code.Name() ?? RefusalCode.EnclaveDetached.Name());
        report = report with
        {
            Members = MembersOf(courier),
            Blamed = courier.Blames.ToReports(),
            Elapsed = desk.Time.GetUtcNow() - report.Started,
        };
        if (report is { Kind: CeremonyKinds.Generate, State: CeremonyReport.Done })
        {
            _made = report;
            _isMade.TrySetResult();
        }

        await kept.WriteAsync(state => state with { Report = report, Avoid = avoid, Proposed = null }, CancellationToken.None);
        desk.Instruments.OnCeremony(report.Kind, report.State, report.Elapsed);
        foreach (var blame in report.Blamed)
            desk.Instruments.OnBlamed(blame.Node, blame.Why);
        LogEnded(logger, report.Ceremony, report.Kind, report.State, report.Elapsed.TotalMilliseconds, report.Blamed.Length);
        await ForgetAsync();
        DeactivateOnIdle();
    }

    private async Task ForgetAsync()
    {
        if (_isRemembered && await this.GetReminder(Resume) is { } reminder)
            await this.UnregisterReminder(reminder);
        _isRemembered = false;
    }
}
