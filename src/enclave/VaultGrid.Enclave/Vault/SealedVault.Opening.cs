namespace VaultGrid.Enclave;

/// <content>The start: opens the store, compares it with its guard and audit log, and finishes what a crash interrupted.</content>
internal sealed partial class SealedVault
{
    /// <summary>
    /// Opens the store in a directory, or begins one. A store that can't be verified is refused: <c>store.*</c>, <c>enclave.busy</c>.
    /// </summary>
    /// <param name="directory">The directory, taken; it belongs to the vault from now on.</param>
    /// <param name="adapter">Seals the store.</param>
    /// <param name="fresh">The state of a new enclave, with the sections that the modules register.</param>
    /// <param name="guard">Remembers versions, or null.</param>
    /// <param name="time">The host's time.</param>
    /// <param name="probe">Tests only: called at each step of a save.</param>
    /// <param name="witnesses">Whether steps and starts wait for witnesses where no guard is given.</param>
    /// <param name="audit">How much room the audit log takes; null for all that it needs.</param>
    public static Outcome<SealedVault> Open(
        StoreDirectory directory,
        IVaultAdapter adapter,
        VaultState fresh,
        IVersionGuard? guard,
        TimeProvider time,
        Action<SaveStep>? probe = null,
        bool witnesses = false,
        AuditSpace? audit = null
    )
    {
        var (guarded, exists) = (0UL, false);
        if (guard is not null && !guard.Read(out exists).Is(out guarded, out var refusal))
            return refusal;

        if (!File.Exists(directory.StorePath))
        {
            if (exists)
                return new Refusal(RefusalCode.StoreTruncated, $"the store is gone: the version guard has seen version {guarded}");
            if (!StoreSealing.Create(adapter).Is(out var created, out refusal))
                return refusal;
            var begun = new SealedVault(
                directory,
                new StoreFiles(directory.StorePath, created, probe),
                adapter,
                guard,
                0,
                fresh with
                {
                    IsGuarded = guard is not null,
                },
                time,
                probe,
                witnesses
            );

            // Without a D key there is no log that could be wrong.
            begun._trail = AuditTrail.Open(directory.AuditPath, null, AuditMark.None, begun.Clock, audit ?? AuditSpace.Unlimited).Value;
            return begun;
        }

        if (!StoreFiles.Open(directory.StorePath, adapter, fresh, probe).Is(out var opened, out refusal))
            return refusal;
        var (files, state) = opened;
        if (state.IsGuarded && guard is null)
        {
            files.Dispose();
            return new Refusal(RefusalCode.StoreVersion, "the store stands under a version guard: give --version-guard");
        }

        var vault = new SealedVault(directory, files, adapter, guard, guarded, state, time, probe, witnesses);
        if ((vault.OpenTrail(audit) ?? vault.DropRemains()) is { } broken)
            return vault.Closed(broken);
        if (vault.Compare() is { } older)
            return vault.Closed(older);
        vault.EndRetirement();
        vault.AwaitWitnesses();
        return vault;
    }

    // Enclave/SPEC.md, "Rollback": the store is written first, then the guard, then the answer leaves; so version = guard, or guard + 1
    // after a crash between.
    private Refusal? Compare()
    {
        if (_guard is null)
            return null;
        if (!_state.IsGuarded)
        {
            // A new guard is raised to the store's version before the store is marked as guarded. In the other order, a crash in between
            // would leave a mismatch that looks like a rollback.
            Raise(_state.Version);
            TryKeep(_state with { IsGuarded = true });
            return null;
        }

        if (_state.Version == _guarded)
            return null;
        if (_state.Version == _guarded + 1)
        {
            Raise(_state.Version);
            return null;
        }

        if (PhaseTable.Allows(_state.StoredPhase, EnclavePhase.Held))
        {
            _state = _state with { IsHeld = true };
            return null;
        }

        return _state.StoredPhase == EnclavePhase.Retired
            ? null
            : new Refusal(
                RefusalCode.StoreVersion,
                $"the store has version {_state.Version}, its guard {_guarded}, and it is too old to be restored: begin anew, with a new guard"
            );
    }

    private void EndRetirement()
    {
        try
        {
            _ = DestroyRetiredKey();
        }
        catch (IOException failed)
        {
            Notices.Failed("the device key of this retired node is not destroyed yet: start it again where its token is there", failed);
        }
    }

    // An unreadable last step is dropped as a torn write only if the audit log doesn't record it. A step is logged after it is on disk, so
    // a logged step was damaged later, and dropping it would roll the store back.
    private Refusal? DropRemains()
    {
        if (!_files.HasRemains)
            return null;
        if (Trail.Steps > _state.Audit.Steps)
            return new Refusal(
                RefusalCode.StoreTampered,
                "the store was changed: a step that the audit log tells of can't be read any more; bring steps.sealed back, or have the node replaced"
            );
        _files.DropRemains();
        return null;
    }

    private Refusal? OpenTrail(AuditSpace? audit) =>
        AuditTrail
            .Open(_directory.AuditPath, _state.Identity, _state.Audit, Clock, audit ?? AuditSpace.Unlimited)
            .Is(out _trail, out var refusal)
            ? null
            : refusal;

    private Refusal Closed(Refusal refusal)
    {
        Dispose();
        return refusal;
    }
}
