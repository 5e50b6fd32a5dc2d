using VaultGrid.Cli.Files;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Backups;

/// <summary>One administrator's opened pieces as a file: one entry for each box that they opened in a sitting.</summary>
internal static class PieceFile
{
    private const int SealedLimit = 4096;

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/opened-piece\0"u8;

    public static byte[] Write(IEnumerable<(BackupBox Box, OpenedPiece Piece)> opened)
    {
        var writer = new WireWriter();
        foreach (var (box, piece) in opened)
            writer.Fixed(Tag).Hash(box.Id).U8(piece.Number).Hash(piece.SessionKey).Bytes(piece.Sealed.Span);
        return writer.ToArray();
    }

    /// <summary>A file's pieces by <see cref="BackupBox.Id"/>.</summary>
    public static Dictionary<Hash256, OpenedPiece> Read(string path)
    {
        var reader = new WireReader(InputFile.Bytes(path));
        var pieces = new Dictionary<Hash256, OpenedPiece>();
        do
        {
            reader.Tag(Tag);
            var box = reader.Hash();
            pieces[box] = new OpenedPiece(reader.U8(), reader.Hash(), reader.Bytes(SealedLimit).ToArray());
        } while (reader is { Failed: false, AtEnd: false });

        return reader.End("an opened piece", out var refusal)
            ? pieces
            : throw CommandEndedException.Refused(refusal with { Detail = $"{path}: {refusal.Detail}" });
    }

    /// <summary>The pieces of one box, at least as many as it asks for.</summary>
    public static IReadOnlyList<OpenedPiece> Quorum(IEnumerable<string> paths, BackupBox box) => Quorum(paths, [box])[0].Pieces;

    /// <summary>The boxes for which a quorum of pieces is given; at least one.</summary>
    public static IReadOnlyList<(BackupBox Box, IReadOnlyList<OpenedPiece> Pieces)> Quorum(
        IEnumerable<string> paths,
        IReadOnlyList<BackupBox> boxes
    )
    {
        var files = paths.Select(path => (Path: path, Pieces: Read(path))).ToList();
        foreach (var (path, _) in files.Where(file => !boxes.Any(box => file.Pieces.ContainsKey(box.Id))))
            throw CommandEndedException.Usage($"{path} is a piece of another backup{(boxes[0].Restore is null ? "" : " or request")}");

        IReadOnlyList<OpenedPiece> Of(BackupBox box) =>
            [.. files.Select(file => file.Pieces.GetValueOrDefault(box.Id)).OfType<OpenedPiece>().OrderBy(piece => piece.Number)];
        int Openers(BackupBox box) => Of(box).DistinctBy(piece => piece.Number).Count();
        return boxes.Where(box => Openers(box) >= box.Quorum).Select(box => (box, Of(box))).ToList() is [_, ..] opened
            ? opened
            : throw CommandEndedException.Usage($"the backup opens with {boxes[0].Quorum} pieces; {boxes.Max(Openers)} are given");
    }
}
