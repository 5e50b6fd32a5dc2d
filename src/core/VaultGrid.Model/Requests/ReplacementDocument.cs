using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>
/// In the place of an approved request with a fee ceiling (<see cref="SignRequest.FeeCeiling"/>): the same approvals have another
/// transaction signed, which pays the same for a higher fee, or nothing (<see cref="Effects.Replacement"/>). That transaction travels
/// beside it. With <see cref="FillsGap"/> it uses up a lower nonce instead (<see cref="Effects.GapFilling"/>).
/// </summary>
/// <param name="Request">The exact bytes of the request, or of a batch's item, or of a client's call.</param>
/// <param name="Approved">The document that the request names; empty where it holds its transaction itself.</param>
/// <param name="Hash">SHA-256 of what takes the approved transaction's place.</param>
public sealed record ReplacementDocument(ReadOnlyMemory<byte> Request, ReadOnlyMemory<byte> Approved, Hash256 Hash)
{
    /// <summary>The largest document that a request with a fee ceiling names, in bytes.</summary>
    public const int ApprovedLimit = 512 * 1024;

    /// <summary>True where the other transaction fills one of the request's <see cref="SignRequest.Gaps"/>.</summary>
    public bool FillsGap { get; init; }

    private static ReadOnlySpan<byte> ReplacementTag => "VaultGrid/v1/replacement\0"u8;

    private static ReadOnlySpan<byte> FillerTag => "VaultGrid/v1/gap-filler\0"u8;

    /// <summary>True where bytes are such a document and not a request, which starts with a brace.</summary>
    public static bool Is(ReadOnlySpan<byte> bytes) => bytes.StartsWith(ReplacementTag) || bytes.StartsWith(FillerTag);

    /// <summary>The bytes that stand in the place of the request's.</summary>
    public byte[] ToBytes() =>
        new WireWriter().Fixed(FillsGap ? FillerTag : ReplacementTag).Bytes(Request.Span).Bytes(Approved.Span).Hash(Hash).ToArray();

    /// <summary>Reads the document.</summary>
    public static Outcome<ReplacementDocument> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var fillsGap = bytes.StartsWith(FillerTag);
        var tag = fillsGap ? FillerTag : ReplacementTag;
        if (!PublicBytes.Equal(reader.Fixed(tag.Length), tag))
            reader.Fail("it does not start with its tag");
        var document = new ReplacementDocument(
            reader.Bytes(Json.CanonicalObject.SizeLimit).ToArray(),
            reader.Bytes(ApprovedLimit).ToArray(),
            reader.Hash()
        )
        {
            FillsGap = fillsGap,
        };
        return reader.End("a replacement in the place of a request", out var refusal) ? document : refusal;
    }

    /// <summary>The approved request, which has to have a fee ceiling or gaps, and the document that it names.</summary>
    public Outcome<ApprovedTransaction> Read()
    {
        var isCalled = CallDocument.Is(Request.Span);
        var asked = isCalled ? RequestDocument.ParseAsked(Request.Span) : RequestDocument.ParseApproved(Request.Span);
        if (!asked.Is(out var document, out var refusal))
            return refusal;
        if (FillsGap)
            return document.Request is SignRequest { Gaps: { } gaps }
                ? TransactionOf(document.ProlongedUntil(gaps.Until))
                : new Refusal(RefusalCode.RequestAction, "the request lets no gap be filled: it names none");
        if (document.Request is not SignRequest { FeeCeiling: not null })
            return new Refusal(RefusalCode.RequestAction, "the request lets nothing take its transaction's place: it has no fee ceiling");
        if (!isCalled)
            return TransactionOf(document);
        var parameters = SubjectParameters.Parse(CallDocument.Parse(Request.Span).Value.Parameters.Span).Value;
        return TransactionOf(document.ProlongedUntil(parameters.Replacements!.Until));
    }

    private Outcome<ApprovedTransaction> TransactionOf(RequestDocument document)
    {
        var request = (SignRequest)document.Request;
        return request.Subject switch
        {
            IInlineTransaction inline => Of(new(request.Algorithm, Hash256.Sha256(inline.Unsigned.Span)), inline.Unsigned),
            SigningSubject.Document named => Of(named, Approved),
            _ => new Refusal(RefusalCode.RequestAction, "a batch's gaps are filled under one of its items, and not under its request"),
        };

        ApprovedTransaction Of(SigningSubject.Document subject, ReadOnlyMemory<byte> bytes) =>
            new(document, request, subject, bytes)
            {
                FillsGap = FillsGap,
                Call = CallDocument.Is(Request.Span) ? CallDocument.Parse(Request.Span).Value : null,
            };
    }
}

/// <summary>A transaction that was approved together with a fee ceiling, or with gaps.</summary>
/// <param name="Document">The request as it was approved.</param>
/// <param name="Request">What it asks.</param>
/// <param name="Subject">The transaction, by its hash.</param>
/// <param name="Bytes">What is said to be that transaction.</param>
public sealed record ApprovedTransaction(
    RequestDocument Document,
    SignRequest Request,
    SigningSubject.Document Subject,
    ReadOnlyMemory<byte> Bytes
)
{
    /// <summary>True where a filler is asked for. The request then expires when its permission for gaps does.</summary>
    public bool FillsGap { get; init; }

    /// <summary>The client's call that permits the filler or replacement, where no approvals do.</summary>
    public CallDocument? Call { get; init; }
}
