using System.Security.Cryptography;

namespace VaultGrid.Client;

/// <summary>What was signed and by which key. Saved with its signatures, it lets anybody verify them again without a grid.</summary>
/// <param name="Input">What was signed.</param>
/// <param name="PublicKey">The key at the input's path, before any tweak; for Bitcoin's documents that of the account.</param>
/// <param name="Account">For Bitcoin's documents, the account whose children signed; otherwise null.</param>
public sealed record SignedInput(SignInput Input, ReadOnlyMemory<byte> PublicKey, ExtendedPublicKey? Account)
{
    /// <summary>Verifies saved signatures. Use the result's paths, keys and transaction, which are computed anew.</summary>
    /// <param name="parts">The signatures.</param>
    /// <param name="request">The request that asked for them; null for an own call.</param>
    /// <param name="document">The document that the request names; empty if none.</param>
    /// <param name="above">An extended public key above the signer, with its path; null leaves the signer unverified.</param>
    public Outcome<VerifiedSignature> Verify(
        IReadOnlyList<SignaturePart> parts,
        SignRequest? request,
        ReadOnlyMemory<byte> document,
        Crypto.Bitcoin.ExportedKey? above
    )
    {
        ArgumentNullException.ThrowIfNull(parts);
        var signer = SignatureVerifier.SignerBelow(above) with { Key = request?.Key };
        if (!Key(signer).Is(out var key, out var refusal))
            return refusal;
        if (request is null)
            signer = signer.WithoutRequest("no request was given");
        else if (!IsAskedBy(request, document))
            return ExpectedSignature.Wrong;

        try
        {
            return ExpectedSignature
                .Of(Input with { MayBeOfOtherAccount = true }, key)
                .Then(expected => expected.With(parts.Skip(1).Select(part => key with { Bytes = part.PublicKey })))
                .Then(expected => expected.VerifyAll([.. parts.Select(part => ExpectedSignature.WithRecoveryId(part).Signature)]))
                .Then<VerifiedSignature>(signed => new VerifiedSignature(Input.Algorithm, signed, signer));
        }
        catch (CryptographicException)
        {
            return ExpectedSignature.Wrong;
        }
    }

    private bool IsAskedBy(SignRequest request, ReadOnlyMemory<byte> document) =>
        SigningRequests.InputOf(request, document).Is(out var asked, out _)
        && asked.Algorithm == Input.Algorithm
        && asked.Path.Equals(Input.Path)
        && asked.Tweak.GetValueOrDefault() == Input.Tweak.GetValueOrDefault()
        && PublicBytes.Equal(asked.Data.Span, Input.Data.Span)
        && Equals(KeyBelow((request.Subject as SigningSubject.Document)?.Account), KeyBelow(Account));

    // A request may name the same account by a key of another depth.
    private PublicKey? KeyBelow(ExtendedPublicKey? account) =>
        account is not null && account.Depth <= Input.Path.Depth && account.Derive(Input.Path.Steps[account.Depth..]).Is(out var key, out _)
            ? key.PublicKey
            : null;

    private Outcome<PublicKeyInfo> Key(ExpectedSigner signer)
    {
        var needsAccount = Input.Algorithm.InPolicies is { } algorithm && SigningSubject.Document.HasAccount(algorithm);
        if (needsAccount != (Account is not null))
            return ExpectedSignature.Wrong;
        if (signer.KeyAt is { } keyAt)
            return keyAt(new DerivationPath(Input.Path.Steps[..Math.Min(Account?.Depth ?? int.MaxValue, Input.Path.Depth)]));

        // The verifier asks the type only whether it is RSA: the algorithm tells the curve.
        var isRsa = Input.Algorithm == KeyAlgorithm.RsaPss || Input.Algorithm == KeyAlgorithm.RsaPkcs1;
        return new PublicKeyInfo(isRsa ? KeyType.Rsa3072 : KeyType.Secp256k1, PublicKey, Account);
    }
}
