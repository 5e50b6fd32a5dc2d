using System.Diagnostics.CodeAnalysis;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>
/// Asks for one signature, or a batch of them. It authorises its bytes on any node of the cluster until it expires; repeated, the same
/// statement is signed.
/// </summary>
public sealed record SignRequest : Request
{
    internal const string Name = "sign";

    /// <summary>A request made here.</summary>
    public SignRequest() { }

    [SetsRequiredMembers]
    internal SignRequest(DocumentReader reader)
        : base(reader, RequestScope.OneOrSeveral)
    {
        Key = reader.Hash("key");
        Path = reader.Path("path");
        var algorithm = reader.Parsed<SigningAlgorithm>("algorithm", SigningAlgorithms.TryParse);
        var form = algorithm.Form();
        Subject = algorithm switch
        {
            _ when (algorithm == SigningAlgorithm.EcdsaSecp256k1 || form is { Inline: not null }) && reader.Has("batch") => Batch(
                reader,
                algorithm
            ),
            SigningAlgorithm.Taproot => new SigningSubject.Message(
                algorithm,
                Message(reader),
                reader.Parsed<TaprootTweak>("tweak", TaprootTweak.TryParse)
            ),
            SigningAlgorithm.Schnorr or SigningAlgorithm.Ed25519 or SigningAlgorithm.Bls => new SigningSubject.Message(
                algorithm,
                Message(reader),
                null
            ),
            SigningAlgorithm.EcdsaP256 => new SigningSubject.Message(algorithm, reader.Hash("digest").ToArray(), null),
            SigningAlgorithm.EcdsaSecp256k1 => new SigningSubject.Digest(reader.Hash("digest")),
            _ when SigningSubject.Document.IsFor(algorithm) || reader.Has("document") => new SigningSubject.Document(
                algorithm,
                reader.Hash("document"),
                SigningSubject.Document.HasAccount(algorithm) ? reader.Parsed<ExtendedPublicKey>("account", TryParseAccount) : null
            ),
            _ when form?.Inline is { } inline => inline(
                reader.Parsed<byte[]>("transaction", Hex.TryDecode, CanonicalObject.SizeLimit) ?? []
            ),
            _ => throw new InvalidOperationException("An unlisted signing algorithm."),
        };
        if (Subject is SigningSubject.Document named && HasFee(algorithm) && reader.Has("payeePath"))
            Subject = named with { PayeePath = reader.Path("payeePath") };
        if (form is { HasGaps: true } && reader.Has("gaps"))
            Gaps = NonceGaps.Take(reader, Expires);
        if (form is { HasGaps: true } && Subject is IInlineTransaction && reader.Has("keepers"))
            Keepers = NonceKeepers.Take(reader);
        if (Subject is SigningSubject.Batch || !reader.Has("feeCeiling"))
            return;
        FeeCeiling = reader.Parsed<UInt256>("feeCeiling", UInt256.TryParse);
        if (!HasFee(algorithm))
            reader.Fail("member 'feeCeiling' stands only where a transaction is signed");
    }

    /// <inheritdoc/>
    public override string Action => Name;

    /// <summary>The hash of the key's birth record.</summary>
    public required Hash256 Key { get; init; }

    /// <summary>The derivation path of the account that signs.</summary>
    public required DerivationPath Path { get; init; }

    /// <summary>What is signed.</summary>
    public required SigningSubject Subject { get; init; }

    /// <summary>
    /// The most that the chain may take for what replaces the transaction without new approvals: the same payment with a higher fee, or its
    /// cancellation (<see cref="ReplacementDocument"/>). In the coin's smallest unit; null where nothing replaces it.
    /// </summary>
    public UInt256? FeeCeiling { get; init; }

    /// <summary>The lower nonces that transfers of nothing may use up without new approvals; null permits none.</summary>
    public NonceGaps? Gaps { get; init; }

    /// <summary>The nodes that may sign its transaction with another nonce, once; null where the nonce is the approved one.</summary>
    public NonceKeepers? Keepers { get; init; }

    /// <summary>True where a fee is paid for what is signed.</summary>
    public static bool HasFee(SigningAlgorithm algorithm) => algorithm.Form() is { HasFee: true };

    /// <summary>How it is signed: given by the subject.</summary>
    public SigningAlgorithm Algorithm =>
        Subject switch
        {
            SigningSubject.Digest => SigningAlgorithm.EcdsaSecp256k1,
            IInlineTransaction inline => inline.Algorithm,
            SigningSubject.Message message => message.Algorithm,
            SigningSubject.Document document => document.Algorithm,
            SigningSubject.Batch batch => batch.Algorithm,
            _ => throw new InvalidOperationException("An unlisted signing subject."),
        };

    internal override RequestRow Row =>
        Subject switch
        {
            SigningSubject.Document document => new(Key: Key, Document: new(DocumentKind.Subject, document.Hash)),
            SigningSubject.Batch batch => new(Key: Key, Document: new(DocumentKind.Batch, batch.Root)),
            _ => new(Key: Key),
        };

    internal override void WriteMembers(CanonicalWriter writer)
    {
        writer.Add("key", Key).Add("path", Path).Add("algorithm", Algorithm.Name());
        _ = Subject switch
        {
            SigningSubject.Digest digest => writer.Add("digest", digest.Value),
            IInlineTransaction transaction => writer.Add("transaction", Hex.Encode(transaction.Unsigned.Span)),
            SigningSubject.Message message => WriteMessage(writer, message),
            SigningSubject.Document document => WriteDocument(writer, document),
            SigningSubject.Batch batch => writer.Add("batch", batch.Root).Add("items", (ulong)batch.Count),
            _ => throw new InvalidOperationException("An unlisted signing subject."),
        };
        if (FeeCeiling is { } ceiling)
            writer.Add("feeCeiling", ceiling);
        Gaps?.WriteMembers(writer);
        Keepers?.WriteMembers(writer);
    }

    private static SigningSubject.Batch Batch(DocumentReader reader, SigningAlgorithm algorithm)
    {
        var count = reader.Number("items");
        if (count is 0 or > BatchDocument.Limit)
            reader.Fail($"member 'items' is from 1 to {BatchDocument.Limit}");
        return new SigningSubject.Batch(algorithm, reader.Hash("batch"), (int)Math.Min(count, BatchDocument.Limit));
    }

    private static byte[] Message(DocumentReader reader)
    {
        var bytes = reader.Parsed<byte[]>("message", Hex.TryDecode, CanonicalObject.SizeLimit) ?? [];
        if (bytes.Length > SigningSubject.Message.Limit)
            reader.Fail($"member 'message' has more than {SigningSubject.Message.Limit} bytes");
        return bytes;
    }

    private static CanonicalWriter WriteMessage(CanonicalWriter writer, SigningSubject.Message message)
    {
        writer.Add(message.Algorithm == SigningAlgorithm.EcdsaP256 ? "digest" : "message", Hex.Encode(message.Bytes.Span));
        return message.Tweak is { } tweak ? writer.Add("tweak", tweak) : writer;
    }

    private static CanonicalWriter WriteDocument(CanonicalWriter writer, SigningSubject.Document document)
    {
        writer.Add("document", document.Hash);
        if (document.PayeePath is { } payee)
            writer.Add("payeePath", payee);
        return document.Account is { } account ? writer.Add("account", account) : writer;
    }

    private static bool TryParseAccount(string text, [NotNullWhen(true)] out ExtendedPublicKey? account) =>
        ExtendedPublicKey.Parse(text).Is(out account, out _);
}
