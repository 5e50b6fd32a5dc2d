using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>
/// A client's signed call in the place of an approved request: no approvals come with it. It authorises its bytes until it expires, at
/// every holder whose policy permits the client to sign.
/// </summary>
/// <param name="Call">The call: action <c>key-sign</c>, its target the key.</param>
/// <param name="Parameters">
/// What it asks to sign: <see cref="SignParameters"/> or <see cref="SubjectParameters"/> in their exact bytes.
/// </param>
public sealed record CallDocument(SignedCall Call, ReadOnlyMemory<byte> Parameters)
{
    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/call-document\0"u8;

    /// <summary>True where bytes are such a document and not a request, which starts with a brace.</summary>
    public static bool Is(ReadOnlySpan<byte> bytes) => bytes.StartsWith(Tag);

    /// <summary>The bytes that stand in the place of a request's.</summary>
    public byte[] ToBytes()
    {
        var writer = new WireWriter().Fixed(Tag);
        SignedCall.Write(writer, Call);
        return writer.Bytes(Parameters.Span).ToArray();
    }

    /// <summary>The hash that stands for the request's in a session's plan: SHA-256 of <see cref="ToBytes"/>.</summary>
    public Hash256 Hash() => Hash256.Sha256(ToBytes());

    /// <summary>Reads the document.</summary>
    public static Outcome<CallDocument> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        if (!PublicBytes.Equal(reader.Fixed(Tag.Length), Tag))
            reader.Fail("it does not start with its tag");
        var document = new CallDocument(SignedCall.Read(ref reader), reader.Bytes(2 * SigningSubject.Message.Limit).ToArray());
        return reader.End("a call in the place of a request", out var refusal) ? document : refusal;
    }

    /// <summary>
    /// A call to sign a document as the request that would ask the same, for who files both alike. Its id is the call's nonce.
    /// </summary>
    public Outcome<SignRequest> ToRequest()
    {
        if (!CallBody.Parse(Call.Body.Span).Is(out var body, out var refusal))
            return refusal;
        if (body.Target is not CallTarget.Key target)
            return new Refusal(RefusalCode.CallDenied, "the call is for no key");
        return SubjectParameters
            .Parse(Parameters.Span)
            .Then<SignRequest>(asked => new SignRequest
            {
                Id = RequestId.FromRandom(body.Nonce.Span),
                Key = target.Birth,
                Path = asked.Path,
                Subject = asked.Subject,
                Gaps = asked.Gaps,
                FeeCeiling = asked.Replacements?.FeeCeiling,
                Cluster = body.Cluster,
                Clusters = body.Clusters,
                Policy = default,
                Revocations = 0,
                Expires = body.Expires,
                Purpose = "",
            });
    }
}
