namespace VaultGrid.Enclave;

/// <summary>Makes backups of shares for the administrators of a key's policy (Enclave/SPEC.md, "Shared keys").</summary>
internal sealed class ShareBackups(Standing standing, BackupSealing sealing)
{
    /// <summary>Makes a backup.</summary>
    public Outcome<SignedStatement> Make(BackupShareCall call, VaultState state)
    {
        if (!standing.Member(state).Is(out _, out var refusal))
            return refusal;
        if (!state.Keys.Find(call.Key).Is(out var key, out refusal))
            return refusal;
        return sealing
            .Administrators(call.Administrators, key.Policies.Current, state)
            .Then(administrators => Seal(key, administrators, state))
            .Then<SignedStatement>(backup => new SignedStatement(backup, state.Certificate!.Der, state.Identity!.Key!.Sign(backup)));
    }

    /// <summary>Encrypts this enclave's share for a quorum of these keys: the bytes of a <see cref="ShareBackup"/>.</summary>
    public static Outcome<byte[]> Seal(VaultKey key, List<CertificateKey> administrators, VaultState state)
    {
        if (key.Material is not Share part)
            return new Refusal(RefusalCode.KeyUnknown, $"'{key.Birth.KeyId}' is no shared key");
        if (!key.LeaseShare(out var lease).Is(out _, out var refusal))
            return refusal;
        using (lease)
        {
            var quorum = key.Policies.Current.Quorum;
            using var share = lease.Value.Share.ToSecret();
            var (header, policy) = (ShareBackup.Header(part.Certified.Version, state.Node, part.Index), key.Policies.CurrentHash);
            var (pieces, sealedShare) = BackupSealing.Seal(share, quorum, administrators, header, ShareBackup.BoxHeader(header, policy));
            byte[] box = [.. sealedShare, .. policy.AsSpan()];
            return new ShareBackup(state.Node, part.Index, part.Certified, (byte)quorum, pieces, box).ToBytes();
        }
    }
}
