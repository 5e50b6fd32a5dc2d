using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols;

namespace VaultGrid.Dealing;

/// <summary>A shared key from f + 1 shares of one version. Every version gives the same key, so any complete one will do.</summary>
internal static class SharedRecovery
{
    public static Outcome<Done> CheckComplete(BackupSet set)
    {
        var versions = Versions(set);
        if (versions.Exists(version => version.Shares.Count >= version.Needed))
            return default(Done);
        var found = versions.Select(version =>
            $"version {version.Key.Version} needs {version.Needed} different shares, and the files have {version.Shares.Count} ({string.Join(", ", version.Shares)})"
        );
        return new Refusal(
            RefusalCode.InputMalformed,
            $"too few backups: {string.Join("; ", found)}{(versions.Count > 1 ? "; shares of different versions don't fit together" : "")}"
        );
    }

    public static Outcome<WholeKey> Recover(BackupSet set, BackupBoxes boxes)
    {
        foreach (var version in Versions(set).Where(version => version.Shares.Count >= version.Needed))
        {
            if (Interpolate(version, boxes) is { } secret)
                return Whole(set.Kinds[0], version.Key, secret);
        }

        return boxes.Failure("too few of the backups open: f + 1 different shares of one version are needed");
    }

    private static SecretScalar? Interpolate(Version version, BackupBoxes boxes)
    {
        var shares = new Dictionary<PartyIndex, SecretScalar>();
        try
        {
            // KeyShare.Of compares each share with the commitment, so that a wrong one is named and doesn't spoil the others.
            foreach (
                var opened in boxes.Open(version.Backups.Where(backup => !shares.ContainsKey(IndexOf(backup))), (backup, content) =>
                    KeyShare.Of(IndexOf(backup), version.Key, content.Clone())
                )
            )
            {
                using (opened)
                    shares[opened.Index] = version.Key.Group.DecodeSecret(opened.ToSecret()).Value;
                if (shares.Count == version.Needed)
                    return Lagrange.InterpolateSecret(version.Key.Group, shares);
            }

            return null;
        }
        finally
        {
            foreach (var share in shares.Values)
                share.Dispose();
        }
    }

    private static WholeKey Whole(KeyKind kind, SharedKey shared, SecretScalar secret)
    {
        using (secret)
        {
            if (!secret.TimesGenerator().Equals(shared.PublicKey))
                throw new InvalidOperationException("Shares that fit their commitment gave another key than its constant term.");
            return shared.Group == PrimeGroup.Secp256k1
                ? new RootKey(RootKey.Extend(secret, shared.ChainCode.AsSpan()), hasHardened: false)
                : new ScalarKey(kind, shared, secret.Clone());
        }
    }

    private static PartyIndex IndexOf(KeptBackup backup) => new(backup.Share!.Share);

    // The newest first. A version of another key than the creation record names is none of this key's, whatever its file says.
    private static List<Version> Versions(BackupSet set) =>
        [
            .. from backup in set.Backups
            where backup.Share is { Share: > 0 }
            group backup by backup.Share!.Certified.Version.Hash() into ofVersion
            let parsed = SharedKey.Parse(set.Kinds[0].Group(), ofVersion.First().Share!.Certified.Version.Shared.Span)
            where parsed.Refusal is null && (set.Birth is null || set.Birth.Fingerprint == parsed.Value.Fingerprint)
            orderby parsed.Value.Version descending
            select new Version(parsed.Value, [.. ofVersion]),
        ];

    private sealed record Version(SharedKey Key, List<KeptBackup> Backups)
    {
        public int Needed => Key.Parameters.Faulty + 1;

        public List<byte> Shares => [.. Backups.Select(backup => backup.Share!.Share).Distinct().Order()];
    }
}
