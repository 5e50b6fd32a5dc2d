using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Client.Device;

/// <summary>What a node signed, verified against what the device itself read.</summary>
/// <param name="Parts">One signature, or one for each input of a Bitcoin transaction.</param>
/// <param name="Chain">The chain of a transaction, such as <c>eip155:1</c>.</param>
/// <param name="Transaction">The signed transaction, where it is one and is whole.</param>
/// <param name="Bitcoin">The signed PSBT, or a Bitcoin message's proof.</param>
public sealed record RemoteSignature(
    IReadOnlyList<PartSignature> Parts,
    string Chain,
    byte[]? Transaction = null,
    SignedBitcoin? Bitcoin = null
)
{
    private const int Compact = EcdsaSignature.CompactLength;

    internal static Outcome<RemoteSignature> Of(Signable subject, IReadOnlyList<PartSignature> parts)
    {
        if (!subject.Explain().Is(out var reading, out var refusal))
            return refusal;
        var verifies =
            subject.Algorithm == SigningAlgorithm.Ed25519
                ? parts is [var only] && Ed25519.Verify(only.PublicKey, subject.Content, only.Signature)
                : parts.Count > 0 && parts.Count == reading.Parts.Length && parts.Zip(reading.Parts, Verifies).All(holds => holds);
        if (!verifies)
            return new Refusal(RefusalCode.EnclaveFault, "what the node answered is no signature of what was asked");

        var signature = new RemoteSignature(parts, reading.Chain);
        if (subject.Algorithm == SigningAlgorithm.EthereumTransaction)
            return signature with
            {
                Transaction = EthereumTransaction.DecodeUnsigned(subject.Content).Value.EncodeSigned(EcdsaOf(parts[0]).Value),
            };
        return subject.Account is null
            ? signature
            : SignedBitcoin
                .Of(
                    subject.AsRequest(),
                    subject.Content,
                    [.. parts.Select(part => new KeySignature(part.PublicKey, part.Signature.AsMemory(0, Compact)))]
                )
                .Then<RemoteSignature>(signed => signature with { Transaction = signed.Transaction?.ToArray(), Bitcoin = signed });
    }

    private static Outcome<EcdsaSignature> EcdsaOf(PartSignature part) =>
        EcdsaSignature.FromCompact(part.Signature.AsSpan(0, Compact), part.Signature[Compact]);

    private static bool Verifies(PartSignature part, SigningPart asked) =>
        asked.Tweak is null
            ? part.Signature is { Length: Compact + 1 } and [.., 0 or 1]
                && EcdsaOf(part).Is(out var signature, out _)
                && signature.IsLowS
                && signature.Recover(asked.Digest.ToArray()).Is(out var signer, out _)
                && PublicBytes.Equal(signer.Compressed, part.PublicKey)
            : part.Signature.Length == Compact
                && XOnlyPublicKey.Parse(part.PublicKey).Is(out var key, out _)
                && key.Verify(asked.Digest.ToArray(), part.Signature);
}
