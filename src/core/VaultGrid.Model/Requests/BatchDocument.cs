using System.Collections.Immutable;
using VaultGrid.Crypto.Merkle;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>
/// The items of a batch. They travel beside its request, which names their Merkle root (<see cref="SigningSubject.Batch"/>).
/// </summary>
public sealed class BatchDocument
{
    /// <summary>The most items.</summary>
    public const int Limit = 1000;

    private readonly Hash256[] _subtrees;

    /// <summary>A batch of 1 to <see cref="Limit"/> items.</summary>
    public BatchDocument(IEnumerable<BatchItem> items)
    {
        Items = [.. items];
        if (Items.Length is 0 or > Limit)
            throw new ArgumentException($"A batch has 1 to {Limit} items.", nameof(items));
        _subtrees = new Hash256[(2 * Items.Length) - 1];
        Root = Build(new MerkleRange(0, (ulong)Items.Length), new WireWriter());
    }

    /// <summary>The items, in order.</summary>
    public ImmutableArray<BatchItem> Items { get; }

    /// <summary>The root of their Merkle tree (RFC 6962).</summary>
    public Hash256 Root { get; }

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/batch\0"u8;

    /// <summary>The subject of a request to sign them all.</summary>
    public SigningSubject.Batch SubjectFor(SigningAlgorithm algorithm) => new(algorithm, Root, Items.Length);

    /// <summary>The bytes that are filed beside the request.</summary>
    public byte[] ToBytes() => new WireWriter().Fixed(Tag).List(Items, BatchItem.Write).ToArray();

    /// <summary>One item with its proof, to be signed under the approvals of the batch's request.</summary>
    /// <param name="request">The request's exact bytes.</param>
    /// <param name="index">The item, from 0.</param>
    public BatchItemDocument ItemAt(ReadOnlyMemory<byte> request, int index) =>
        new(
            request,
            index,
            Items[index],
            [.. MerkleProof.Inclusion((ulong)index, (ulong)Items.Length).Select(range => _subtrees[PlaceOf(range)])]
        );

    /// <summary>Reads the document.</summary>
    public static Outcome<BatchDocument> Parse(ReadOnlySpan<byte> bytes) =>
        ItemsOf(bytes).Then<BatchDocument>(items => new BatchDocument(items));

    /// <summary>Reads only the items and hashes nothing: for a document that was compared with its request before.</summary>
    public static Outcome<ImmutableArray<BatchItem>> ItemsOf(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length > SigningSubject.Document.Limit)
            return new Refusal(RefusalCode.InputTooLarge, $"a batch has at most {SigningSubject.Document.Limit} bytes");
        var reader = new WireReader(bytes);
        if (!PublicBytes.Equal(reader.Fixed(Tag.Length), Tag))
            reader.Fail("it does not start with its tag");
        var items = reader.List(Limit, BatchItem.Take);
        if (items.Count == 0)
            reader.Fail("it has no items");
        return reader.End("the list of a batch's items", out var refusal, RefusalCode.RequestMalformed)
            ? items.ToImmutableArray()
            : refusal;
    }

    /// <summary>Reads the document, and refuses another than a request names.</summary>
    public static Outcome<BatchDocument> NamedBy(SigningSubject.Batch named, ReadOnlySpan<byte> bytes)
    {
        ArgumentNullException.ThrowIfNull(named);
        if (!Parse(bytes).Is(out var batch, out var refusal))
            return refusal;
        if (batch.SubjectFor(named.Algorithm) != named)
            return new Refusal(RefusalCode.RequestMalformed, $"the items are not the {named.Count} with the root {named.Root}");
        foreach (var item in batch.Items)
        {
            if (item.SubjectFor(named.Algorithm).Refusal is { } unfit)
                return unfit;
        }

        return batch;
    }

    // Leaves have the even places, and each inner node stands between its halves.
    private static ulong PlaceOf(MerkleRange range) => range.Count == 1 ? 2 * range.Start : (2 * range.Split().Right.Start) - 1;

    private Hash256 Build(MerkleRange range, WireWriter scratch)
    {
        if (range.Count == 1)
            return _subtrees[PlaceOf(range)] = Items[(int)range.Start].Leaf(scratch);
        var (left, right) = range.Split();
        return _subtrees[PlaceOf(range)] = MerkleHash.Node(Build(left, scratch), Build(right, scratch));
    }
}
