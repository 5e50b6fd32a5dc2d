using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>
/// In the place of an approved request with a fee ceiling (<see cref="SignRequest.FeeCeiling"/>): the same approvals have another
/// transaction signed, which pays the same for a higher fee, or nothing (<see cref="Effects.Replacement"/>). That transaction travels
/// beside it.
/// </summary>
/// <param name="Request">The exact bytes of the request, or of a batch's item.</param>
/// <param name="Approved">The document that the request names; empty where it holds its transaction itself.</param>
/// <param name="Hash">SHA-256 of what takes the approved transaction's place.</param>
public sealed record ReplacementDocument(ReadOnlyMemory<byte> Request, ReadOnlyMemory<byte> Approved, Hash256 Hash)
{
    /// <summary>The largest document that a request with a fee ceiling names, in bytes.</summary>
    public const int ApprovedLimit = 512 * 1024;

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/replacement\0"u8;

    /// <summary>True where bytes are such a document and not a request, which starts with a brace.</summary>
    public static bool Is(ReadOnlySpan<byte> bytes) => bytes.StartsWith(Tag);

    /// <summary>The bytes that stand in the place of the request's.</summary>
    public byte[] ToBytes() => new WireWriter().Fixed(Tag).Bytes(Request.Span).Bytes(Approved.Span).Hash(Hash).ToArray();

    /// <summary>Reads the document.</summary>
    public static Outcome<ReplacementDocument> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        if (!PublicBytes.Equal(reader.Fixed(Tag.Length), Tag))
            reader.Fail("it does not start with its tag");
        var document = new ReplacementDocument(
            reader.Bytes(Json.CanonicalObject.SizeLimit).ToArray(),
            reader.Bytes(ApprovedLimit).ToArray(),
            reader.Hash()
        );
        return reader.End("a replacement in the place of a request", out var refusal) ? document : refusal;
    }

    /// <summary>The approved request, which has to have a fee ceiling, and the document that it names.</summary>
    public Outcome<ApprovedTransaction> Read()
    {
        if (!RequestDocument.ParseApproved(Request.Span).Is(out var document, out var refusal))
            return refusal;
        if (document.Request is not SignRequest { FeeCeiling: not null } request)
            return new Refusal(RefusalCode.RequestAction, "the request lets nothing take its transaction's place: it has no fee ceiling");
        return request.Subject switch
        {
            SigningSubject.EthereumTransaction inline => new ApprovedTransaction(
                document,
                request,
                new SigningSubject.Document(request.Algorithm, Hash256.Sha256(inline.Unsigned.Span)),
                inline.Unsigned
            ),
            SigningSubject.Document named => new ApprovedTransaction(document, request, named, Approved),
            _ => throw new InvalidOperationException("Only transactions have a fee ceiling."),
        };
    }
}

/// <summary>A transaction that was approved together with a fee ceiling.</summary>
/// <param name="Document">The request as it was approved.</param>
/// <param name="Request">What it asks.</param>
/// <param name="Subject">The transaction, by its hash.</param>
/// <param name="Bytes">What is said to be that transaction.</param>
public sealed record ApprovedTransaction(
    RequestDocument Document,
    SignRequest Request,
    SigningSubject.Document Subject,
    ReadOnlyMemory<byte> Bytes
);
