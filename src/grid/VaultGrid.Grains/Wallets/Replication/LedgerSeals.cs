using System.Security.Cryptography;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Wallets;

/// <summary>Tells what a wallet wrote into a file from what its holder made up (../README.md).</summary>
internal sealed class LedgerSeals(LedgerReplica draft)
{
    private const int SealLength = 16;

    // Also from pages that were refused, since the first file of an unknown key always is.
    private readonly Dictionary<NodeId, ImmutableArray<Hash256>> _pieces = draft.State.Files.ToDictionary(
        file => file.Node,
        file => file.Pieces
    );

    private ImmutableArray<Hash256> Keys => draft.State.SealKeys;

    /// <summary>A file's record without its seal, which isn't checked. Null where it is none.</summary>
    public static LedgerRecord? Peek(ReadOnlyMemory<byte> stored) =>
        stored.Length < SealLength ? null : LedgerRecord.Parse(stored[..^SealLength]);

    /// <summary>What a node must have before anything is sealed for it.</summary>
    public Hash256 PieceFor(NodeId node)
    {
        if (Keys.IsEmpty)
            draft.State = draft.State with { SealKeys = [SealKeys.Draw()] };
        return SealKeys.PieceOf(Keys[0], node);
    }

    /// <summary>Seals with this key from now on.</summary>
    public void Prefer(Hash256 key)
    {
        if (Keys[0] != key)
            draft.State = draft.State with { SealKeys = [key, .. Keys.Remove(key)] };
    }

    /// <summary>These records as they are to follow the known end of a file.</summary>
    public IEnumerable<FiledRecord> Seal(HolderFile file, IEnumerable<LedgerRecord> records)
    {
        var at = file.Position();
        foreach (var record in records)
        {
            byte[] stored = [.. record.Bytes.Span, .. SealOf(Keys[0], file.Node, at, record)];
            at = at.After(stored);
            yield return new(record, stored, at, Keys[0]);
        }
    }

    /// <summary>Checks what a holder shows behind the known end of its file, up to the first thing that is no record.</summary>
    public List<FiledRecord> Check(HolderFile file, IReadOnlyList<ReadOnlyMemory<byte>> page)
    {
        var records = page.Select(Peek).TakeWhile(record => record is not null).OfType<LedgerRecord>().ToList();
        foreach (var piece in records.Select(record => record.Piece).OfType<Hash256>().TakeLast(Quorum.MaxPieces))
            Collect(file.Node, piece);

        var shown = new List<FiledRecord>();
        var at = file.Position();
        foreach (var (record, stored) in records.Zip(page))
        {
            var seal = stored[^SealLength..];
            var sealer = Keys.Where(key => CryptographicOperations.FixedTimeEquals(SealOf(key, file.Node, at, record), seal.Span))
                .Cast<Hash256?>()
                .FirstOrDefault();
            at = at.After(stored.Span);
            shown.Add(new(record, stored, at, sealer));
        }

        return shown;
    }

    // The position's hash covers all before it, so a holder can't leave records out, reorder them, or show another's.
    private static byte[] SealOf(Hash256 key, NodeId node, LedgerPosition at, LedgerRecord record)
    {
        var message = new WireWriter().U64(node.Cluster.Number).U64(node.Index).Hash(at.Hash).Fixed(record.Bytes.Span);
        return HMACSHA256.HashData(key.AsSpan(), message.Written)[..SealLength];
    }

    private void Collect(NodeId node, Hash256 piece)
    {
        _pieces[node] = _pieces.GetValueOrDefault(node, []).WithPiece(piece);
        var joined = _pieces.SelectMany(other => other.Value, (other, its) => SealKeys.Join(node, piece, other.Key, its));
        if (joined.OfType<Hash256>().Except(Keys).ToList() is [_, ..] found)
            draft.State = draft.State with { SealKeys = Keys.AddRange(found) };
    }
}

/// <param name="Record">What it says.</param>
/// <param name="Stored">Its bytes and its seal.</param>
/// <param name="End">The position behind it.</param>
/// <param name="Key">What has sealed it, where a wallet is known to have written it there.</param>
internal sealed record FiledRecord(LedgerRecord Record, ReadOnlyMemory<byte> Stored, LedgerPosition End, Hash256? Key)
{
    public bool IsSealed => Key is not null;

    public override string ToString() => $"{Record.Kind} {End.Count}";
}
