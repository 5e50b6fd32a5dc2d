using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// The backup of one share as people keep it: with the key's creation record and policies, so that any f + 1 such files of one version are
/// enough to bring the key back (docs/reference/formats.md).
/// </summary>
/// <param name="Signed">The backup as its enclave signed it.</param>
/// <param name="Backup">What that says.</param>
/// <param name="Evidence">The key's evidence up to the policy that the share is bound to; null in a file of release 0.3.</param>
public sealed record ShareBackupFile(SignedStatement Signed, ShareBackup Backup, KeyEvidence? Evidence)
{
    private static ReadOnlySpan<byte> EvidenceTag => "VaultGrid/v1/backup-evidence\0"u8;

    /// <summary>The file's bytes.</summary>
    public byte[] ToBytes()
    {
        var writer = new WireWriter();
        SignedStatement.Write(writer, Signed);
        if (Evidence is not null)
            KeyEvidence.Write(writer.Fixed(EvidenceTag), Evidence);
        return writer.ToArray();
    }

    /// <summary>Reads a file. Evidence is taken only where it leads to the key and the policy that the share is bound to.</summary>
    public static Outcome<ShareBackupFile> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var signed = SignedStatement.Read(ref reader);
        KeyEvidence? evidence = null;
        if (reader is { Failed: false, AtEnd: false })
        {
            reader.Tag(EvidenceTag);
            evidence = KeyEvidence.Read(ref reader);
        }

        if (
            !reader.End("a backup of a share", out var refusal) || !ShareBackup.Parse(signed.Statement.Span).Is(out var backup, out refusal)
        )
            return refusal;
        if (backup.Certified.Version.Holders.ElementAtOrDefault(backup.Share - 1)?.Node != backup.Node)
            return new Refusal(RefusalCode.InputMalformed, $"node {backup.Node} doesn't hold share {backup.Share} of that version");
        return
            evidence is null || (backup.Policy is { } policy && evidence.Fits(backup.Certified.Version.Key, policy, new CertificateCache()))
            ? new ShareBackupFile(signed, backup, evidence)
            : new Refusal(RefusalCode.InputMalformed, "the creation record and policies in the backup are damaged, or another key's");
    }
}
