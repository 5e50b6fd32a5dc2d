using VaultGrid.Enclave.Contracts;
using VaultGrid.Enclave.Contracts.Coordinating;
using VaultGrid.Grains.Keys;

namespace VaultGrid.Grains.SharedKeys;

// Decides whether a ceremony is over, and writes down how it ended.
internal sealed partial class CeremonyGrain
{
    // Once for each drive: a liar can name a new rival every time, and would keep this ceremony from being settled.
    private bool _hasEndedRival;

    private async Task DoneAsync(CeremonyCourier courier, CeremonyPlan plan, CeremonyOrder order)
    {
        var report = kept.State.Report! with
        {
            State = CeremonyReport.Done,
            Key = plan.IsBirth ? courier.Coordinator.Certified!.Version.Key : plan.Key,
        };
        if (courier.Coordinator.Certified is { } certified)
        {
            report = report with { Version = certified.Version.Number };
            var namesHolders = order.Kind is CeremonyKinds.Reshare or CeremonyKinds.Restore;
            var learn = new LearnSharedKey(
                EnclaveDocuments.Of(certified),
                (RestoredFrom(plan, order)?.Evidence ?? courier.Coordinator.Evidence) is { } evidence
                    ? EnclaveDocuments.Of(evidence)
                    : default,
                order.Kind,
                namesHolders ? order.Request : default,
                namesHolders ? order.Approvals : []
            );
            var key = GrainFactory.GetGrain<ISharedKeyGrain>(certified.Version.Key.ToString());
            await key.LearnAsync(learn, CancellationToken.None);

            await NoteBackedUpHoldersAsync(key, RestoredFrom(plan, order));

            // A holder that leaves is done once it has dealt, and keeps its share until it is told.
            if (
                plan.Kind == CeremonyKind.Restore
                || plan.Receivers.Count < plan.Members.Count
                || !courier.Members.All(member => member.IsDone)
            )
                _ = key.TendAsync(CancellationToken.None);
        }

        // A backup that has restored its key has stood the test.
        foreach (var share in RestoredFrom(plan, order)?.Shares ?? [])
            await GrainFactory.NoteOpenedAsync(share.Backup, CancellationToken.None);
        await courier.ReleaseExportersAsync();
        await EndAsync(courier, report, kept.State.Avoid);
    }

    // A catalogue that began with the restore knows no former holders, and only those of this site are found by their clusters' checks.
    private async Task NoteBackedUpHoldersAsync(ISharedKeyGrain key, SharedRestoreDocument? restored)
    {
        if (restored is null)
            return;
        var backedUp = ShareBackup.Parse(restored.Shares[0].Backup.Statement.Span).Value.Certified;
        if (desk.IsAcrossSites(backedUp.Version.Holders.Select(holder => holder.Node)))
            _ = await key.LearnAsync(
                new(EnclaveDocuments.Of(backedUp), default, CeremonyKinds.Reshare, default, []),
                CancellationToken.None
            );
    }

    private static SharedRestoreDocument? RestoredFrom(CeremonyPlan plan, CeremonyOrder order) =>
        plan.Kind == CeremonyKind.Restore ? SharedRestoreDocument.Parse(order.Document.Span).Value : null;

