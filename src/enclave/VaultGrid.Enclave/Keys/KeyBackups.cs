namespace VaultGrid.Enclave;

/// <summary>
/// Makes approved backups for the administrators of a key's policy, or their recovery keys. One of a cluster's key, or of its part of a
/// dealt one, is never such that one person opens it alone; and since it counts for ever, nobody gets one unasked.
/// </summary>
internal sealed class KeyBackups(EnclaveClock clock, Standing standing, RequestCheck requests, BackupSealing sealing)
{
    // It comes back beside a request, with the pieces.
    private const int Largest = SigningSubject.Document.Limit - EnclaveLimits.Document;

    /// <summary>Makes one; nothing changes but the audit log.</summary>
    public Outcome<Step<Performed>> Make(RequestDocument document, BackupKeyRequest request, PerformCall call, VaultState state)
    {
        if (!standing.Member(state).Is(out _, out var refusal))
            return refusal;
        if (!Approved(document, request, call.Approvals, state).Is(out var key, out refusal))
            return refusal;
        if (!KeyClusters.Check(request, key).Is(out _, out refusal))
            return refusal;
        if (request.Replaces != key.Policies.CurrentHash)
            return new Refusal(RefusalCode.StateConflict, "the request names another policy than the one in force");
        if (!Recipients(request, call.Document.Span, key.Policies.Current, state).Is(out var recipients, out refusal))
            return refusal;
        var sealedKey = key.Material is ClusterSecret material
            ? Seal(key, material, recipients, state)
            : ShareBackups.Seal(key, recipients, state);
        if (!sealedKey.Is(out var backup, out refusal))
            return refusal;
        var signed = new SignedStatement(backup, state.Certificate!.Der, state.Identity!.Key!.Sign(backup));
        var note = AuditNote.Of(document, call.Approvals) with { Key = key.Hash };
        return new Step<Performed>(state, new Performed.KeyBackedUp(signed), Note: note);
    }

    private Outcome<VaultKey> Approved(
        RequestDocument document,
        BackupKeyRequest request,
        IReadOnlyList<Approval> approvals,
        VaultState state
    )
    {
        if (request.Recovery.IsEmpty)
            return requests.Approved(document, approvals, state.Admins!, state).Then(_ => state.Keys.Find(request.Key));
        if (!state.Keys.Find(request.Key).Is(out var key, out var refusal))
            return refusal;
        var policy = key.Policies.Current;
        return requests
            .Approved(document, sealing.Recovery.OfCluster(approvals, policy, state), state.Admins!, state)
            .Then(_ => sealing.Recovery.Approved(document, approvals, policy, state))
            .Then<VaultKey>(_ => key);
    }

    private Outcome<List<CertificateKey>> Recipients(
        BackupKeyRequest request,
        ReadOnlySpan<byte> document,
        KeyPolicy policy,
        VaultState state
    ) =>
        AdministratorList
            .Read(document)
            .Then(listed =>
                sealing
                    .Administrators([.. listed.Take(policy.Admins.Length)], policy, state)
                    .Then(own => RecoveryKeys.Recipients(request, policy, own, listed[own.Count..]))
            );

    private Outcome<byte[]> Seal(VaultKey key, ClusterSecret material, List<CertificateKey> administrators, VaultState state)
    {
        if (key.Policies.Current.Quorum < 2)
            return new Refusal(
                RefusalCode.ApprovalQuorum,
                $"one administrator alone would open a backup of '{key.Birth.KeyId}': its policy has to ask for two"
            );
        if (!material.Secret.TryTake(out var secret))
            return new Refusal(RefusalCode.KeyUnknown, $"the key '{key.Birth.KeyId}' was destroyed");
        using (secret)
        {
            var quorum = key.Policies.Current.Quorum;
            var (pieces, box) = BackupSealing.Seal(
                secret.Value,
                quorum,
                administrators,
                ClusterKeyBackup.Header(state.Node.Cluster, key.Hash, key.Policies.CurrentHash)
            );
            var backup = new ClusterKeyBackup(state.Node, clock.NowInSeconds, key.Evidence, (byte)quorum, pieces, box).ToBytes();
            return backup.Length <= Largest
                ? backup
                : new Refusal(
                    RefusalCode.InputTooLarge,
                    $"'{key.Birth.KeyId}' has a history too large for a backup of {Largest} bytes; its next change of policy shortens it"
                );
        }
    }
}
