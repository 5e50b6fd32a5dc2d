namespace VaultGrid.Client;

/// <summary>
/// An answer that has passed <see cref="SignatureVerifier"/>, and that nothing else can make. Signatures, digests, paths, keys, the
/// address and the signed transaction are verified. Which nodes signed remains the grid's word.
/// </summary>
public sealed class VerifiedSignature
{
    internal VerifiedSignature(KeyAlgorithm algorithm, SignResult.Signed signed, ExpectedSigner? signer) =>
        (Algorithm, Signed, Unverified, Key, IsSignerVerified) = (
            algorithm,
            signed,
            signer?.Unverified,
            signer?.Key,
            signer is not { KeyAt: null }
        );

    /// <summary>The algorithm that was asked for.</summary>
    public KeyAlgorithm Algorithm { get; }

    /// <summary>The signatures and the signed transaction, in the form that <see cref="IKey"/> gives.</summary>
    public SignResult.Signed Signed { get; }

    /// <summary>
    /// What could not be verified, and why: for example the signer, without pins or after the key's deletion. Null if the key that was
    /// asked has signed what was asked.
    /// </summary>
    public string? Unverified { get; }

    /// <summary>False if the signature was verified only under the public key that came with it.</summary>
    public bool IsSignerVerified { get; }

    /// <summary>The key that the request names, by the hash of its creation record; null without a request.</summary>
    public Hash256? Key { get; }

    /// <summary>The answer for a digest, an Ethereum document or a Tron transaction; otherwise null.</summary>
    public SignatureStatus? Ecdsa { get; internal init; }

    /// <summary>The answer for a raw message; otherwise null.</summary>
    public MessageSignatureStatus? Message { get; internal init; }

    /// <summary>The answer for a Bitcoin document, a Solana transaction or a batch of digests; otherwise null.</summary>
    public IReadOnlyList<PartSignatureStatus>? Parts { get; internal init; }
}
