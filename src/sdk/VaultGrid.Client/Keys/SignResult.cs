using VaultGrid.Model.Effects;

namespace VaultGrid.Client;

/// <summary>The result of signing with any key: <see cref="Signed"/> or <see cref="AwaitingApproval"/>.</summary>
public abstract record SignResult
{
    private SignResult() { }

    /// <summary>The input is signed, and the signatures are verified.</summary>
    /// <param name="Parts">
    /// One signature; for a PSBT one for each input of the account, and for Solana one for each account that signs.
    /// </param>
    public sealed record Signed(IReadOnlyList<SignaturePart> Parts) : SignResult
    {
        /// <summary>What was signed and by which key, to verify the parts again; null for a batch of digests.</summary>
        public SignedInput? Input { get; init; }

        /// <summary>
        /// The signed transaction for the network; null for other inputs, and while others must sign.
        /// </summary>
        public ReadOnlyMemory<byte>? Transaction { get; init; }

        /// <summary>The signed PSBT, or the proof of a Bitcoin message; null for other inputs.</summary>
        public SignedBitcoin? Bitcoin { get; init; }

        /// <summary>A Solana or Tron transaction with its id, also while others must sign; null for other inputs.</summary>
        public SignedTransaction? Combined { get; init; }

        /// <summary>
        /// Why what it pays may be lost, such as a token's own contract as the payee. Read these before you send the transaction.
        /// </summary>
        public IReadOnlyList<string> Warnings { get; init; } = [];

        // The grid also knows the tokens of today's policy. It can add to what was read here, and take nothing away.
        internal Signed WarnedBy(RequestStatus answer) => this with { Warnings = [.. Warnings.Union(answer.Warnings ?? [])] };
    }

    /// <summary>Nothing is signed yet. Keep <paramref name="Request"/> for <see cref="IKey.ResumeAsync"/>.</summary>
    /// <param name="Id">The id under which the grid has filed it; for an isolated key the hash of the instruction.</param>
    /// <param name="Request">
    /// The request's JSON. For an isolated key it is the proposal's text, to which devices add their approvals: resume with what they
    /// return.
    /// </param>
    /// <param name="Expires">The last moment at which it can be signed.</param>
    /// <param name="Approvals">The number of approvals so far.</param>
    public sealed record AwaitingApproval(string Id, ReadOnlyMemory<byte> Request, DateTimeOffset Expires, int Approvals) : SignResult
    {
        /// <summary>The enclave's reason, such as the end of a rule's delay; null if it has too few approvals to be asked.</summary>
        public Refusal? Reason { get; init; }
    }
}

/// <summary>One signature.</summary>
/// <param name="Path">The path that signed.</param>
/// <param name="PublicKey">The key that it verifies under, as <see cref="KeyType"/> says; for BIP-340 the tweaked x, 32 bytes.</param>
/// <param name="Signature">
/// r ‖ s with a low s for ECDSA on secp256k1, DER for P-256, R ‖ z of RFC 9591 for <c>schnorr</c>, and the standard form for the others.
/// </param>
/// <param name="RecoveryId">0 or 1 for ECDSA on secp256k1, except in Bitcoin's documents; otherwise null.</param>
public sealed record SignaturePart(
    DerivationPath Path,
    ReadOnlyMemory<byte> PublicKey,
    ReadOnlyMemory<byte> Signature,
    int? RecoveryId = null
);
