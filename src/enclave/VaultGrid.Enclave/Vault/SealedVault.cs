namespace VaultGrid.Enclave;

/// <summary>
/// The enclave's state and its sealed store. Readers take <see cref="State"/>; changes are serialised, and each is on disk (and the guard
/// raised) before it is seen by anyone. The exception is a held enclave, whose changes stay in memory.
/// </summary>
internal sealed partial class SealedVault : IDisposable
{
    private static readonly TimeSpan FloorStep = TimeSpan.FromMinutes(10);

    private readonly Lock _gate = new();
    private readonly StoreDirectory _directory;
    private readonly StoreFiles _files;
    private readonly IVaultAdapter _adapter;
    private readonly IVersionGuard? _guard;
    private readonly Action<SaveStep>? _probe;
    private readonly bool _witnessed;
    private ulong _guarded;
    private ulong _seen;
    private ulong _noted;
    private AuditTrail? _trail;
    private VaultState _disk;
    private WaitingVersion? _step;
    private WaitingVersion? _start;
    private volatile VaultState _state;
    private volatile bool _broken;

    private SealedVault(
        StoreDirectory directory,
        StoreFiles files,
        IVaultAdapter adapter,
        IVersionGuard? guard,
        ulong guarded,
        VaultState state,
        TimeProvider time,
        Action<SaveStep>? probe,
        bool witnesses
    )
    {
        (_directory, _files, _adapter, _guard, _guarded, _state, _probe) = (directory, files, adapter, guard, guarded, state, probe);
        (_disk, _witnessed) = (state, witnesses && guard is null);
        Clock = new EnclaveClock(time, state.TimeFloor);
    }

    /// <summary>The state now: a snapshot.</summary>
    public VaultState State => _state;

    /// <summary>The state as it will be once the step that waits for witnesses has taken effect; the state now where none waits.</summary>
    public VaultState Coming => _step?.Next ?? _state;

    /// <summary>Where evidence of forks goes.</summary>
    public string ForksPath => Path.Combine(Folder, "forks");

    /// <summary>The store's directory.</summary>
    public string Folder => Path.GetDirectoryName(_directory.StorePath)!;

    /// <summary>The clock over the state's floor.</summary>
    public EnclaveClock Clock { get; }

    /// <summary>The audit log. It belongs to the vault.</summary>
    public AuditTrail Trail => _trail ?? throw new InvalidOperationException("The audit log opens with the store.");

    /// <summary>
    /// True after a write failed. The enclave then refuses calls until a restart reads the store again, because memory and disk may differ.
    /// </summary>
    public bool IsBroken => _broken || _trail is { IsBroken: true };

    /// <summary>The journals of ceremonies, beside the store and sealed under it.</summary>
    public JournalFolder Journals() => new(_directory.CeremoniesPath, _files.JournalKey);

    /// <summary>Takes a step: decides on the state, writes what comes next, then shows it. A refusal writes nothing.</summary>
    /// <param name="decide">The next state (the same object where nothing changes) and the answer.</param>
    /// <param name="call">The call that takes it: its answer waits for the audit log, and for witnesses. Null where none does.</param>
    public Outcome<T> Change<T>(Func<VaultState, Outcome<Step<T>>> decide, CallContext? call)
        where T : notnull
    {
        lock (_gate)
        {
            if (_broken)
                return Broken();
            if (!decide(_state).Is(out var step, out var refusal))
                return refusal;
            if (step.Next.Keys.AddedTo(_state.Keys) is { } added && CheckClaims(added) is { } claimed)
            {
                added.Close();
                return claimed;
            }

            step.Note?.Check();
            if (ReferenceEquals(step.Next, _state))
            {
                if (step.Note is { } said)
                    Trail.Write(said, call?.Entries);
            }
            else
            {
                var waiting = _step;

                // No step is taken while another waits for witnesses. A held enclave also learns nothing while its restore-node waits: that
                // step takes effect as it was written, and would discard what was learned since.
                if (waiting is not null && (step.Next.IsHeld ? !_files.IsSame(step.Next, _state) : IsStep(step.Next)))
                {
                    NoteRefused(step.Next);
                    return Dropped(step.Next, Waits());
                }

                if (!TryKeep(step.Next, step.Note, step.After, call?.Entries))
                    return Dropped(step.Next, Broken());

                // A step that waits for witnesses takes effect only once they have recorded it. Its cleanup must wait too, because the
                // state in force still uses the secrets that the cleanup destroys.
                if (!ReferenceEquals(_step, waiting))
                {
                    if (call is not null)
                        call.LeftWaiting = _step;
                    return step.Answer;
                }
            }

            step.After?.Invoke();
            return DestroyRetiredKey() ? step.Answer : Broken();
        }
    }

