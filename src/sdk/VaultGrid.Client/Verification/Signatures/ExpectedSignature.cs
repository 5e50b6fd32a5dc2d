using System.Security.Cryptography;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Client;

/// <summary>
/// An input with the public key that must sign it. Only the signatures' bytes are taken from an answer: digests, keys and the signed
/// transaction are computed here. Pure.
/// </summary>
internal sealed class ExpectedSignature
{
    // m / purpose' / coin' / account'
    private const int AccountDepth = 3;
    private const int Compact = EcdsaSignature.CompactLength;

    private readonly Dictionary<DerivationPath, PublicKeyInfo> _signers = [];

    private ExpectedSignature(SignInput input, PublicKeyInfo key, SigningSubject subject, SigningReading reading) =>
        (Input, Key, Subject, Reading) = (input, key, subject, reading);

    public static Refusal Wrong { get; } =
        new(RefusalCode.EnclaveFault, "the answer doesn't verify: it is not a signature of this input by this key, so don't use it");

    public SignInput Input { get; }

    /// <summary>The public key at <see cref="AccountPath"/>.</summary>
    public PublicKeyInfo Key { get; }

    /// <summary>The input as requests and calls name it.</summary>
    public SigningSubject Subject { get; }

    public SigningReading Reading { get; }

    /// <summary>The other paths whose public keys are needed, since no extended key leads to them.</summary>
    public IEnumerable<DerivationPath> Cosigners => Reading.Signers.IsEmpty ? [] : Reading.Parts.Skip(1).Select(part => part.Path);

    /// <summary>The path whose public key is needed: a Bitcoin message names the account above its address.</summary>
    public static DerivationPath AccountPath(SignInput input) =>
        input.Algorithm.InPolicies is SigningAlgorithm.BitcoinMessage or SigningAlgorithm.BitcoinMessageLegacy
        && input.Path.Depth > AccountDepth
            ? new DerivationPath(input.Path.Steps[..AccountDepth])
            : input.Path;

    /// <summary>Reads an input as an enclave will, and refuses what it would.</summary>
    public static Outcome<ExpectedSignature> Of(SignInput input, PublicKeyInfo key)
    {
        if (input.Tweak is not null && input.Algorithm.InPolicies != SigningAlgorithm.Taproot)
            return new Refusal(RefusalCode.InputMalformed, $"a tweak is for taproot, not for {input.Algorithm}");
        if (input.PayeePath is not null && !(input.Algorithm.InPolicies is { } known && SignRequest.HasFee(known)))
            return new Refusal(RefusalCode.InputMalformed, $"a payee's path is for transactions, not for {input.Algorithm}");
        if (input.Algorithm == KeyAlgorithm.RsaPss)
            return PssDigest.HashOf(input.Data.Length).Then(_ => Of(input, key, SubjectOf(input, key)));
        if (input.Algorithm.SignsDigest && input.Data.Length != Hash256.Length)
            return new Refusal(
                RefusalCode.InputMalformed,
                $"{input.Algorithm} signs a digest of {Hash256.Length} bytes, not {input.Data.Length}"
            );
        if (input.Algorithm == KeyAlgorithm.RsaPkcs1 && DigestInfo.Split(input.Data.Span).Refusal is { } malformed)
            return malformed;
        return Of(input, key, SubjectOf(input, key));
    }

    /// <summary>The same for an input whose subject a request or a call has named already.</summary>
    public static Outcome<ExpectedSignature> Of(SignInput input, PublicKeyInfo key, SigningSubject subject) =>
        SigningReader
            .Read(subject, input.Path, input.Data.Span, TokenBook.BuiltIn)
            .Then<ExpectedSignature>(reading => new ExpectedSignature(input, key, subject, reading));

    /// <summary>
    /// Takes the keys of the <see cref="Cosigners"/>, in their order, and refuses an account whose signature isn't asked for.
    /// </summary>
    public Outcome<ExpectedSignature> With(IEnumerable<PublicKeyInfo> cosigners)
    {
        if (Reading.Signers.IsEmpty)
            return this;
        foreach (var (part, key) in Reading.Parts.Zip(cosigners.Prepend(Key)))
        {
            var address = Input.Algorithm.InPolicies?.Family()?.AddressOf(part.Path, key.Bytes.Span);
            if (address is null || !(Reading.Signers.Contains(address) || Input.MayBeOfOtherAccount))
                return new Refusal(
                    RefusalCode.InputMalformed,
                    $"the account at {part.Path} ({address}) is not among the transaction's signers, {string.Join(", ", Reading.Signers)}: check the path"
                );
            _signers[part.Path] = key;
        }

        return this;
    }

