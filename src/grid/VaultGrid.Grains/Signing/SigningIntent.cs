using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Signing;

/// <summary>The grid's own reading of what is to be signed, to verify the signature against. Enclaves read their own.</summary>
/// <param name="Key">The hash of the key's birth record.</param>
/// <param name="Subject">A digest, an Ethereum transaction or a message. A document is resolved to the part that is signed.</param>
/// <param name="Path">The account below the key.</param>
/// <param name="Clusters">The clusters that the request names.</param>
internal sealed record SigningIntent(Hash256 Key, SigningSubject Subject, DerivationPath Path, ImmutableArray<ClusterId> Clusters)
{
    /// <summary>The only nodes that sign it; empty where all may.</summary>
    public ImmutableArray<NodeId> Keepers { get; private init; } = [];

    /// <summary>Reads a request, a part of one, or a client's call.</summary>
    public static Outcome<SigningIntent> Read(ReadOnlyMemory<byte> bytes)
    {
        if (CallDocument.Is(bytes.Span))
            return CallDocument.Parse(bytes.Span).Then(OfCall);
        if (RequestPart.Is(bytes.Span))
            return RequestPart.Parse(bytes.Span).Then(OfPart);
        if (!RequestDocument.ParseApproved(bytes.Span).Is(out var document, out var refusal))
            return refusal;
        return document.Request is SignRequest { Subject: not SigningSubject.Batch } request
            ? Of(request, request.Subject, request.Path)
            : new Refusal(RefusalCode.RequestAction, $"expected a request for one signature, got '{document.Request.Action}'");
    }

    /// <summary>The raw algorithm by which a shared key of this kind signs it.</summary>
    public Outcome<SigningAlgorithm> AlgorithmFor(KeyKind kind) =>
        Subject is not SigningSubject.Message && kind.Signs(SigningAlgorithm.EcdsaSecp256k1)
            ? SigningAlgorithm.EcdsaSecp256k1
            : MessageFor(kind).Then<SigningAlgorithm>(message => message.Algorithm);

    /// <summary>The message, for a kind of key that signs messages by one algorithm.</summary>
    public Outcome<SigningSubject.Message> MessageFor(KeyKind kind)
    {
        if (Subject is not SigningSubject.Message message)
            return new Refusal(
                RefusalCode.PolicyAlgorithm,
                $"{Path} signs by ECDSA on secp256k1, which a key of kind '{kind.Name()}' does not"
            );
        return message.Algorithm == kind.Algorithm()
            ? message
            : new Refusal(RefusalCode.InputUnsupported, $"a key of kind '{kind.Name()}' does not sign '{message.Algorithm.Name()}'");
    }

    private static SigningIntent Of(SignRequest request, SigningSubject subject, DerivationPath path) =>
        new(request.Key, subject, path, request.Clusters?.All ?? [request.Cluster])
        {
            Keepers = [.. request.Keepers?.Nodes.Select(keeper => keeper.Node) ?? []],
        };

    private static Outcome<SigningIntent> OfPart(RequestPart asked)
    {
        if (!DocumentParts.Read(asked.Request, asked.Document).Is(out var parts, out var refusal))
            return refusal;
        var part = parts.Reading.Parts[asked.Number];
        SigningSubject subject =
            part.Algorithm != SigningAlgorithm.EcdsaSecp256k1 ? new SigningSubject.Message(part.Algorithm, part.Signed, part.Tweak)
            : parts.Request.Algorithm == SigningAlgorithm.EthereumTransaction ? new SigningSubject.EthereumTransaction(asked.Document)
            : new SigningSubject.Digest(part.Digest);
        return Of(parts.Request, subject, part.Path);
    }

    private static Outcome<SigningIntent> OfCall(CallDocument document)
    {
        if (!CallBody.Parse(document.Call.Body.Span).Is(out var body, out var refusal))
            return refusal;
        if (body.Target is not CallTarget.Key target)
            return new Refusal(RefusalCode.CallDenied, "the call is for no key");
        return SignParameters
            .Parse(document.Parameters.Span)
            .Then<SigningIntent>(asked => new SigningIntent(target.Birth, asked.Subject, asked.Path, body.Clusters?.All ?? [body.Cluster]));
    }
}