    /// <summary>Writes the time floor down where it has risen by 10 minutes or more; before an answer leaves.</summary>
    public void KeepFloor()
    {
        if (Clock.Floor - _state.TimeFloor < FloorStep || _state.Phase is EnclavePhase.Unprovisioned or EnclavePhase.Retired)
            return;
        lock (_gate)
        {
            if (_broken)
                return;
            if (_step is { } waiting)
                KeepFloor(waiting);
            else if (Clock.Floor - _state.TimeFloor >= FloorStep)
                TryKeep(_state with { TimeFloor = Clock.Floor });
        }
    }

    /// <summary>
    /// Seals into the store which entry of the audit log is the last: a log that ends before it is noticed at the next start
    /// (Enclave/SPEC.md, "Audit log").
    /// </summary>
    public void KeepMark()
    {
        lock (_gate)
        {
            if (!_broken && _disk.Identity is { Key: not null } && Trail.Kept.Number > _disk.Audit.Number)
                TryKeep(_state with { });
        }
    }

    /// <summary>
    /// Lets the audit log delete files that the merged log covers, but never past the store's audit mark: a start checks the log against
    /// that mark.
    /// </summary>
    public void ForgetAudit(ulong merged)
    {
        lock (_gate)
            Trail.Forget(Math.Min(merged, _disk.Audit.Number));
    }