    /// <summary>
    /// Refuses this input unless an enclave would sign it under another transaction's approvals. A replacement has the approved request's
    /// hash whatever it pays, so the hash alone proves nothing.
    /// </summary>
    public Outcome<ExpectedSignature> Replacing(ApprovedTransaction approved)
    {
        if (
            approved.Subject.Hash != Hash256.Sha256(approved.Bytes.Span)
            || (Reading.Parts[0].Message.IsEmpty && PublicKey.Parse(Key.Bytes.Span).Refusal is not null)
        )
            return Wrong;
        var judged = SigningReader
            .Read(approved.Subject, Input.Path, approved.Bytes.Span, TokenBook.BuiltIn)
            .Then(first =>
                approved.FillsGap
                    ? GapFilling.Check(approved, first, Input.Data.Span, Reading, PublicKey.Parse(Key.Bytes.Span).Value)
                    : Replacement.Check(approved, first, Input.Data.Span, Reading, Key.Bytes.Span)
            );
        return judged.Refusal is { } why ? Wrong with { Detail = $"the answer wasn't approved, so don't use it: {why.Detail}" } : this;
    }

    /// <summary>Verifies signatures, one for each part; ECDSA on secp256k1 is r ‖ s ‖ recovery id, which Bitcoin can do without.</summary>
    public Outcome<SignResult> Verify(params IReadOnlyList<ReadOnlyMemory<byte>> signatures) =>
        VerifyAll(signatures).Then<SignResult>(signed => signed);

    /// <summary>The same; with <paramref name="mayBePartial"/>, the last parts may still lack their signatures.</summary>
    public Outcome<SignResult.Signed> VerifyAll(IReadOnlyList<ReadOnlyMemory<byte>> signatures, bool mayBePartial = false)
    {
        var isCounted = signatures.Count == Reading.Parts.Length || (mayBePartial && signatures.Count < Reading.Parts.Length);
        SignaturePart?[] parts = Subject switch
        {
            SigningSubject.Message message => signatures is [var one] ? [VerifyMessage(message, one)] : [],
            _ => isCounted ? [.. Reading.Parts.Zip(signatures, VerifyPart)] : [],
        };
        return parts.Length == 0 || parts.Contains(null) ? Wrong : Assemble(SignedBy([.. parts.OfType<SignaturePart>()]));
    }

    /// <summary>The result of signatures that are verified already.</summary>
    public SignResult.Signed SignedBy(params IReadOnlyList<SignaturePart> parts)
    {
        var account = (Subject as SigningSubject.Document)?.Account;
        var key = account is null ? Key : PublicKeyInfo.Of(account).Value;
        return new(parts) { Input = new(Input, key.Bytes, account), Warnings = Reading.Losses };
    }

    private static SigningSubject SubjectOf(SignInput input, PublicKeyInfo key) =>
        input.Algorithm.InPolicies switch
        {
            null when input.Data.Length != Hash256.Length => new SigningSubject.Digest(Hash256.Sha256(input.Data.Span)),
            null or SigningAlgorithm.EcdsaSecp256k1 => new SigningSubject.Digest(new Hash256(input.Data.Span)),
            SigningAlgorithm.Taproot => new SigningSubject.Message(SigningAlgorithm.Taproot, input.Data, input.Tweak ?? TaprootTweak.None),
            { } algorithm when algorithm == SigningAlgorithm.EthereumTransaction || SigningSubject.Document.IsFor(algorithm) =>
                new SigningSubject.Document(
                    algorithm,
                    Hash256.Sha256(input.Data.Span),
                    SigningSubject.Document.HasAccount(algorithm) ? key.Extended : null
                )
                {
                    PayeePath = input.PayeePath,
                },
            { } algorithm => new SigningSubject.Message(algorithm, input.Data, null),
        };

    private SignaturePart? VerifyMessage(SigningSubject.Message message, ReadOnlyMemory<byte> signature)
    {
        var key = Key.Bytes;
        if (message.Tweak is { } tweak)
        {
            // A request that was read from the grid may ask a key on another curve for a Taproot signature.
            if (!PublicKey.Parse(key.Span).Is(out var inner, out _))
                return null;
            key = Tweaked(inner, tweak);
        }

        return MessageSignatures.Verify(message.Algorithm, key.Span, message.Bytes.Span, signature.Span)
            ? new SignaturePart(Input.Path, key, signature)
            : null;
    }

