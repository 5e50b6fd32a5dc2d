namespace VaultGrid.Model;

/// <summary>What a key is asked to sign.</summary>
public abstract partial record SigningSubject
{
    private SigningSubject() { }

    /// <summary>A digest (32 bytes) that the enclave can't look into; only for keys whose policy allows raw digests.</summary>
    public sealed record Digest(Hash256 Value) : SigningSubject;

    /// <summary>A message of at most <see cref="Limit"/> bytes, for a raw algorithm.</summary>
    /// <remarks>For <c>ecdsa-secp256k1</c> only calls have one; requests have a <see cref="Digest"/>.</remarks>
    /// <param name="Algorithm">One of those algorithms.</param>
    /// <param name="Bytes">The message; for a taproot spend BIP-341's signature hash, for ECDSA a digest of 32 bytes.</param>
    /// <param name="Tweak">Which key of a taproot key signs; null for every other scheme.</param>
    public sealed record Message(SigningAlgorithm Algorithm, ReadOnlyMemory<byte> Bytes, TaprootTweak? Tweak) : SigningSubject
    {
        /// <summary>The longest message, in bytes.</summary>
        public const int Limit = 16 * 1024;

        /// <inheritdoc/>
        public bool Equals(Message? other) =>
            other is not null && Algorithm == other.Algorithm && Tweak == other.Tweak && PublicBytes.Equal(Bytes.Span, other.Bytes.Span);

        /// <inheritdoc/>
        public override int GetHashCode() => HashCode.Combine(Algorithm, Tweak, Bytes.Length);
    }

    /// <summary>
    /// What travels beside the request, which names it by hash: for subjects of any size that enclave and approvers decode themselves.
    /// </summary>
    /// <param name="Algorithm">What it is and how it is signed.</param>
    /// <param name="Hash">SHA-256 of its bytes.</param>
    /// <param name="Account">
    /// For Bitcoin the account that its addresses belong to: its extended public key tells an approver what is change. An enclave refuses a
    /// request that names another than the key's own.
    /// </param>
    public sealed record Document(SigningAlgorithm Algorithm, Hash256 Hash, ExtendedPublicKey? Account = null) : SigningSubject
    {
        /// <summary>The most bytes.</summary>
        public const int Limit = 2 * 1024 * 1024;

        /// <summary>
        /// For a transaction that pays an address of the signing key: that address's path. Enclaves derive it for permits with a path
        /// behind <c>to</c>; it proves nothing to anybody else.
        /// </summary>
        public DerivationPath? PayeePath { get; init; }

        /// <summary>True where it may take several signatures, so that its answer is a list of them.</summary>
        public bool IsSignedInParts => Algorithm.Form() is { HasAccount: true } or { HasCosigners: true };

        /// <summary>
        /// True for algorithms whose subjects always travel so; an Ethereum transaction does where a request has no room for it.
        /// </summary>
        public static bool IsFor(SigningAlgorithm algorithm) => algorithm.Form() is { Inline: null };

        /// <summary>True where a request names the account.</summary>
        public static bool HasAccount(SigningAlgorithm algorithm) => algorithm.Form() is { HasAccount: true };
    }

    /// <summary>Many subjects under one approval. Their list travels beside the request (<see cref="BatchDocument"/>).</summary>
    /// <param name="Algorithm"><c>ecdsa-secp256k1</c> for digests, or <c>ethereum-transaction</c>.</param>
    /// <param name="Root">The Merkle root of the items.</param>
    /// <param name="Count">How many there are.</param>
    public sealed record Batch(SigningAlgorithm Algorithm, Hash256 Root, int Count) : SigningSubject;
}