    private async Task FailAsync(CeremonyCourier courier, CeremonyPlan plan)
    {
        var isFree = await courier.CloseAsync(CancellationToken.None);
        ImmutableArray<CeremonyOrder> before = plan.Kind is CeremonyKind.Repair or CeremonyKind.Restore
            ? []
            : await CeremonyTurn.BeforeAsync(
                desk,
                GrainFactory,
                plan,
                kept.State.Order!.Request,
                courier.Members.Where(member => member.IsBoundElsewhere).Select(member => member.Node)
            );

        // Whoever has voted, or dealt its share, can't go back, since others may build on it: the same plan is carried on, by the reminder
        // and by whoever asks for the key or name again.
        if (!isFree && !await IsOverAsync(courier.Coordinator, plan, before))
            return;
        var advice = plan.Kind == CeremonyKind.Import ? ". A dealer deals once for a request, so make a new one" : "";
        var refusal = await WhyNotAsync(courier.Coordinator.Roster, plan)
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

    // Holders that missed the version in force refuse only until the grid has brought it to them, so their refusals must end no request.
    private async Task<Refusal?> WhyNotAsync(CeremonyRoster roster, CeremonyPlan plan)
    {
        var refusal = roster.WhyNot();
        if (refusal is null || plan.Kind is not (CeremonyKind.Refresh or CeremonyKind.Reshare))
            return refusal;
        var key = GrainFactory.GetGrain<ISharedKeyGrain>(plan.Key.ToString());
        if ((await key.GetSharesAsync(fresh: true, CancellationToken.None)).Value is not { } shares)
            return refusal;
        NodeId[] lagging =
        [
            .. shares.Holders.Where(holder => holder.State is ShareReport.Behind or ShareReport.Missing).Select(holder => holder.Node),
        ];
        var isRepairable = shares.Holders.Count(holder => holder.State is ShareReport.Held or ShareReport.Behind) > shares.Faulty;
        if (!isRepairable || roster.WhyNot(lagging) is not null)
            return refusal;
        key.TendAsync(CancellationToken.None).Ignore();
        return new Refusal(
            RefusalCode.GridUnavailable,
            $"the grid is still bringing the version in force to {string.Join(", ", lagging)}; execute the request again"
        );
    }

    // Holders that are divided between two ceremonies can finish neither: the other one is settled, or this one. True where this one is
    // over.
    private async Task<bool> IsOverAsync(CeremonyCoordinator coordinator, CeremonyPlan plan, ImmutableArray<CeremonyOrder> before)
    {
        var state = kept.State;
        var opening = OpeningOf(state.Order! with { Plan = state.Plan, Document = state.Document });
        var isStuck =
            plan.Kind is CeremonyKind.Refresh or CeremonyKind.Reshare && (coordinator.Stalls.IsStuck || await HasLostMemberAsync(plan));
        var others = before.Where(order => isStuck && !PublicBytes.Equal(order.Request.Span, opening.Request.Span)).ToList();

        // Two sites must not each end the other's: the request with the lesser hash stays, unless the other can't be ended.
        var isTied =
            IsAcrossSites(plan) && desk.Time.GetUtcNow() - state.Report!.Started < (2 * desk.SiteOptions.WithdrawAfter) + ReminderPeriod;
        var outranks = others.Count > 0 && others.TrueForAll(other => Outranks(state.Order!, other));
        var ended = await Task.WhenAll((isTied && !outranks ? [] : others).Select(other => SettleAsync(OpeningOf(other))));
        if (!_hasEndedRival && ended.Any(other => other.IsOver))
        {
            _hasEndedRival = true;
            await DriveToEndAsync();
            return false;
        }

        var own = isStuck && !coordinator.IsChosen && !(isTied && outranks) ? await SettleAsync(opening) : null;
        if (own is { IsOver: true })
            return true;
        if (own?.Chosen is { } chosen)
        {
            await kept.WriteAsync(known => known with { Plan = chosen.ToBytes(), Proposed = null }, CancellationToken.None);
            await DriveToEndAsync(isChosen: true);
            return false;
        }

        await ResumeLaterAsync();
        return false;
    }

    // Nobody waits for a device that is gone, such as an old holder's in a resharing, where the receivers can settle without it.
    private async Task<bool> HasLostMemberAsync(CeremonyPlan plan) =>
        await MemberCensus.AskAsync(desk, GrainFactory, plan, _stopping.Token) is { Lost.IsEmpty: false, HasReceiverQuorum: true };

    private async Task<CeremonySettlement> SettleAsync(OpenCeremonyCall opening)
    {
        var settlement = new CeremonySettlement(desk, GrainFactory, opening);
        await settlement.RunAsync(_stopping.Token);
        return settlement;
    }

    private static bool Outranks(CeremonyOrder one, CeremonyOrder other) =>
        string.CompareOrdinal(Hash256.Sha256(one.Request.Span).ToString(), Hash256.Sha256(other.Request.Span).ToString()) < 0;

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
            courier.Blames.Forget(member.Node, CeremonyBlame.Silent);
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
}
