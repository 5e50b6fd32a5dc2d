using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// A request to sign a document, as the grid reads it: to know how many signatures it takes and to verify them. Enclaves read their own.
/// </summary>
/// <param name="Request">The request.</param>
/// <param name="Reading">What its document means.</param>
internal sealed record DocumentParts(SignRequest Request, SigningReading Reading)
{
    private static readonly ReadingMemory Memory = new();

    /// <summary>Reads both.</summary>
    public static Outcome<DocumentParts> Read(ReadOnlyMemory<byte> request, ReadOnlyMemory<byte> document)
    {
        if (!RequestDocument.ParseAsked(request.Span).Is(out var parsed, out var refusal))
            return refusal;
        return parsed.Request is SignRequest { Subject: SigningSubject.Document subject } sign
            ? Memory
                .Read(subject, sign.Path, document.Span, TokenBook.BuiltIn)
                .Then<DocumentParts>(reading => new DocumentParts(sign, reading))
            : new Refusal(RefusalCode.RequestAction, "the request has no document signed");
    }
}
