using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Signing;

/// <summary>Verifies one ECDSA signature on secp256k1 against the digest and the account that the grid has computed itself.</summary>
/// <param name="Digest">The digest.</param>
/// <param name="Path">The account's path below the key.</param>
/// <param name="PublicKey">The account's public key.</param>
/// <param name="Transaction">The transaction that the digest is of, if it is of one.</param>
internal sealed record EcdsaVerifier(Hash256 Digest, DerivationPath Path, PublicKey PublicKey, EthereumTransaction? Transaction)
{
    private const int CompactLength = 64;

    public static Outcome<EcdsaVerifier> Of(SigningIntent intent, ThresholdKey key) =>
        intent.Subject switch
        {
            SigningSubject.Digest digest => Of(digest.Value, intent.Path, null, key),
            SigningSubject.Message call when call.Algorithm == key.Kind.Algorithm() => Of(
                new Hash256(call.Bytes.Span),
                intent.Path,
                null,
                key
            ),
            SigningSubject.EthereumTransaction subject => EthereumTransaction
                .DecodeUnsigned(subject.Unsigned.Span)
                .Then(transaction => Of(transaction.SigningHash, intent.Path, transaction, key)),
            _ => new Refusal(RefusalCode.PolicyAlgorithm, "an ECDSA key signs a digest or a transaction, not a message"),
        };

    /// <summary>Adds the signers' parts. They verify under the key that they name, which must be the account that was asked for.</summary>
    public Outcome<SessionSignature> Sum(IReadOnlyList<ReadOnlyMemory<byte>> parts) =>
        EcdsaParts.Sum(parts, Digest).Is(out var sum, out var refusal)
            ? Verify([.. sum.Signature.Compact, (byte)sum.Signature.RecoveryId!.Value])
            : SessionSignature.Invalid(refusal.Detail);

    /// <summary>Reads and verifies r ‖ s ‖ v.</summary>
    public Outcome<SessionSignature> Verify(ReadOnlySpan<byte> result)
    {
        if (result.Length != CompactLength + 1 || result[CompactLength] > 3)
            return SessionSignature.Invalid("expected r, s and a recovery id, 65 bytes in all");
        var recoveryId = result[CompactLength];
        if (!EcdsaSignature.FromCompact(result[..CompactLength], recoveryId).Is(out var signature, out var refusal))
            return SessionSignature.Invalid(refusal.Detail);
        if (!signature.IsLowS || !PublicKey.Verify(Digest.AsSpan(), signature))
            return SessionSignature.Invalid("it does not verify");

        // Ethereum has no place for an R beyond the group order, which comes once in 2^127.
        if (Transaction is not null && recoveryId > 1)
            return SessionSignature.Invalid("Ethereum has no place for its recovery id");
        var report = new SignatureReport(
            Digest,
            signature.R.ToArray(),
            signature.S.ToArray(),
            recoveryId,
            PublicKey.Compressed.ToArray(),
            Path.ToString(),
            default,
            Transaction?.EncodeSigned(signature) ?? []
        );
        return new SessionSignature(result[..CompactLength].ToArray(), report.PublicKey) { Ecdsa = report };
    }

    private static Outcome<EcdsaVerifier> Of(Hash256 digest, DerivationPath path, EthereumTransaction? transaction, ThresholdKey key)
    {
        // The root of a BIP-32 tree as it is serialized: main network, no parent.
        var root = new WireWriter().U32(0x0488B21E).U8(0).U32(0).U32(0).Fixed(key.ChainCode.Span).Fixed(key.PublicKey.Span);
        return ExtendedPublicKey
            .FromBytes(root.Written)
            .Then(extended => ChildKeys.At(extended, path))
            .Then<EcdsaVerifier>(account => new EcdsaVerifier(digest, path, account.PublicKey, transaction));
    }
}
