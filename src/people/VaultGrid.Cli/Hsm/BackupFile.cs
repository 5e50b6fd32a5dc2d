using VaultGrid.Cli.Files;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Hsm;

/// <summary>A backup of one share as a file, and an administrator's opened piece of any backup.</summary>
internal static class BackupFile
{
    private const int SealedLimit = 4096;

    private static ReadOnlySpan<byte> PieceTag => "VaultGrid/v1/opened-piece\0"u8;

    public static (SignedStatement Statement, ShareBackup Backup) Read(string path)
    {
        var statement = ReadStatement(path);
        return (statement, ShareBackup.Parse(statement.Statement.Span).OrEnd(path));
    }

    public static SignedStatement ReadStatement(string path)
    {
        var reader = new WireReader(InputFile.Bytes(path, SigningSubject.Document.Limit));
        var statement = SignedStatement.Read(ref reader);
        return reader.End("a backup", out var refusal)
            ? statement
            : throw CommandEndedException.Refused(refusal with { Detail = $"{path}: {refusal.Detail}" });
    }

    public static byte[] Piece(Hash256 backup, OpenedPiece piece) =>
        new WireWriter().Fixed(PieceTag).Hash(backup).U8(piece.Number).Hash(piece.SessionKey).Bytes(piece.Sealed.Span).ToArray();

    /// <summary>Opened pieces, as many as a backup asks for.</summary>
    public static IReadOnlyList<OpenedPiece> ReadPieces(string[] paths, Hash256 backup, int quorum)
    {
        var pieces = paths.Select(path => ReadPiece(path, backup)).OrderBy(piece => piece.Number).ToList();
        return pieces.DistinctBy(piece => piece.Number).Count() >= quorum
            ? pieces
            : throw CommandEndedException.Usage($"the backup opens with {quorum} pieces; {pieces.Count} are given");
    }

    public static OpenedPiece ReadPiece(string path, Hash256 backup)
    {
        var reader = new WireReader(InputFile.Bytes(path));
        reader.Tag(PieceTag);
        var (of, piece) = (reader.Hash(), new OpenedPiece(reader.U8(), reader.Hash(), reader.Bytes(SealedLimit).ToArray()));
        if (!reader.End("an opened piece", out var refusal))
            throw CommandEndedException.Refused(refusal with { Detail = $"{path}: {refusal.Detail}" });
        return of == backup ? piece : throw CommandEndedException.Usage($"{path} is a piece of another backup");
    }
}
