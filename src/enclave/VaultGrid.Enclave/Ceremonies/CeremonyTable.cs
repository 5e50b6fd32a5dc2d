namespace VaultGrid.Enclave;

/// <summary>
/// The ceremonies that this enclave takes part in. Only one dealing per <see cref="CeremonySubject"/> is active, so that two competing
/// versions can't both get the enclave's vote. A ceremony that doesn't bind the enclave is set aside for a new one, and can be reopened,
/// since other members may have voted in it. Dealings survive a restart through their journals. Any thread may call.
/// </summary>
internal sealed partial class CeremonyTable(
    SealedVault vault,
    EnclaveClock clock,
    KnownPeers peers,
    Standing standing,
    CeremonyGate gate,
    CeremonyParts parts
) : IDisposable
{
    /// <summary>How many ceremonies that are over are kept, for repetitions.</summary>
    public const int MostKept = 256;

    /// <summary>How long a ceremony that may be given up waits for its coordinator.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromDays(1);

    private readonly Lock _gate = new();
    private readonly Dictionary<Hash256, LiveCeremony> _ceremonies = [];

    // The dealings among them that may not be done: hundreds are kept for repetitions, and no step should look at those.
    private readonly List<LiveDealing> _undone = [];
    private readonly JournalFolder _journals = vault.Journals();

    // A settlement stays until its version has a successor, so it must not take the slot that the successor needs.
    private bool IsFull => _journals.Taken - _settlements.Values.Sum(settlement => settlement.Slots) >= JournalFolder.Capacity;

    /// <summary>The refusal of a ceremony that isn't here.</summary>
    public static Refusal Unknown(Hash256 ceremony) =>
        new(RefusalCode.SessionUnknown, $"this enclave has no ceremony {ceremony}: it was not opened here, or is over");

    /// <summary>Opens this enclave's part, or repeats what it said.</summary>
    public Outcome<CeremonyAnswer> Open(OpenCeremonyCall call, CallContext context)
    {
        var state = context.State;
        if (!standing.Member(state).Is(out _, out var refusal))
            return refusal;
        if (!CeremonyPlan.Parse(call.Plan.Span).Is(out var plan, out refusal))
            return refusal;
        LiveCeremony? live;
        lock (_gate)
        {
            Wake(state);
            if (_ceremonies.TryGetValue(plan.Id, out live))
            {
                if (live.Plan.Hash() != plan.Hash())
                    return new Refusal(RefusalCode.SessionConflict, "another ceremony has this id");
                if (live is LiveDealing { IsSetAside: true } dealing && TakeTurn(plan, dealing.Subject) is { } taken)
                    return taken;
                live.TrySetAside(false);
            }
            else if (!(plan.IsOfPending ? BeginPending(call, plan, vault.State) : Begin(call, context)).Is(out live, out refusal))
            {
                return refusal;
            }
        }

        return live.Status(state, context);
    }

    /// <summary>The approvals that this enclave checked for a ceremony; none if it needed none.</summary>
    public IReadOnlyList<Approval> ApprovalsOf(Hash256 ceremony)
    {
        lock (_gate)
            return (_ceremonies.GetValueOrDefault(ceremony) as LiveDealing)?.Approvals ?? [];
    }

    /// <summary>Takes one step of a ceremony.</summary>
    public Outcome<CeremonyAnswer> Step(StepCeremonyCall call, CallContext context)
    {
        var state = context.State;
        if (!Find(call.Ceremony, state).Is(out var live, out var refusal))
            return refusal;
        if (LetterCover.Take(call.Messages, live, () => PoliciesOf(live.Key, state), context) is { } unstored)
            return unstored;

        long turn;
        lock (_gate)
        {
            turn = live.Turn;
            if (live is LiveDealing dealing && Rivals(dealing) is { Length: > 0 } rivals)
            {
                // Once this enclave acknowledges a dealing, it must leave the competing ceremonies, because other members may vote on that
                // acknowledgement. The table's lock is held throughout, so that no competing ceremony is reopened in between.
                var answer = live.Step(call, turn, state, context);
                if (answer.Refusal is null && dealing.HasAcknowledged)
                    Array.ForEach(rivals, Leave);
                return answer;
            }
        }

        // Without a competing ceremony the step runs outside the table's lock, so other keys needn't wait. A competitor that opens
        // meanwhile either waits for this step, or changes Turn so that the step is refused.
        var stepped = live.Step(call, turn, state, context);

        // A restore overtakes ceremonies that bind this enclave. Their sealed shares go with the old one, since they may fit a stolen one.
        if (live is { Plan.Kind: CeremonyKind.Restore, IsDone: true })
            EndOver();
        return stepped;
    }

    /// <summary>Where a ceremony is.</summary>
    public Outcome<CeremonyAnswer> Status(CeremonyStatusCall call, CallContext context)
    {
        var state = context.State;
        return Find(call.Ceremony, state).Is(out var live, out var refusal) ? live.Status(state, context) : refusal;
    }

    /// <summary>Gives a ceremony up, where that is safe.</summary>
    public Outcome<Done> Close(CloseCeremonyCall call, VaultState state)
    {
        lock (_gate)
        {
            Wake(state);
            if (!_ceremonies.TryGetValue(call.Ceremony, out var live) || live is LeftCeremony)
                return default(Done);
            if (live is LiveDealing { IsDone: false } ? live.TrySetAside() : TryDrop(live))
            {
                // IsUnusedImport must be read after the ceremony is set aside: until then a concurrent step could still deal.
                if (live is LiveDealing { IsUnusedImport: true })
                    TryDrop(live);
                return default(Done);
            }

            return new Refusal(
                RefusalCode.StateConflict,
                "this enclave has voted, or dealt its share: the version may be in force elsewhere, and its certificate decides"
            );
        }
    }

    /// <summary>
    /// The ceremony in which this enclave has sealed its share of exactly this version, with the key's birth record; null where there is
    /// none.
    /// </summary>
    public (LiveDealing Ceremony, BirthRecord Birth)? VotedFor(KeyVersion version, VaultState state)
    {
        var hash = version.Hash();
        foreach (var dealing in Dealings(state))
        {
            if (dealing.VotedFor(hash, state) is { } birth)
                return (dealing, birth);
        }

        return null;
    }

    /// <summary>What opened the ceremony that this enclave is bound by.</summary>
    public Outcome<OpenCeremonyCall> Binding(BindingCeremonyCall call, VaultState state)
    {
        if (!standing.Member(state).Is(out _, out var refusal))
            return refusal;
        var binding = Dealings(state)
            .Where(live => live.Plan.Key == call.Key && live.Subject.Name == call.Name)
            .Select(live => live.Binding)
            .FirstOrDefault(opening => opening is not null);
        return binding is not null ? binding : new Refusal(RefusalCode.SessionUnknown, "no ceremony of this key binds this enclave");
    }

    /// <summary>The refresh or resharing of a key that this enclave is bound by; null where there is none.</summary>
    public LiveDealing? BoundBy(Hash256 key, VaultState state) =>
        Array.Find(Dealings(state), live => live.Plan.Key == key && live.Binding is not null);

    /// <summary>True where this enclave has voted, or dealt its share, in a ceremony of the request.</summary>
    public bool IsBoundBy(Hash256 request, VaultState state) =>
        Dealings(state).Any(live => live.Plan.Request == request && live.Binding is not null);

    /// <summary>
    /// Erases the unfinished ceremonies and the settlements of keys that were deleted, or got their next version by another way. This
    /// includes ceremonies that bind the enclave, since they can no longer produce a version.
    /// </summary>
    public void EndOver()
    {
        lock (_gate)
        {
            if (vault.State is { Phase: EnclavePhase.Member } state)
                Wake(state);
            var coming = vault.Coming;
            DropAll(live => live.IsOver(coming), evenIfBound: true);
            ForgetSettlements(subject => subject.IsOver(coming));
        }
    }

    /// <summary>
    /// Goes on with what a restart interrupted; gives up what nobody has asked about for long and may be given up; of what is over, as much
    /// as is too many.
    /// </summary>
    public void Sweep()
    {
        lock (_gate)
        {
            // A step may have waited for witnesses since whoever took it was here.
            if (vault.State.Phase == EnclavePhase.Retired)
                Destroy();
            EndOver();
            _undone.ForEach(live => live.SweepExport());
            foreach (var live in _ceremonies.Values.Where(live => live.Heard < clock.Now - Patience).ToArray())
            {
                if (live is not LiveDealing { IsDone: false })
                    TryDrop(live);
                else
                    live.TrySetAside();
            }

            foreach (
                var live in _ceremonies
                    .Values.Where(live => live.IsDone)
                    .OrderBy(live => live.Heard)
                    .Take(Math.Max(0, _ceremonies.Count - MostKept))
                    .ToArray()
            )
                TryDrop(live);
        }
    }

    /// <summary>Destroys everything, on disk too: the node has retired.</summary>
    public void Destroy()
    {
        lock (_gate)
        {
            DropAll(_ => true, evenIfBound: true);
            ForgetSettlements(_ => true);
            if (_awake)
                return;
            _awake = true;
            foreach (var (journal, last) in _journals.Open())
            {
                last.Dispose();
                journal.Release();
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_gate)
        {
            foreach (var live in _ceremonies.Values)
                live.Dispose();
            foreach (var settlement in _settlements.Values)
                settlement.Dispose();
            _ceremonies.Clear();
            _undone.Clear();
            _settlements.Clear();
            _journals.Dispose();
        }
    }

    // Asked outside the gate: a step that is under way may take long.
    private LiveDealing[] Dealings(VaultState state)
    {
        lock (_gate)
        {
            Wake(state);
            return [.. _ceremonies.Values.OfType<LiveDealing>()];
        }
    }

    // The newest that this enclave has verified: a new holder knows them only from the ceremony that brings the key.
    private PolicyChain? PoliciesOf(Hash256 key, VaultState state)
    {
        var own = state.Keys.Find(key).Is(out var held, out _) ? held.Policies : null;
        lock (_gate)
            return _undone
                .Where(live => live.Plan.Key == key && !live.Plan.IsBirth)
                .Select(live => live.Policies)
                .Prepend(own)
                .MaxBy(policies => policies?.Current.Number);
    }

    private List<LiveDealing> Competing(CeremonySubject subject)
    {
        _undone.RemoveAll(live => live.IsDone);
        return _undone.FindAll(live => live.Subject == subject);
    }

    private Outcome<LiveCeremony> Find(Hash256 ceremony, VaultState state)
    {
        if (!standing.Member(state).Is(out _, out var refusal))
            return refusal;
        lock (_gate)
        {
            Wake(state);
            return _ceremonies.TryGetValue(ceremony, out var live) ? live : Unknown(ceremony);
        }
    }

    private void DropAll(Func<LiveCeremony, bool> which, bool evenIfBound = false)
    {
        foreach (var live in _ceremonies.Values.Where(which).ToArray())
            TryDrop(live, evenIfBound);
    }

    private LiveDealing[] Rivals(LiveDealing of) => [.. Competing(of.Subject).Where(other => other != of)];

    private void Leave(LiveDealing rival)
    {
        if (!rival.TrySetAside())
            return;
        var left = rival.Leave(_journals);
        TryDrop(rival);
        _ceremonies[rival.Plan.Id] = left;
    }

    private bool TryDrop(LiveCeremony live, bool evenIfBound = false)
    {
        if (!live.TryClose(evenIfBound))
            return false;
        _ceremonies.Remove(live.Plan.Id);
        _undone.RemoveAll(other => other == live);

        // The repair of a share of a version that is about to be put in force ends with its ceremony.
        if (live is LiveDealing)
            DropAll(repair => repair.Plan.IsOfPending && repair.Plan.Version == live.Plan.Hash());
        return true;
    }

    private Outcome<LiveCeremony> Begin(OpenCeremonyCall call, CallContext context)
    {
        var state = context.State;
        if (!gate.Check(call, isApproved: false, state).Is(out var opening, out var refusal))
            return refusal;
        if (opening.Restore is { } restore && !OpenedShares.Admit(restore, context).Is(out _, out refusal))
            return refusal;
        if (HoldSubject(opening) is { } over)
            return over;
        var directory = new CeremonyDirectory(peers, parts.Recipients, opening.Plan);
        directory.Take(call.Directory, state);
        if (!directory.CheckReceivers(state).Is(out _, out refusal))
            return refusal;
        if (opening.Plan.Kind == CeremonyKind.Repair)
        {
            if (
                !LiveRepair
                    .Open(opening.Plan, opening.Place, new RepairInForce(opening.Key!), directory, parts, state)
                    .Is(out var repair, out refusal)
            )
                return refusal;
            return _ceremonies[opening.Plan.Id] = repair;
        }

        if ((CheckUnsettled(opening.Plan) ?? TakeTurn(opening.Plan, opening.Subject)) is { } taken)
            return taken;
        MakeRoom();
        if (IsFull)
            return new Refusal(RefusalCode.EnclaveBusy, $"{JournalFolder.Capacity} ceremonies are under way");
        var journal = _journals.Take();
        LiveDealing? began = null;
        try
        {
            if (!LiveDealing.Open(opening, call, directory, journal, parts, state).Is(out began, out refusal))
                return refusal;
            _undone.Add(began);
            return _ceremonies[opening.Plan.Id] = began;
        }
        finally
        {
            if (began is null)
                journal.Release();
        }
    }

    // From now on only a later version or a deletion can end the subject. Refuses one that has ended already.
    private Refusal? HoldSubject(CeremonyOpening opening)
    {
        if (opening is { Plan.Kind: CeremonyKind.Reshare, Key: null, Current: { } replaced })
            vault.Expect(opening.Plan.Key, replaced.Version);
        const string Over = "what ends this ceremony is stored, and takes effect once other members have recorded it";
        return opening.Subject.IsOver(vault.Coming) ? new Refusal(RefusalCode.WitnessPending, Over) : null;
    }

    // A share of the version that a ceremony here is about to put in force.
    private Outcome<LiveCeremony> BeginPending(OpenCeremonyCall call, CeremonyPlan plan, VaultState state)
    {
        if (_ceremonies.Values.OfType<LiveDealing>().FirstOrDefault(live => live.Plan.Hash() == plan.Version) is not { } dealing)
            return Unknown(plan.Version);
        if (!CeremonyGate.Places(plan, state).Is(out var place, out var refusal))
            return refusal;
        if (!dealing.Pending(isStarved: place == 0).Is(out var subject, out refusal))
            return refusal;
        if (!RepairSubject.Fits(plan, subject.Key, subject.Holders).Is(out _, out refusal))
            return refusal;
        var directory = new CeremonyDirectory(peers, parts.Recipients, plan);
        directory.Take(call.Directory, state);
        if (!LiveRepair.Open(plan, place, subject, directory, parts, state).Is(out var repair, out refusal))
            return refusal;
        repair.Key = dealing.Key;
        return _ceremonies[plan.Id] = repair;
    }

    // Only one ceremony per subject may be active. The active ceremony is set aside for the new one, unless it binds this enclave. No
    // approval overrides that, because the binding ceremony's version may already be in force at other holders.
    private Refusal? TakeTurn(CeremonyPlan plan, CeremonySubject subject)
    {
        if (subject.Restored is null && CheckNoneChosen(plan) is { } chosen)
            return chosen;

        // A restore in which this enclave has sealed a share blocks every refresh and resharing of the key: the restore's certificate may
        // already exist, and would undo their version.
        if (subject.Restored is null && SealedRestore(subject.Key) is { } restore)
            return new Refusal(
                RefusalCode.StateConflict,
                $"this enclave has sealed a share in the restore {restore.Plan.Request} of this key: execute that again, or a new restore"
            );

        foreach (var live in Competing(subject).Where(live => !live.IsSetAside))
        {
            if (!live.TrySetAside())
                return new Refusal(
                    RefusalCode.StateConflict,
                    $"this enclave has voted, or dealt its share, in the ceremony {live.Plan.Id} of this key: it has to end first, and anybody may carry it on"
                );
        }

        return null;
    }

    private LiveDealing? SealedRestore(Hash256 key) =>
        _undone.Find(live =>
            live.Subject is { Restored: not null } of && of.Key == key && !of.IsOver(vault.Coming) && live.Binding is not null
        );

    // What was set aside keeps its slot until another needs it, and then what was left.
    private void MakeRoom()
    {
        if (!IsFull)
            return;
        LiveCeremony[] idle =
        [
            .. _ceremonies
                .Values.Where(live => live is LiveDealing { IsSetAside: true, IsDone: false } or LeftCeremony)
                .OrderBy(live => live is LeftCeremony)
                .ThenBy(live => live.Heard),
        ];
        foreach (var oldest in idle.TakeWhile(_ => IsFull))
            TryEvict(oldest);
    }

    // The dealer of an import keeps its ceremony until the request expires, because it would deal again in a reopened one.
    private bool TryEvict(LiveCeremony live) => live.KeptUntil < clock.Now && TryDrop(live, evenIfBound: live is LeftCeremony);
}
