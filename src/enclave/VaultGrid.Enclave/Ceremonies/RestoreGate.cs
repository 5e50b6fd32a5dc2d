namespace VaultGrid.Enclave;

/// <summary>
/// Decides whether this enclave takes part in the restore of a shared key (Enclave/SPEC.md, "Restores"). The request's approvals are
/// <see cref="CeremonyGate"/>'s to check.
/// </summary>
internal sealed class RestoreGate(SettledHistory settled)
{
    /// <summary>Checks the plan and the backup, and that nothing which this enclave knows of the key is newer.</summary>
    public Outcome<CeremonyOpening> Check(CeremonyPlan plan, byte place, RequestDocument document, OpenCeremonyCall call, VaultState state)
    {
        var request = (RestoreSharedKeyRequest)document.Request;
        if (!SharedRestore.Of(request, call.Document.Span).Is(out var restore, out var refusal))
            return refusal;
        if (!SettledHistory.Linked(restore.Document.Evidence).Is(out var history, out refusal))
            return refusal;
        if (!SharedEvidenceCheck.Public(restore.Version, history.Birth).Is(out var backedUp, out refusal))
            return refusal;
        if (restore.Document.Voucher is { } voucher && VoucherCheck.Verify(voucher, history.Birth).Refusal is { } unvouched)
            return unvouched;

        var (evidence, birth, policies) = history;
        var opening = new CeremonyOpening(plan, place, birth.Kind, null, birth, evidence, policies, backedUp, document)
        {
            Restore = restore,
            Replaced = VersionAfterBackup(restore, state),
        };
        return Restored(opening, state).Then<CeremonyOpening>(_ => opening);
    }

    /// <summary>
    /// The evidence and policies that the restored key will have here; an enclave that knows the key keeps its own evidence. Checked again
    /// when the share is stored, because a restore must not undo a deletion, version or policy that came after the opening.
    /// </summary>
    public Outcome<SharedHistory> Restored(CeremonyOpening opening, VaultState state)
    {
        var (restore, birth) = (opening.Restore!, opening.Birth!);
        if (!state.Keys.Find(restore.Request.Key).Is(out var known, out _))
            return Births.Room(birth.KeyId, state).Then<SharedHistory>(_ => new SharedHistory(opening.Evidence!, birth, opening.Policies));

        if (known.Material is not Share { State: not ShareState.Deleted } part)
            return new Refusal(RefusalCode.KeyUnknown, $"'{birth.KeyId}' was deleted, and no restore undoes that");
        if (part.Version >= restore.Request.ShareVersion)
            return new Refusal(
                RefusalCode.StateConflict,
                $"version {part.Version} of '{birth.KeyId}' is in force here: make a new request"
            );

        // The policy in force here must lead to the restore's, so that a restore can't bypass it.
        return settled.Continue(known, restore.Document.Evidence) is { } history ? history : Superseded(known);
    }

    /// <summary>
    /// Refuses a carried change that was rejected here: a holder of the backup may have been stolen since. A rejection may also have come
    /// too late, so approvers overrule it by naming the witness.
    /// </summary>
    public static Outcome<CeremonyOpening> CheckNotRejected(CeremonyOpening opening, VaultState state) =>
        opening.Restore is { Carried: { } carried } restore
        && carried.Requests.Any(state.Rejected.Contains)
        && !carried.IsWitnessedBy(restore.Request.Witness)
            ? new Refusal(
                RefusalCode.PolicySuperseded,
                $"administrators rejected policy {restore.Policy.Number} of '{restore.Policy.KeyId}', or one that leads to it: "
                    + "only if it took effect all the same, take a newer backup, or write the restore with --witness"
            )
            : opening;

    /// <summary>
    /// Refuses once another version has come into force since the opening. A restore replaces any version with a lower number, so it could
    /// otherwise undo a later resharing.
    /// </summary>
    public static Outcome<Done> CheckNotOvertaken(CeremonyOpening opening, VaultState state) =>
        opening.Restore is { } restore && VersionAfterBackup(restore, state) > opening.Replaced
            ? new Refusal(RefusalCode.StateConflict, "another version has come into force since this restore began: make a new request")
            : default(Done);

    /// <summary>The refusal of a restore under another policy than the one in force here, or a successor.</summary>
    public static Refusal Superseded(VaultKey known) =>
        new(
            RefusalCode.PolicySuperseded,
            $"policy {known.Policies.Current.Number} of '{known.Birth.KeyId}' is in force here, and the restore's doesn't follow it"
        );

    // A version up to the backup's came before the restore, however late this enclave hears of it.
    private static uint VersionAfterBackup(SharedRestore restore, VaultState state) =>
        state.Keys.FindShared(restore.Request.Key).Is(out var found, out _) && found.Share.Version > restore.Version.Number
            ? found.Share.Version
            : 0;
}
