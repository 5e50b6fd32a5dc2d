namespace VaultGrid.Enclave;

/// <content>
/// Requests that are being settled, or were (Refresh/SPEC.md, "Settlement"). A settlement is never evicted to make room, because its signed
/// statements bind this enclave. The number of settlements is bounded: one for each approved request or due refresh.
/// </content>
internal sealed partial class CeremonyTable
{
    private readonly Dictionary<(CeremonySubject Subject, Hash256 Request), LiveSettlement> _settlements = [];

    /// <summary>The refusal of a ceremony whose request is being settled.</summary>
    public static Refusal Halted() =>
        new(RefusalCode.StateConflict, "the request's ceremony was stuck, and its holders are settling it: execute the request again");

    /// <summary>Takes one step in the settlement of a request.</summary>
    public Outcome<SettlementAnswer> Settle(SettleCeremonyCall call, CallContext context)
    {
        var state = context.State;
        if (!standing.Member(state).Is(out _, out var refusal))
            return refusal;
        if (!CeremonyPlan.Parse(call.Opening.Plan.Span).Is(out var plan, out refusal))
            return refusal;
        if (!CanBeSettled(plan))
            return new Refusal(RefusalCode.SessionMismatch, "only refreshes and resharings are settled");
        lock (_gate)
        {
            Wake(state);
            if (
                !_settlements.TryGetValue(NameOf(plan), out var settlement)
                && !NewSettlement(call, plan, state).Is(out settlement, out refusal)
            )
                return refusal;

            // The ceremony must halt before its seal and vote are reported, so that this enclave casts no vote that the report omits.
            var wasOver = settlement.IsOver;
            SignedStatement[] own = settlement is { IsReceiver: true, Outcome: null }
                ? [.. DealingsOf(plan).SelectMany(part => part.Halt(state))]
                : [];
            settlement.Step(own, call.Said, _journals, state);
            if (settlement.HasBegun)
                _settlements[NameOf(plan)] = settlement;
            Obey(settlement, state);
            if (settlement.IsOver && !wasOver)
                context.Note(CeremonyNotes.Withdrawn(plan));
            if (call.Chosen is { } version && Adopt(settlement, version, call.Opening, state) is { } unadopted)
                return unadopted;
            return new SettlementAnswer(
                settlement.Said,
                settlement.Outcome,
                DealingsOf(plan).Select(part => part.Sealed).FirstOrDefault(one => one is not null)
            );
        }
    }

    private static (CeremonySubject Subject, Hash256 Request) NameOf(CeremonyPlan plan) =>
        (new CeremonySubject(plan.Key, plan.Version, null), plan.Request);

    private static bool CanBeSettled(CeremonyPlan plan) => plan.Kind is CeremonyKind.Refresh or CeremonyKind.Reshare;

    // The kind of this enclave's own plan decides, because a caller can pose the request of a new key as a refresh.
    private static bool IsSettledBy(LiveCeremony live, CeremonyPlan plan) => CanBeSettled(live.Plan) && NameOf(live.Plan) == NameOf(plan);

    private LiveDealing[] DealingsOf(CeremonyPlan plan) => [.. _undone.Where(live => !live.IsDone && IsSettledBy(live, plan))];

    // A settlement takes its receivers from this enclave's own plan, if there is one: the caller's plan is untrusted and may name anybody.
    private Outcome<LiveSettlement> NewSettlement(SettleCeremonyCall call, CeremonyPlan plan, VaultState state)
    {
        if (DealingsOf(plan).OrderBy(part => part.Binding is null).FirstOrDefault() is { } own)
            return new LiveSettlement(own.Call, state.Self);
        if (_ceremonies.Values.FirstOrDefault(live => live is LeftCeremony && IsSettledBy(live, plan)) is { } left)
            return new LiveSettlement(call.Opening with { Plan = left.Plan.ToBytes() }, state.Self);
        if (!gate.CheckToSettle(call.Opening, SignedWords.Read(plan, call.Said).Keys, state).Is(out var opening, out var refusal))
            return refusal;
        return HoldSubject(opening) is { } over ? over : new LiveSettlement(call.Opening, state.Self);
    }

