using VaultGrid.Crypto.Merkle;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>
/// One item of a batch, in the place of a request. It is signed under the batch's approvals exactly as a request for it alone would be, by
/// a key of any custody. A fee ceiling lets it be replaced (<see cref="ReplacementDocument"/>).
/// </summary>
/// <param name="Request">The exact bytes of the batch's request.</param>
/// <param name="Index">The item's place, from 0.</param>
/// <param name="Item">The item.</param>
/// <param name="Proof">The hashes that lead from it to the request's root, from the leaf upwards.</param>
public sealed record BatchItemDocument(ReadOnlyMemory<byte> Request, int Index, BatchItem Item, IReadOnlyList<Hash256> Proof)
{
    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/batch-item\0"u8;

    /// <summary>True where bytes are such a document and not a request, which starts with a brace.</summary>
    public static bool Is(ReadOnlySpan<byte> bytes) => bytes.StartsWith(Tag);

    /// <summary>The id under which an item is filed.</summary>
    /// <param name="request">The hash of the batch's request.</param>
    /// <param name="index">The item's place, from 0.</param>
    public static RequestId IdOf(Hash256 request, int index) =>
        RequestId.FromRandom(Hash256.Of("batch-item-id", new WireWriter().Hash(request).U32((uint)index).Written).AsSpan()[..16]);

    /// <summary>The bytes that stand in the place of the request's.</summary>
    public byte[] ToBytes()
    {
        var writer = new WireWriter().Fixed(Tag).Bytes(Request.Span).U32((uint)Index);
        BatchItem.Write(writer, Item);
        return writer.List(Proof, (to, hash) => to.Hash(hash)).ToArray();
    }

    /// <summary>Reads the document. Its proof is checked by <see cref="RequestDocument.ParseApproved"/>.</summary>
    public static Outcome<BatchItemDocument> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        if (!PublicBytes.Equal(reader.Fixed(Tag.Length), Tag))
            reader.Fail("it does not start with its tag");
        var request = reader.Bytes(Json.CanonicalObject.SizeLimit).ToArray();
        var index = reader.U32();
        if (index >= BatchDocument.Limit)
            reader.Fail($"a batch has at most {BatchDocument.Limit} items");
        var item = BatchItem.Take(ref reader);
        var proof = reader.List(MerkleProof.Longest, (ref WireReader from) => from.Hash());
        return reader.End("an item of a batch", out var refusal) ? new BatchItemDocument(request, (int)index, item, proof) : refusal;
    }

    /// <summary>The batch's request, narrowed to this item.</summary>
    internal Outcome<SignRequest> Narrow(RequestDocument approved)
    {
        if (approved.Request is not SignRequest { Subject: SigningSubject.Batch batch } request)
            return new Refusal(RefusalCode.RequestAction, "an item came with a request that is for no batch");
        if (!MerkleProof.Includes(Item.Leaf(new WireWriter()), (ulong)Index, (ulong)batch.Count, Proof, batch.Root))
            return new Refusal(RefusalCode.RequestMalformed, $"this is not item {Index} of the batch that request {request.Id} names");
        return Item.SubjectFor(batch.Algorithm)
            .Then<SignRequest>(subject =>
                request with
                {
                    Id = IdOf(approved.Hash, Index),
                    Subject = subject,
                    FeeCeiling = Item.FeeCeiling,
                    Gaps = request.Gaps is { } gaps ? gaps with { Transactions = batch.Count } : null,
                }
            );
    }
}
