using VaultGrid.Protocols;

namespace VaultGrid.Enclave;

/// <summary>
/// Puts versions of shared keys in force, and stores the shares that ceremonies produce. The new version is on disk before the old share is
/// destroyed, so that a crash can't lose both. The old share's sessions and nonces end with it, so that versions never mix.
/// </summary>
internal sealed class ShareKeeper(EnclaveClock clock, RestoreGate restores, Action<Hash256> endSessions)
{
    /// <summary>A version came into force, with this enclave's share of it.</summary>
    /// <param name="opening">The ceremony that made it.</param>
    /// <param name="birth">The key's birth record.</param>
    /// <param name="certified">The version and its votes, verified.</param>
    /// <param name="share">The share; stays the caller's.</param>
    /// <param name="openedAt">When the ceremony was opened here: as of then its request was approved.</param>
    /// <param name="call">The call that opened it.</param>
    /// <param name="context">The call that ends it.</param>
    public Outcome<KeyEvidence> Take(
        CeremonyOpening opening,
        BirthRecord birth,
        CertifiedVersion certified,
        KeyShare share,
        DateTimeOffset openedAt,
        OpenCeremonyCall call,
        CallContext context
    ) =>
        context.Change<KeyEvidence>(state =>
        {
            var name = $"{birth.KeyId} version {certified.Version.Number}";
            var resharing = opening is { Plan.Kind: CeremonyKind.Reshare or CeremonyKind.Restore, IsAcrossSites: true }
                ? RecordMaker.At(openedAt, call.Request, call.Approvals, default, state)
                : null;
            Share Part(Share? before) =>
                Share.Of(certified, share.Key, birth.Kind, state.Self, share.Clone(), clock.NowInSeconds, before).WithResharing(resharing);
            if (opening.Restore is not null)
            {
                if (!restores.Restored(opening, state).Is(out var history, out var unfit))
                    return unfit;
                var old = state.Keys.Find(opening.Plan.Key).Is(out var held, out _) ? held.Material as Share : null;
                return Step(
                    new VaultKey(history.Evidence, birth, history.Policies, Part(null).WithTotalsAnew()),
                    state.WithFreezes(opening.Restore.Request.Freezes),
                    old,
                    $"{name} restored"
                );
            }

            if (!opening.Plan.IsBirth && state.Keys.Find(opening.Plan.Key).Is(out var known, out _))
            {
                // The plan's policy is checked again: this enclave may have learned the key since the opening, with other policies.
                var replaced = PlannedPolicy.CheckReached(opening.Plan, known, known.Policies).Then(_ => Follows(known, certified));
                return replaced.Is(out var before, out var conflict) ? Step(known.With(Part(before)), state, before, name) : conflict;
            }

            if (!Births.Room(birth.KeyId, state).Is(out _, out var taken))
                return taken;
            if (opening.Evidence is { } brought)
                return Step(new VaultKey(brought, birth, opening.Policies, Part(null)), state, null, name);

            var record = RecordMaker.At(openedAt, call.Request, call.Approvals, birth.ToUtf8(), state);
            return Step(new VaultKey(new KeyEvidence(record, call.Document, []), birth, opening.Policies, Part(null)), state, null, name);
        });

    /// <summary>
    /// A version came into force that this enclave took no share of: its older share is destroyed, and its own is to be repaired, or it is
    /// no holder any more. A history that its holders vouch for is taken in the same step.
    /// </summary>
    public Outcome<Done> Learn(
        VaultKey key,
        CertifiedVersion certified,
        SharedKey version,
        SharedHistory? vouched,
        ApprovedRecord? resharing,
        CallContext context
    ) =>
        context.Change<Done>(state =>
        {
            if (!state.Keys.Find(key.Hash).Is(out var known, out var refusal))
                return refusal;
            if (
                known.Material is not Share { State: not ShareState.Deleted } before
                || before.VersionHash != ((Share)key.Material).VersionHash
                || (vouched is not null && known.Policies.CurrentHash != key.Policies.CurrentHash)
            )
                return new Refusal(RefusalCode.StateConflict, $"another version of '{known.Birth.KeyId}' came into force meanwhile");
            var part = Share.Of(certified, version, key.Birth.Kind, state.Self, null, clock.NowInSeconds, before).WithResharing(resharing);
            var next = vouched is null ? known : known.With(vouched.Evidence, vouched.Policies);
            var step = Step(next.With(part), state, before, $"{key.Birth.KeyId} version {certified.Version.Number} learned");
            return new Step<Done>(step.Next, default, step.After, step.Note);
        });

