using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// One signature of those that an approved request takes, in the place of the request where a session signs (<see cref="OpenSessionCall"/>,
/// <see cref="StepSessionCall"/>). The document that the request names comes with it: each enclave reads for itself what it signs. In a
/// session's plan SHA-256 of these bytes stands for the request's.
/// </summary>
/// <param name="Request">The request's exact bytes.</param>
/// <param name="Document">The document that it names.</param>
/// <param name="Number">Which signature, from 0, in the order of the reading (<see cref="Model.Effects.SigningReading.Parts"/>).</param>
public sealed record RequestPart(ReadOnlyMemory<byte> Request, ReadOnlyMemory<byte> Document, int Number)
{
    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/request-part\0"u8;

    /// <summary>True where bytes are such a part and not a request, which starts with a brace.</summary>
    public static bool Is(ReadOnlySpan<byte> bytes) => bytes.StartsWith(Tag);

    /// <summary>The bytes that stand in the place of a request's.</summary>
    public byte[] ToBytes() =>
        new WireWriter(Tag.Length + Request.Length + Document.Length + 16)
            .Fixed(Tag)
            .Bytes(Request.Span)
            .Bytes(Document.Span)
            .U32((uint)Number)
            .ToArray();

    /// <summary>The hash of the approved request in bytes that are one, hold one, or are a part of one.</summary>
    public static Hash256 RequestOf(ReadOnlySpan<byte> asked)
    {
        var approved = Unwrapped(asked);
        return Hash256.Sha256(ItemIn(approved) is { } item ? item.Request.Span : approved);
    }

    /// <summary>Which item of a batch such bytes ask for; null where they ask for none.</summary>
    public static int? ItemOf(ReadOnlySpan<byte> asked) => ItemIn(Unwrapped(asked))?.Index;

    /// <summary>Reads the part.</summary>
    public static Outcome<RequestPart> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var (request, document, number) = (
            reader.Memory(EnclaveLimits.Request),
            reader.Memory(SigningSubject.Document.Limit),
            reader.U32()
        );
        if (number >= Model.Effects.SigningReading.PartLimit)
            reader.Fail("no document takes so many signatures");
        return reader.End("a part of a request", out var refusal) ? new RequestPart(request, document, (int)number) : refusal;
    }

    /// <summary>The request, item or call in such bytes, without a part or a replacement around it.</summary>
    public static ReadOnlySpan<byte> Unwrapped(ReadOnlySpan<byte> asked)
    {
        if (Is(asked) && Parse(asked).Is(out var part, out _))
            asked = part.Request.Span;
        return ReplacementDocument.Is(asked) && ReplacementDocument.Parse(asked).Is(out var replacement, out _)
            ? replacement.Request.Span
            : asked;
    }

    private static BatchItemDocument? ItemIn(ReadOnlySpan<byte> approved) =>
        BatchItemDocument.Is(approved) && BatchItemDocument.Parse(approved).Is(out var item, out _) ? item : null;
}
