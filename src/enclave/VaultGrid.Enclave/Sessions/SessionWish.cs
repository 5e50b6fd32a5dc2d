using VaultGrid.Model.Effects;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave;

/// <summary>
/// What stands in a request's place where a session signs: a request or a client's own call, alone or as a <see cref="RequestPart"/>. Read,
/// not verified.
/// </summary>
/// <param name="Subject">What is to be signed.</param>
/// <param name="Algorithm">How.</param>
/// <param name="Path">By which account.</param>
internal sealed record SessionWish(SigningSubject Subject, SigningAlgorithm Algorithm, DerivationPath Path)
{
    /// <summary>What a session's plan names it by: SHA-256 of all its bytes.</summary>
    public Hash256 Hash { get; private init; }

    /// <summary>The request; null for a call, unless that covers a filler or replacement.</summary>
    public ApprovedRequest? Request { get; private init; }

    /// <summary>The call; null for a request.</summary>
    public CallDocument? Call { get; private init; }

    private ReadOnlyMemory<byte> Document { get; init; }

    private int Number { get; init; }

    /// <summary>Reads a wish.</summary>
    public static Outcome<SessionWish> Parse(ReadOnlyMemory<byte> bytes)
    {
        var part = new RequestPart(bytes, default, 0);
        var isPart = RequestPart.Is(bytes.Span);
        if (isPart && !RequestPart.Parse(bytes.Span).Is(out part, out var refusal))
            return refusal;
        if (!(CallDocument.Is(part!.Request.Span) ? OfCall(part.Request) : OfRequest(part.Request)).Is(out var wish, out refusal))
            return refusal;
        return isPart && wish.Subject is not SigningSubject.Document
            ? new Refusal(RefusalCode.InputMalformed, "what is asked names no document, and one came with it")
            : wish with
            {
                Hash = Hash256.Sha256(bytes.Span),
                Document = part.Document,
                Number = part.Number,
            };
    }

    /// <summary>What the key signs. A document is read for it, and its accounts are checked against the policy.</summary>
    public Outcome<SessionReading> Read(VaultKey key)
    {
        if (Subject is not SigningSubject.Document subject)
            return Whole(key).Then<SessionReading>(message => new SessionReading(message, null));
        Outcome<ExtendedPublicKey> AccountAt(DerivationPath path) => key.Material.PublicKeyAt(path);
        return (Request?.Read(Document, key, AccountAt) ?? SubjectReading.Of(subject, Path, Document, key, AccountAt)).Then(reading =>
            Part(reading, key).Then<SessionReading>(message => new SessionReading(message, reading))
        );
    }

    private static Outcome<SessionWish> OfRequest(ReadOnlyMemory<byte> bytes)
    {
        if (!ApprovedRequest.Parse(bytes).Is(out var approved, out var refusal))
            return refusal;
        return approved.Document.Request is SignRequest request
            ? new SessionWish(approved.Subject, request.Algorithm, request.Path) { Request = approved, Call = approved.Call }
            : new Refusal(RefusalCode.RequestAction, $"a session signs; it does not carry out '{approved.Document.Request.Action}'");
    }

    private static Outcome<SessionWish> OfCall(ReadOnlyMemory<byte> bytes)
    {
        if (!CallDocument.Parse(bytes.Span).Is(out var call, out var refusal))
            return refusal;
        return SubjectParameters.Is(call.Parameters.Span)
            ? SubjectParameters
                .Parse(call.Parameters.Span)
                .Then<SessionWish>(asked => new SessionWish(asked.Subject, asked.Subject.Algorithm, asked.Path) { Call = call })
            : SignParameters
                .Parse(call.Parameters.Span)
                .Then<SessionWish>(asked => new SessionWish(asked.Subject, asked.Subject.Algorithm, asked.Path) { Call = call });
    }

    private Outcome<ApprovedMessage> Whole(VaultKey key)
    {
        // Only shared kinds have a raw algorithm, so a dealt key signs no digest for a call, whomever its policy permits.
        if (Subject is SigningSubject.Message message && message.Algorithm == key.Birth.Kind.Algorithm())
            return new ApprovedMessage(Hash, message.Bytes.Span, Path, message.Tweak?.ToString() ?? "");
        return key.Birth.Kind.Signs(SigningAlgorithm.EcdsaSecp256k1)
            ? KeySigner.DigestOf(Subject).Then<ApprovedMessage>(digest => new ApprovedMessage(Hash, digest.AsSpan(), Path))
            : new Refusal(RefusalCode.PolicyAlgorithm, $"a key of kind {key.Birth.Kind.Name()} does not sign with {Algorithm.Name()}");
    }

    private Outcome<ApprovedMessage> Part(SigningReading reading, VaultKey key)
    {
        if (Number >= reading.Parts.Length)
            return new Refusal(
                RefusalCode.SessionMismatch,
                $"what is asked takes {reading.Parts.Length} signatures, and the session is for number {Number}, counted from 0"
            );
        var part = reading.Parts[Number];
        return key.Birth.Kind.Signs(part.Algorithm)
            ? new ApprovedMessage(Hash, part.Signed.Span, part.Path, part.Tweak?.ToString() ?? "")
            : new Refusal(
                RefusalCode.PolicyAlgorithm,
                $"a key of kind {key.Birth.Kind.Name()} does not sign for {part.Path}: that takes one that signs with {part.Algorithm.Name()}"
            );
    }
}

/// <summary>What a session signs.</summary>
/// <param name="Message">The bytes, and by which account.</param>
/// <param name="Meaning">What they mean; null for what came without a document, until rules ask.</param>
internal readonly record struct SessionReading(ApprovedMessage Message, SigningReading? Meaning);
