using VaultGrid.Cli.Files;
using VaultGrid.Dealing;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Backups;

/// <summary>The backup of one share, and where it lies.</summary>
internal sealed record KeptShare(string Path, ShareBackupFile File)
{
    public byte Number => File.Backup.Share;

    /// <summary>True where the signature or the evidence doesn't hold. The share may open all the same.</summary>
    public bool IsDamaged { get; private init; }

    public static KeptShare Read(string path) =>
        new(path, ShareBackupFile.Parse(InputFile.Bytes(path, SigningSubject.Document.Limit)).OrEnd(path));

    /// <summary>What can be read of a file; null where that is no share.</summary>
    public static KeptShare? Salvage(string path)
    {
        const int Limit = SigningSubject.Document.Limit;
        var bytes = new FileInfo(path) is { Exists: true, Length: > Limit } ? [] : InputFile.Bytes(path, Limit);
        if (!KeptBackup.Of(path, bytes).Is(out var kept, out _))
            return null;
        if (ShareBackupFile.Parse(bytes).Is(out var whole, out _))
            return new KeptShare(path, whole) { IsDamaged = !kept.IsIntact };

        var reader = new WireReader(bytes);
        var withoutEvidence = new WireWriter();
        SignedStatement.Write(withoutEvidence, SignedStatement.Read(ref reader));
        return ShareBackupFile.Parse(withoutEvidence.Written).Is(out var part, out _)
            ? new KeptShare(path, part) { IsDamaged = true }
            : null;
    }
}
