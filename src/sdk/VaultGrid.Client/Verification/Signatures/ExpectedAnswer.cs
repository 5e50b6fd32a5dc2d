using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Client;

/// <summary>
/// Compares a grid's answer with what must be signed. <see cref="ExpectedSignature"/> verifies the signatures' bytes, and every other
/// member of the answer must equal what follows from them. Pure.
/// </summary>
/// <param name="Subject">What must be signed.</param>
/// <param name="Input">The same with its algorithm, path and document.</param>
/// <param name="Signer">The key that must sign.</param>
internal sealed record ExpectedAnswer(SigningSubject Subject, SignInput Input, ExpectedSigner Signer)
{
    private static Refusal Wrong => ExpectedSignature.Wrong;

    private ReplacementDocument? Replacing { get; init; }

    private bool HasKeepers { get; init; }

    /// <summary>For a request to sign, or what was sent in its place.</summary>
    public static Outcome<ExpectedAnswer> Of(RequestDocument asked, ReadOnlyMemory<byte> document, ExpectedSigner signer)
    {
        var request = (SignRequest)asked.Request;
        var replacing = ReplacementDocument.Is(asked.Utf8.Span) ? ReplacementDocument.Parse(asked.Utf8.Span).Value : null;
        return SigningRequests
            .InputOf(request, document)
            .Then<ExpectedAnswer>(input => new ExpectedAnswer(request.Subject, input, signer with { Key = request.Key })
            {
                Replacing = replacing,
                HasKeepers = request.Keepers is not null,
            });
    }

    /// <summary>For an answer without a request: the transaction or the digest that the answer itself names.</summary>
    public static Outcome<ExpectedAnswer> NamedBy(SignatureStatus answer, ExpectedSigner signer)
    {
        if (!DerivationPath.Parse(answer.KeyPath).Is(out var path, out _))
            return Wrong;
        if (answer.RawTransaction is not { IsEmpty: false } raw)
            return OfDigest(answer.Digest, path, signer);
        if (!EthereumTransaction.DecodeSigned(raw.Span).Is(out var signed, out _))
            return Wrong;
        var input = new SignInput(SigningAlgorithm.EthereumTransaction, signed.Transaction.EncodeUnsigned()) { Path = path };
        return new ExpectedAnswer(new SigningSubject.EthereumTransaction(input.Data), input, signer);
    }

    public static ExpectedAnswer OfDigest(Hash256 digest, DerivationPath path, ExpectedSigner signer) =>
        new(new SigningSubject.Digest(digest), new SignInput(SigningAlgorithm.EcdsaSecp256k1, digest.ToArray()) { Path = path }, signer);

    /// <summary>Verifies a request's status, which must have the one kind of signature that fits the subject.</summary>
    /// <param name="status">The status.</param>
    /// <param name="mayBePartial">True to accept the first inputs of a PSBT without the others.</param>
    public Outcome<VerifiedSignature> Verify(RequestStatus status, bool mayBePartial) =>
        (status.Signature, status.Message, status.Signatures) switch
        {
            ({ } ecdsa, null, null) => Verify(ecdsa),
            (null, { } message, null) => Verify(message),
            (null, null, { } parts) => Verify(parts, mayBePartial),
            (null, null, null) when HasKeepers => new Refusal(
                RefusalCode.WalletConflict,
                $"request {status.RequestId} gave way, so its payment has the signature: see 'vaultgrid wallet status'"
            ),
            (null, null, null) => new Refusal(
                RefusalCode.EnclaveFault,
                $"request {status.RequestId} is {status.State}, and has no signature"
            ),
            _ => Wrong,
        };

    public Outcome<VerifiedSignature> Verify(IReadOnlyList<PartSignatureStatus> parts, bool mayBePartial) =>
        Subject switch
        {
            _ when parts.Contains(null) => Wrong,
            SigningSubject.Batch batch => VerifyBatch(batch, parts),
            SigningSubject.Document { Account: { } account } => VerifyParts(account, parts, mayBePartial),
            SigningSubject.Document { IsSignedInParts: true } when parts.Count > 0 => VerifySigners(parts, mayBePartial),
            _ => Wrong,
        };

    public Outcome<VerifiedSignature> Verify(SignatureStatus answer)
    {
        if (Subject is SigningSubject.Message or SigningSubject.Batch or SigningSubject.Document { IsSignedInParts: true })
            return Wrong;
        if (!PublicKey.Parse(answer.PublicKey.Span).Is(out var named, out _) || answer is not { R.Length: 32, V: 0 or 1 })
            return Wrong;
        if (!Expect(Subject, named.Compressed.ToArray()).Is(out var expected, out var refusal))
            return refusal;
        if (!expected.VerifyAll([(byte[])[.. answer.R.Span, .. answer.S.Span, (byte)answer.V]]).Is(out var signed, out refusal))
            return refusal;
        var part = signed.Parts[0];
        return
            IsSame(part, answer.KeyPath, answer.PublicKey)
            && answer.Digest == expected.Reading.Parts[0].Digest
            && answer.Address == EthereumAddress.Of(named).ToString()
            && PublicBytes.Equal(answer.Signature.Span, EcdsaSignature.FromCompact(part.Signature.Span).Value.ToDer())
            && PublicBytes.Equal(
                answer.RawTransaction.GetValueOrDefault().Span,
                (signed.Combined is null ? signed.Transaction : null).GetValueOrDefault().Span
            )
            ? new VerifiedSignature(Input.Algorithm, signed, Signer) { Ecdsa = answer }
            : Wrong;
    }