    private SignaturePart? VerifyPart(SigningPart part, ReadOnlyMemory<byte> signature)
    {
        if (part.Algorithm == SigningAlgorithm.Ed25519)
            return
                _signers.TryGetValue(part.Path, out var own)
                && MessageSignatures.Verify(part.Algorithm, own.Bytes.Span, part.Signed.Span, signature.Span)
                ? new SignaturePart(part.Path, own.Bytes, signature)
                : null;

        var digest = part.Digest.ToArray();
        if (Key.Type is KeyType.Rsa2048 or KeyType.Rsa3072)
            return VerifiesRsa(signature.Span) ? new SignaturePart(part.Path, Key.Bytes, signature) : null;

        var account = (Subject as SigningSubject.Document)?.Account;
        var derived = account?.Derive(part.Path.Steps[account.Depth..]).Then<PublicKey>(child => child.PublicKey);
        if (Key.Type != KeyType.Secp256k1 || !(derived ?? PublicKey.Parse(Key.Bytes.Span)).Is(out var key, out _))
            return null;
        if (part.Tweak is { } tweak)
        {
            var output = Tweaked(key, tweak);
            return MessageSignatures.Verify(SigningAlgorithm.Taproot, output.Span, digest, signature.Span)
                ? new SignaturePart(part.Path, output, signature)
                : null;
        }

        int? recoveryId = signature.Span is { Length: Compact + 1 } and [.., 0 or 1] ? signature.Span[Compact] : null;
        var isValid =
            signature.Length >= Compact
            && EcdsaSignature.FromCompact(signature.Span[..Compact], recoveryId).Is(out var ecdsa, out _)
            && ecdsa.IsLowS
            && (
                recoveryId is null
                    ? account is not null && signature.Length == Compact && key.Verify(digest, ecdsa)
                    : ecdsa.Recover(digest).Is(out var signer, out _) && signer.Equals(key)
            );
        return isValid
            ? new SignaturePart(part.Path, key.Compressed.ToArray(), signature[..Compact], account is null ? recoveryId : null)
            : null;
    }

    private bool VerifiesRsa(ReadOnlySpan<byte> signature)
    {
        using var rsa = RSA.Create();
        rsa.ImportSubjectPublicKeyInfo(Key.Bytes.Span, out _);
        if (Input.Algorithm == KeyAlgorithm.RsaPss)
            return rsa.VerifyHash(Input.Data.Span, signature, PssDigest.HashOf(Input.Data.Length).Value, RSASignaturePadding.Pss);
        var info = DigestInfo.Split(Input.Data.Span).Value;
        return rsa.VerifyHash(info.Digest, signature, info.Hash, RSASignaturePadding.Pkcs1);
    }

    private static ReadOnlyMemory<byte> Tweaked(PublicKey key, TaprootTweak tweak)
    {
        var inner = key.ToXOnly();
        var output = tweak.OutputOf(inner)?.Key ?? inner;
        return output.Bytes.ToArray();
    }

    private Outcome<SignResult.Signed> Assemble(SignResult.Signed signed)
    {
        if (Input.Algorithm.InPolicies == SigningAlgorithm.EthereumTransaction)
        {
            var signature = EcdsaSignature.FromCompact(signed.Parts[0].Signature.Span, signed.Parts[0].RecoveryId).Value;
            return signed with { Transaction = EthereumTransaction.DecodeUnsigned(Input.Data.Span).Value.EncodeSigned(signature) };
        }

        if (Input.Algorithm.InPolicies?.Family() is SignOnlyFamily family)
            return family
                .Combine(Input.Data.Span, [.. signed.Parts.Select(WithRecoveryId)])
                .Then<SignResult.Signed>(whole =>
                    signed with
                    {
                        Combined = whole,
                        Transaction = whole.IsComplete ? whole.Bytes : default(ReadOnlyMemory<byte>?),
                    }
                );
        if (Subject is not SigningSubject.Document { Account: not null } document)
            return signed;
        return SignedBitcoin
            .Of(document, Input.Path, Input.Data.Span, [.. signed.Parts.Select(part => new KeySignature(part.PublicKey, part.Signature))])
            .Then<SignResult.Signed>(bitcoin => signed with { Transaction = bitcoin.Transaction, Bitcoin = bitcoin });
    }

    public static KeySignature WithRecoveryId(SignaturePart part) =>
        new(part.PublicKey, part.RecoveryId is { } id ? (byte[])[.. part.Signature.Span, (byte)id] : part.Signature);
}
