namespace VaultGrid.Enclave;

/// <summary>
/// Makes approved backups of clusters' keys and of parts of dealt ones, for the administrators of the key's policy: never so that one of
/// them opens it alone. Unlike a share a whole key counts for ever, so nobody gets one unasked.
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
        if (!requests.Approved(document, call.Approvals, state.Admins!, state).Is(out _, out refusal))
            return refusal;
        if (!state.Keys.Find(request.Key).Is(out var key, out refusal))
            return refusal;
        if (key.Material is not ClusterSecret material)
            return new Refusal(
                RefusalCode.InputUnsupported,
                $"no node has '{key.Birth.KeyId}': its shares are backed up, one for each holder"
            );
        if (!KeyClusters.Check(request, key).Is(out _, out refusal))
            return refusal;
        var policy = key.Policies.Current;
        if (request.Replaces != key.Policies.CurrentHash)
            return new Refusal(RefusalCode.StateConflict, "the request names another policy than the one in force");
        if (policy.Quorum < 2)
            return new Refusal(
                RefusalCode.ApprovalQuorum,
                $"one administrator alone would open a backup of '{key.Birth.KeyId}': its policy has to ask for two"
            );
        if (!AdministratorList.Read(call.Document.Span).Is(out var certificates, out refusal))
            return refusal;
        if (!sealing.Administrators(certificates, policy, state).Is(out var administrators, out refusal))
            return refusal;
        if (!Seal(key, material, administrators, state).Is(out var backup, out refusal))
            return refusal;
        var signed = new SignedStatement(backup, state.Certificate!.Der, state.Identity!.Key!.Sign(backup));
        return new Step<Performed>(state, new Performed.KeyBackedUp(signed), Note: AuditNote.Of(document, call.Approvals));
    }

    private Outcome<byte[]> Seal(VaultKey key, ClusterSecret material, List<CertificateKey> administrators, VaultState state)
    {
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