    public Outcome<VerifiedSignature> Verify(MessageSignatureStatus answer)
    {
        if (Subject is not SigningSubject.Message message)
            return Wrong;

        // The key in an answer is tweaked already.
        var subject = Signer.KeyAt is null ? message with { Tweak = null } : message;
        if (!Expect(subject, answer.PublicKey).Then(expected => expected.VerifyAll([answer.Signature])).Is(out var signed, out var refusal))
            return refusal;
        return IsSame(signed.Parts[0], answer.KeyPath, answer.PublicKey) && answer.Algorithm == message.Algorithm.Name()
            ? new VerifiedSignature(Input.Algorithm, signed, Signer) { Message = answer }
            : Wrong;
    }

    private static bool IsSame(SignaturePart part, string path, ReadOnlyMemory<byte> key) =>
        path == part.Path.ToString() && PublicBytes.Equal(key.Span, part.PublicKey.Span);

    private Outcome<ExpectedSignature> Expect(SigningSubject subject, ReadOnlyMemory<byte> keyInAnswer) =>
        KeyAt(Input.Path, keyInAnswer).Then(key => Expect(subject, key));

    private Outcome<ExpectedSignature> Expect(SigningSubject subject, PublicKeyInfo key) =>
        ExpectedSignature
            .Of(Input, key, subject)
            .Then(expected => Replacing is null ? expected : expected.Replacing(Replacing.Read().Value));

    private Outcome<PublicKeyInfo> KeyAt(DerivationPath path, ReadOnlyMemory<byte> keyInAnswer) =>
        Signer.KeyAt?.Invoke(path) ?? new PublicKeyInfo(KeyType.Secp256k1, keyInAnswer);

    // A request that was read from the grid could name a stranger's account beside the key's hash.
    private Outcome<VerifiedSignature> VerifyParts(ExtendedPublicKey account, IReadOnlyList<PartSignatureStatus> parts, bool mayBePartial)
    {
        if (!Expect(Subject, PublicKeyInfo.Of(account).Value).Is(out var expected, out var refusal))
            return refusal;
        if (Signer.KeyAt is { } keyAt)
        {
            if (!keyAt(new DerivationPath(Input.Path.Steps[..Math.Min(account.Depth, Input.Path.Depth)])).Is(out var own, out refusal))
                return refusal;
            if (own.Extended?.PublicKey.Equals(account.PublicKey) != true || !PublicBytes.Equal(own.Extended.ChainCode, account.ChainCode))
                return Wrong;
        }

        return VerifyParts(expected, parts, mayBePartial);
    }

    // An answer that lacks its last parts doesn't tell their keys.
    private Outcome<VerifiedSignature> VerifySigners(IReadOnlyList<PartSignatureStatus> parts, bool mayBePartial)
    {
        if (!Expect(Subject, parts[0].PublicKey).Is(out var expected, out var refusal))
            return refusal;
        var cosigners = expected.Cosigners.Zip(parts.Skip(1), (path, part) => KeyAt(path, part.PublicKey)).ToList();
        if (cosigners.Select(key => key.Refusal).FirstOrDefault(unknown => unknown is not null) is { } unknown)
            return unknown;
        return expected.With(cosigners.Select(key => key.Value)).Then(all => VerifyParts(all, parts, mayBePartial));
    }

    private Outcome<VerifiedSignature> VerifyParts(ExpectedSignature expected, IReadOnlyList<PartSignatureStatus> parts, bool mayBePartial)
    {
        if (!expected.VerifyAll([.. parts.Select(part => part.Signature)], mayBePartial).Is(out var signed, out var refusal))
            return refusal;
        return parts.Index().All(Fits) ? new VerifiedSignature(Input.Algorithm, signed, Signer) { Parts = parts } : Wrong;

        bool Fits((int Index, PartSignatureStatus Item) part) =>
            IsSame(signed.Parts[part.Index], part.Item.KeyPath, part.Item.PublicKey)
            && part.Item.Digest == expected.Reading.Parts[part.Index].Digest
            && part.Item.Signature.Length == signed.Parts[part.Index].Signature.Length;
    }

    private Outcome<VerifiedSignature> VerifyBatch(SigningSubject.Batch batch, IReadOnlyList<PartSignatureStatus> parts)
    {
        if (!BatchSignatures.Verify(batch, parts).Is(out _, out var refusal))
            return refusal;
        if (!KeyAt(Input.Path, parts[0].PublicKey).Is(out var key, out refusal))
            return refusal;
        var signed = new SignResult.Signed([.. parts.Select(part => new SignaturePart(Input.Path, key.Bytes, part.Signature))]);
        return signed.Parts.Zip(parts).All(pair => IsSame(pair.First, pair.Second.KeyPath, pair.Second.PublicKey))
            ? new VerifiedSignature(Input.Algorithm, signed, Signer) { Parts = parts }
            : Wrong;
    }
}
