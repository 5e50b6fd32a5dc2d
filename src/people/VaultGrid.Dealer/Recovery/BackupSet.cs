using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols;

namespace VaultGrid.Dealing;

/// <summary>The backups of one key, of any versions and policies, and what they say about it before any is opened.</summary>
public sealed class BackupSet
{
    private BackupSet(List<KeptBackup> backups)
    {
        Backups = backups;
        Birth = backups
            .Select(backup => BirthRecord.Parse((backup.Evidence?.Birth.Document ?? default).Span).Is(out var birth, out _) ? birth : null)
            .FirstOrDefault(birth => birth is not null);
        Policy = backups.Select(backup => backup.Policy).OfType<KeyPolicy>().MaxBy(policy => policy.Number);
        Kinds = Birth is not null ? [Birth.Kind] : [.. backups.SelectMany(KindsOf).Distinct()];
    }

    /// <summary>Each backup once, the intact ones first.</summary>
    public IReadOnlyList<KeptBackup> Backups { get; }

    /// <summary>The key's hash.</summary>
    public Hash256 Key => Backups[0].Key;

    /// <summary>The creation record; null where no file has it.</summary>
    public BirthRecord? Birth { get; }

    /// <summary>The newest policy that a file has; null where none has one.</summary>
    public KeyPolicy? Policy { get; }

    /// <summary>
    /// The key's kind. Without a creation record, those that fit its group and public key: <c>ecdsa</c> and <c>frost-secp256k1</c> look
    /// alike, and are the same once whole.
    /// </summary>
    public IReadOnlyList<KeyKind> Kinds { get; }

    /// <summary>Sorts backups by their keys.</summary>
    /// <remarks>Damage may have hit a key's hash, so damaged files alone stand for a key only where no file is intact.</remarks>
    public static IReadOnlyList<BackupSet> Of(IEnumerable<KeptBackup> backups)
    {
        var sets = backups
            .OrderByDescending(backup => (backup.IsIntact, backup.Evidence is not null))
            .DistinctBy(backup => backup.Hash)
            .GroupBy(backup => backup.Key, (_, ofKey) => new BackupSet([.. ofKey]))
            .Where(set => set.Kinds.Count > 0)
            .ToList();
        return sets.FindAll(set => set.Backups[0].IsIntact) is [_, ..] intact ? intact : sets;
    }

    private static IEnumerable<KeyKind> KindsOf(KeptBackup backup) =>
        from kind in Enum.GetValues<KeyKind>().OrderByDescending(kind => kind == KeyKind.Ecdsa)
        let version = backup.Share?.Certified.Version
        where version is not null && kind.IsShared() && SharedKey.Parse(kind.Group(), version.Shared.Span).Refusal is null

        // On secp256k1 only a taproot key is written without the sign of its y.
        where kind.Group() != PrimeGroup.Secp256k1 || (kind == KeyKind.Taproot) == (version!.PublicKey.Length == XOnlyPublicKey.Length)
        select kind;
}