    /// <summary>Notes that the enclave stops, with the end of its audit log sealed.</summary>
    public void Stop()
    {
        if (IsBroken)
            return;
        Trail.Wait(Trail.Write(new AuditNote(AuditActions.Stop)));
        KeepMark();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_gate)
        {
            _broken = true;
            _trail?.Dispose();
            _state.Keys.Destroy();
            _step?.Next.Keys.Destroy();
            foreach (var wrap in _state.WrapKeys)
                wrap.Scalar.Close();
            foreach (var section in _state.Versioned.All.Concat(_step?.Next.Versioned.All ?? []))
                section.Close();
            _state.Identity?.Key?.Dispose();
            _state.Identity?.Handle?.Dispose();
            _files.Dispose();
            _directory.Dispose();
        }
    }

    /// <summary>Always the same text.</summary>
    public override string ToString() => "SealedVault(redacted)";

    private static Refusal Broken() =>
        new(RefusalCode.EnclaveFault, "the store could not be written; the enclave answers nothing until it is started again");

    // Wipes the seeds and shares that only the refused state holds, because no other owner would wipe them.
    private Refusal Dropped(VaultState next, Refusal why)
    {
        next.Keys.DestroyExcept(_state.Keys);
        return why;
    }

    private bool TryKeep(VaultState next, AuditNote? note = null, Action? after = null, CallEntries? call = null)
    {
        var before = _state;
        if (!PhaseTable.Allows(before.Phase, next.Phase))
            throw new InvalidOperationException($"An enclave can't go from {before.Phase} to {next.Phase}.");
        return TryWrite(() =>
        {
            if (IsStep(next))
                Take(next, note, after, call);
            else if (!next.IsHeld || _files.IsSame(next, before))
                KeepBeside(next, note, call);
            else
                Remember(next, note, call);
        });
    }

    private bool TryWrite(Action write)
    {
        try
        {
            write();
            return true;
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException or LockedMemoryException)
        {
            Notices.Failed("the store could not be written", failed);
            _broken = true;
            return false;
        }
        catch
        {
            // After an unexpected exception the disk's content is unknown too, so the state in memory must never overwrite it.
            _broken = true;
            throw;
        }
    }

    // A change of the versioned part, such as a new key, is a step and raises the version. Alarm counters, witness records and the audit
    // mark lie outside that part. A held enclave takes no step, because its store may have been rolled back.
    private bool IsStep(VaultState next) =>
        !next.IsHeld
        && (
            _state.Version == 0
            || next.Keys.Count != _state.Keys.Count
            || !_files.IsSame(next, _state)
            || (_guard is not null && _state.Version != _guarded)
        );

    private void Take(VaultState next, AuditNote? note, Action? after, CallEntries? call)
    {
        var before = _state;
        if (before.Identity is { Key: not null } && next.Identity is { Key: null } && note is not null)
        {
            // The audit entry of the step that destroys the D key is written first, because the entry can't be signed afterwards.
            if (!Trail.Wait(Trail.Write(note, call)))
                throw new IOException("the audit log could not be written");
            note = null;
        }

        _disk = Save(Marked(next, note), isRestored: before.IsHeld);
        var quorums = _witnessed ? WitnessRule.ForStep(before, next) : [];
        if (quorums.IsEmpty)
            TakeEffect(_disk, note, call);
        else
            _step = new WaitingVersion(_disk, quorums) { Note = note, After = after };
    }

    private void TakeEffect(VaultState next, AuditNote? note, CallEntries? call)
    {
        var before = _state;
        (_state, _step, _start, _renewal, _nextMembers) = (next, null, null, null, null);
        if (before.Identity is null && next.Identity is { } made)
            Trail.Begin(made);
        if (note is not null)
            _noted = Trail.Write(note, call, next.Audit.Steps);
        if (before.Identity is { Key: not null } && next.Identity is { Key: null })
            Trail.End();
    }

    private void KeepBeside(VaultState next, AuditNote? note, CallEntries? call)
    {
        var marked = Marked(next, note);
        var disk = UnversionedPart.Copy(marked, _disk);
        _files.KeepBeside(disk);
        (_disk, _state) = (disk, marked);
        if (_step is { } step)
            step.Next = UnversionedPart.Copy(marked, step.Next);
        if (_start is { } start)
            start.Next = UnversionedPart.Copy(marked, start.Next);
        if (note is not null)
            Noted(note, call);
    }

    // A held enclave keeps what it learns in memory only. Steps on disk would raise a rolled-back store to the guard's version, and so hide
    // the rollback.
    private void Remember(VaultState next, AuditNote? note, CallEntries? call)
    {
        var held = next with { TimeFloor = Clock.Floor };
        _state = held with { VersionedPart = VersionedPart.Hash(held) };
        if (note is not null)
            Trail.Write(note, call);
    }

    private void Noted(AuditNote note, CallEntries? call)
    {
        var number = Trail.Write(note, call, CountsSteps ? _disk.Audit.Steps : 0);
        if (CountsSteps)
            _noted = number;
    }

    // The order matters: store the retirement, destroy the D key, and only then erase the key's handle. After a crash, or while the token
    // is unreachable, the next start still has the handle and can destroy the key.
    private bool DestroyRetiredKey()
    {
        if (_state is not { StoredPhase: EnclavePhase.Retired, Identity: { Handle: { } handle } identity })
            return true;
        _adapter.DestroyDeviceKey(identity.Algorithm, handle);
        return TryWrite(() =>
        {
            var next = _state with { Identity = identity.WithoutHandle() };
            _files.Rewrite(next);
            (_disk, _state) = (next, next);
            handle.Dispose();
        });
    }

    // While a step waits for its witnesses the store keeps what that step has to say; what happens beside it is in the log alone.
    private bool CountsSteps => _step is null && !_state.IsHeld;

    // The store carries the last change's audit note, so that a crash can't lose it. The previous note must be in the log on disk before
    // this change's note replaces it.
    private VaultState Marked(VaultState next, AuditNote? note)
    {
        if (!Trail.Wait(_noted))
            throw new IOException("the audit log could not be written");
        if (next.Identity is null)
            return next;
        var (number, hash) = Trail.Kept;
        var counts = _step is null && !next.IsHeld;
        var steps = note is null || !counts ? _disk.Audit.Steps : Math.Max(_disk.Audit.Steps, Trail.Steps) + 1;
        var pending = counts ? note : _disk.Audit.Pending;
        return next with
        {
            Audit = next.Audit with { Number = number, Hash = number == 0 ? default : hash, Steps = steps, Pending = pending },
        };
    }

    private VaultState Save(VaultState next, bool isRestored = false)
    {
        // The new version must exceed the version on disk, not just the one in force: witnesses may have recorded the one on disk, and two
        // states under one number look like a rollback.
        var version = Math.Max(Math.Max(_disk.Version, _guarded), _seen) + 1;

        // A restored store must skip all lost versions, including any that only an unreachable witness has recorded. Otherwise two restores
        // from one old disk would get the same number. The clock gives that bound: no enclave takes 2^21 steps a second.
        if (isRestored && _witnessed)
            version = Math.Max(version, (ulong)Clock.Now.ToUnixTimeSeconds() << 21);
        var versioned = next with { Version = version, TimeFloor = Clock.Floor };
        var part = _files.Keep(_disk, versioned);
        Raise(versioned.Version);
        _probe?.Invoke(SaveStep.Guarded);
        return versioned with { VersionedPart = part };
    }

    private void Raise(ulong version)
    {
        if (_guard is null || version == _guarded)
            return;
        _guard.Raise(version);
        _guarded = version;
    }
}