    /// <summary>The key's policies went on while this enclave was away.</summary>
    /// <param name="key">The hash of the key's birth record.</param>
    /// <param name="changes">The changes that its evidence keeps.</param>
    /// <param name="voucher">Stands for the changes that are missing from them, or null.</param>
    /// <param name="check">Verifies them, from the policy in force here on.</param>
    /// <param name="context">The call that brought them.</param>
    public static Outcome<Done> LearnPolicies(
        Hash256 key,
        IReadOnlyList<ApprovedRecord> changes,
        PolicyVoucher? voucher,
        PolicyChangeCheck check,
        CallContext context
    ) =>
        context.Change<Done>(state =>
        {
            var found = state.Keys.Find(key);
            if (!found.Then(known => check.Learn(known, changes, voucher, state)).Is(out var next, out var refusal))
                return refusal;
            if (ReferenceEquals(next, found.Value))
                return new Step<Done>(state, default);
            var note = new AuditNote(AuditActions.Learn)
            {
                Key = key,
                Subject = $"{next.Birth.KeyId} policy {next.Policies.Current.Number}",
            };
            return new Step<Done>(state.WithChanged(found.Value, next), default, Note: note);
        });

    /// <summary>A key that this enclave is a holder of, but missed the birth or sharing of.</summary>
    public Outcome<Done> Add(
        KeyEvidence evidence,
        BirthRecord birth,
        PolicyChain policies,
        CertifiedVersion certified,
        SharedKey version,
        ApprovedRecord? resharing,
        CallContext context
    ) =>
        context.Change<Done>(state =>
        {
            if (!Births.Room(birth.KeyId, state).Is(out _, out var refusal))
                return refusal;
            var part = Share.Of(certified, version, birth.Kind, state.Self, null, clock.NowInSeconds).WithResharing(resharing);
            var step = Step(
                new VaultKey(evidence, birth, policies, part),
                state,
                null,
                $"{birth.KeyId} version {certified.Version.Number} learned"
            );
            return new Step<Done>(step.Next, default, step.After, step.Note);
        });

    /// <summary>The share of the version in force was repaired.</summary>
    public static Outcome<Done> Repaired(Hash256 key, KeyShare share, CallContext context) =>
        context.Change<Done>(state =>
        {
            if (!state.Keys.Find(key).Is(out var known, out var refusal))
                return refusal;
            if (known.Material is not Share { State: ShareState.Missing } part || !part.Key.Equals(share.Key))
                return new Refusal(RefusalCode.StateConflict, "another version came into force while the share was repaired");
            var next = known.With(part.WithShare(share.Clone(), null));
            return new Step<Done>(
                state with
                {
                    Keys = state.Keys.With(next),
                },
                default,
                Note: new AuditNote(RepairAction) { Key = key, Subject = $"{known.Birth.KeyId} version {part.Version}" }
            );
        });

    /// <summary>What the audit log calls a version that came into force.</summary>
    public const string VersionAction = "share.version";

    /// <summary>What the audit log calls a share that was repaired.</summary>
    public const string RepairAction = "share.repair";

    private static Outcome<Share> Follows(VaultKey known, CertifiedVersion certified) =>
        known.Material is Share { State: not ShareState.Deleted } old && old.VersionHash == certified.Version.Previous
            ? old
            : new Refusal(RefusalCode.StateConflict, $"the version does not follow the one of '{known.Birth.KeyId}' that is in force here");

    private Step<KeyEvidence> Step(VaultKey key, VaultState state, Share? old, string name)
    {
        // An import's wrap key must be destroyed in this step: the request stays in the key's evidence, and the wrap key opens the
        // request's box, which holds the whole private key.
        var spent = key.Birth.Imported is null ? null : state.WrapKeyFor(key.Birth.KeyId);
        return new(
            state with
            {
                Keys = state.Keys.With(key),
                WrapKeys = spent is null ? state.WrapKeys : state.WrapKeys.Remove(spent),
            },
            key.Evidence,
            () =>
            {
                spent?.Scalar.Close();

                // Of a new key there are no sessions to be looked for among thousands.
                if (old is null)
                    return;
                old.Destroy();
                endSessions(key.Hash);
            },
            new AuditNote(VersionAction) { Key = key.Hash, Subject = name }
        );
    }
}