    // A ceremony is erased only after the settlement's outcome is on disk. Otherwise the ceremony could be reopened after a crash, and this
    // enclave would deal twice in it.
    private void Obey(LiveSettlement settlement, VaultState state)
    {
        foreach (var part in DealingsOf(settlement.Plan))
        {
            if (settlement.IsOver || (settlement is { IsReceiver: true, Chosen: { } version } && !part.TryChoose(version)))
                TryDrop(part, evenIfBound: true);
            else if (settlement is { IsReceiver: true, Chosen: null })
                _ = part.Halt(state);
        }
    }

    // A receiver without a share of the chosen version enters its ceremony, to be repaired and to vote.
    private Refusal? Adopt(LiveSettlement settlement, KeyVersion version, OpenCeremonyCall brought, VaultState state)
    {
        var plan = CeremonyPlan.Parse(brought.Plan.Span).Value;
        if (settlement.Chosen != version.Hash() || version.Ceremony != plan.Hash())
            return new Refusal(RefusalCode.SessionMismatch, "the version is not the one that was agreed on, or not of this plan");
        if (!settlement.IsReceiver || DealingsOf(plan).Length > 0)
            return null;

        // A refresh is adopted without approvals, because the holders that chose it are already known. A resharing needs the approval of
        // this enclave's own administrators, because it can add holders.
        var call = settlement.Opening with { Plan = brought.Plan };
        var isApproved = plan.Kind == CeremonyKind.Refresh;
        if (gate.Check(call, isApproved, state).Refusal is not null)
            call = brought;
        if (!gate.Check(call, isApproved, state).Is(out var opening, out var refusal))
            return refusal;
        if (!SharedEvidenceCheck.Public(version, opening.Birth!).Is(out var key, out refusal))
            return refusal;
        if (TakeTurn(opening.Plan, opening.Subject) is { } taken)
            return taken;

        // A coordinator chooses ids, so a liar may have given this one to another ceremony.
        if (_ceremonies.GetValueOrDefault(plan.Id) is { } namesake && !TryEvict(namesake))
            return new Refusal(RefusalCode.SessionConflict, "another ceremony that binds this enclave has this id: it has to end first");
        var directory = new CeremonyDirectory(peers, parts.Recipients, plan);
        var adopted = LiveDealing.Adopt(opening, call, directory, _journals.Take(), parts, key, version.Hash(), state);
        _undone.Add(adopted);
        _ceremonies[plan.Id] = adopted;
        return null;
    }

    private Refusal? CheckUnsettled(CeremonyPlan plan) =>
        _settlements.GetValueOrDefault(NameOf(plan)) switch
        {
            null => null,
            { IsOver: true } => new Refusal(
                RefusalCode.StateConflict,
                "the holders have withdrawn from the request, since its ceremony was stuck: have another one approved"
            ),
            _ => Halted(),
        };

    // Once a settlement has chosen a version, no other request may start a ceremony for the same subject. This enclave may have erased the
    // ceremony in which it dealt its old share, so the settlement has to bind it instead.
    private Refusal? CheckNoneChosen(CeremonyPlan plan) =>
        _settlements.Any(one => one.Value.Chosen is not null && one.Key.Subject == NameOf(plan).Subject && one.Key != NameOf(plan))
            ? new Refusal(
                RefusalCode.StateConflict,
                "the holders have agreed on the next version of this key: its ceremony has to end first"
            )
            : null;

    private bool TryRecallSettlement(CeremonyJournal journal, SecretBytes last, VaultState state)
    {
        if (!CeremonySnapshot.Read(last).Is(out var read, out _))
            return false;
        using (read.State)
        {
            if (!LiveSettlement.IsIn(read.Snapshot) || !CeremonyPlan.Parse(read.Snapshot.Call.Plan.Span).Is(out var plan, out _))
                return false;
            if (!_settlements.TryGetValue(NameOf(plan), out var settlement))
                _settlements[NameOf(plan)] = settlement = new LiveSettlement(read.Snapshot.Call, state.Self);
            settlement.Recall(journal, read.Snapshot);
            if (gate.Check(settlement.Opening, isApproved: true, state).Is(out var opening, out _))
                _ = HoldSubject(opening);
            return true;
        }
    }

    // The version has its successor: nothing is left to settle.
    private void ForgetSettlements(Func<CeremonySubject, bool> which)
    {
        foreach (var (name, settlement) in _settlements.Where(pair => which(pair.Key.Subject)).ToArray())
        {
            _settlements.Remove(name);
            settlement.Release();
        }
    }
}
