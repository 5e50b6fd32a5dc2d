using VaultGrid.Model.Wire;

namespace VaultGrid.Dealing;

/// <summary>
/// One administrator's pieces of a key's backups, on their way to the person who recovers it, and sealed to that person's key
/// (docs/reference/formats.md, "Backups").
/// </summary>
/// <param name="Recipient">SHA-256 of that key's SubjectPublicKeyInfo.</param>
/// <param name="Pieces">One for each backup.</param>
public sealed record HandedPieces(Hash256 Recipient, IReadOnlyList<HandedPiece> Pieces)
{
    /// <summary>The most pieces in one file.</summary>
    public const int MaxPieces = 4096;

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/recovery-pieces\0"u8;

    /// <summary>The file's bytes.</summary>
    public byte[] ToBytes() =>
        new WireWriter()
            .Fixed(Tag)
            .Hash(Recipient)
            .List(Pieces, (to, piece) => to.Hash(piece.Backup).U8(piece.Number).Bytes(piece.Sealed.Span))
            .ToArray();

    /// <summary>Reads a file.</summary>
    public static Outcome<HandedPieces> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var handed = new HandedPieces(
            reader.Hash(),
            reader.List(MaxPieces, (ref WireReader from) => new HandedPiece(from.Hash(), from.U8(), from.Memory(EnclaveLimits.Statement)))
        );
        return reader.End("a file of 'key recover piece'", out var refusal) ? handed : refusal;
    }
}

/// <summary>One piece of <see cref="HandedPieces"/>.</summary>
/// <param name="Backup">The backup's hash.</param>
/// <param name="Number">The piece's place in the backup, from 1.</param>
/// <param name="Sealed">The piece, sealed as the backup has it, but to the recipient and with <see cref="Header"/>.</param>
public sealed record HandedPiece(Hash256 Backup, byte Number, ReadOnlyMemory<byte> Sealed)
{
    /// <summary>What a piece is bound to on its way.</summary>
    public static byte[] Header(Hash256 backup, byte number) => Tagged.Statement("recovery-piece", [.. backup.AsSpan(), number]);
}
