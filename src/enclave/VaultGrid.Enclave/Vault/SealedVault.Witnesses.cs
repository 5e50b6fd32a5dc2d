namespace VaultGrid.Enclave;

/// <content>Steps and starts that wait for witnesses.</content>
internal sealed partial class SealedVault
{
    // The state after a renewal that was refused only because an earlier step waits for witnesses; in memory alone.
    private VaultState? _renewal;

    // Likewise the record of an approved change of membership.
    private MembershipRecord? _nextMembers;

    /// <summary>
    /// The newest certificate that this enclave was given. Witness messages use it even while the step that stores it waits for witnesses:
    /// otherwise nodes whose certificates expired together would wait for each other for ever.
    /// </summary>
    public RoleCertificate? Certificate => (_renewal ?? _step?.Next ?? _state).Certificate;

    /// <summary>The newest authorities that this enclave was given, likewise: the others may speak under a new CA already.</summary>
    public TrustedAuthorities? Authorities => (_renewal ?? _step?.Next ?? _state).Authorities;

    /// <summary>
    /// False for a device that a membership record has replaced. The replacement may witness the record that names it, and the step that
    /// blocks that record, because a lone survivor has no other witness. The approved record would make it a witness anyway.
    /// </summary>
    public bool MayWitness(KeyHolder device) =>
        !Coming.Devices.HasOtherThan(device) || _nextMembers?.DeviceOf(device.Node) == device.Device;

    /// <summary>
    /// Takes what witnesses said of the version that waits for them: enough of them, and the step takes effect or the start is complete.
    /// </summary>
    /// <param name="said">Their statements, verified.</param>
    /// <param name="call">The call that brings them.</param>
    public Outcome<WitnessNeed> TakeWitnesses(IEnumerable<WitnessStatement> said, CallContext call)
    {
        lock (_gate)
        {
            if (_broken)
                return Broken();
            if ((_step ?? _start) is not { } waiting)
                return new WitnessNeed(null, default, default);
            foreach (var each in said)
                waiting.Count(each);
            if (waiting.Ahead > 0)
                return Outrun(waiting, call.Entries);
            if (!waiting.IsWitnessed)
                return Request(waiting);

            if (ReferenceEquals(waiting, _start))
            {
                if (!TryWrite(CompleteStart))
                    return Broken();
                if (_start is { } next)
                    return Request(next);
            }
            else
            {
                TakeEffect(waiting.Next, waiting.Note, call.Entries);
            }

            waiting.After?.Invoke();
            return DestroyRetiredKey() ? new WitnessNeed(null, waiting.Call.Call, waiting.Call.Answer) : Broken();
        }
    }

    /// <summary>The refusal of what can't be done while a step waits.</summary>
    public static Refusal Waits() => new(RefusalCode.WitnessPending, "a step of this node waits until other members have recorded it");

    // Remembers a refused renewal or change of membership, because the waiting step may need it: that step's witnesses may reject the old
    // certificate, or be lost for good.
    private void NoteRefused(VaultState refused)
    {
        if (!Equals(refused.Certificate, _state.Certificate))
            _renewal = refused;
        if (refused.MembershipHash != _state.MembershipHash)
            _nextMembers = refused.Membership;
    }

    private WitnessNeed Request(WaitingVersion waiting) => new(waiting.Request(_state.Identity!.Key!, Certificate), default, default);

    // Where the witness rule applies, the enclave starts held, and stays held until its witnesses confirm that they know no newer version
    // of its store. The enclave can't detect a rollback by itself.
    private void AwaitWitnesses()
    {
        if (!_witnessed || WitnessRule.ForStart(_state) is not { } quorum)
            return;
        _start = new WaitingVersion(_state, [quorum]);
        _state = _state with { IsHeld = true };
    }

    // What the enclave learned while held, such as a revocation, is only in memory. The enclave stores that as a new step, and stays held
    // until the step is witnessed too, so that nothing revoked is accepted in between.
    private void CompleteStart()
    {
        while (_start is { IsWitnessed: true } start)
        {
            var learned = _state with { IsHeld = false, TimeFloor = start.Next.TimeFloor };
            if (_files.IsSame(learned, start.Next))
            {
                (_state, _start) = (start.Next, null);
                return;
            }

            _disk = Save(Marked(learned, note: null));
            _start = new WaitingVersion(_disk, WitnessRule.ForStep(start.Next, _disk));
        }
    }

    // The time floor is stored even while a step waits, because witnesses may be away for days and a restart would lose the floor. The
    // waiting step is written again under the next version, so its witnesses must record it again.
    private void KeepFloor(WaitingVersion waiting)
    {
        if (Clock.Floor - _disk.TimeFloor < FloorStep)
            return;
        TryWrite(() =>
        {
            _disk = Save(waiting.Next);
            waiting.Replace(_disk);
        });
    }

    // A witness has recorded a version that this store lacks: the store was rolled back, or another enclave runs on a copy of it.
    private Outcome<WitnessNeed> Outrun(WaitingVersion waiting, CallEntries call)
    {
        _seen = Math.Max(_seen, waiting.Ahead);
        if (ReferenceEquals(waiting, _start))
        {
            Notices.Say(
                $"the store was rolled back: it has version {waiting.Next.Version}, a witness recorded {waiting.Ahead}; it is held until administrators approve restore-node"
            );
            Trail.Write(
                new AuditNote(AuditActions.RolledBack) { Subject = $"store {waiting.Next.Version}, witnessed {waiting.Ahead}" },
                call
            );
            _start = null;
            return new WitnessNeed(null, default, default);
        }

        if (!_state.IsHeld)
        {
            Notices.Say(
                $"error: a witness recorded version {waiting.Ahead} of this store while it is at {waiting.Next.Version}: another enclave runs with a copy of it"
            );
            _broken = true;
            return Broken();
        }

        // An approved restore-node is written again above the witness's version, because witnesses record only higher versions.
        return TryWrite(() =>
        {
            _disk = Save(waiting.Next, isRestored: true);
            _step = new WaitingVersion(_disk, WitnessRule.ForStep(_state, _disk))
            {
                Note = waiting.Note,
                After = waiting.After,
                Call = waiting.Call,
            };
        })
            ? Request(_step!)
            : Broken();
    }
}
