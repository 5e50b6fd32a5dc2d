using VaultGrid.Cli.Files;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Hsm;

/// <summary>Files that hold what an enclave has signed.</summary>
internal static class BackupFile
{
    /// <summary>True where a file begins with the backup of a share, whatever follows.</summary>
    public static bool IsShare(string path)
    {
        var reader = new WireReader(InputFile.Bytes(path, SigningSubject.Document.Limit));
        return ShareBackup.Parse(SignedStatement.Read(ref reader).Statement.Span).Refusal is null;
    }

    public static SignedStatement ReadStatement(string path)
    {
        var reader = new WireReader(InputFile.Bytes(path, SigningSubject.Document.Limit));
        var statement = SignedStatement.Read(ref reader);
        return reader.End("a backup", out var refusal)
            ? statement
            : throw CommandEndedException.Refused(refusal with { Detail = $"{path}: {refusal.Detail}" });
    }
}
