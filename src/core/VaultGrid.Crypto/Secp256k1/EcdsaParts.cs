using VaultGrid.Crypto.Groups;

namespace VaultGrid.Crypto;

/// <summary>
/// The parts of an ECDSA signature that threshold signers deliver, R ‖ X′ ‖ u_i ‖ w_i each (Dkls/SPEC.md, "The sum"). Adding them takes no
/// secret, so it is here and not with the protocol: a coordinator links no code that handles shares.
/// </summary>
public static class EcdsaParts
{
    /// <summary>Bytes of one part.</summary>
    public const int Length = PointsLength + (2 * PrimeGroup.ScalarLength);

    private const int PointsLength = 2 * PublicKey.CompressedLength;

    private static readonly PrimeGroup Group = PrimeGroup.Secp256k1;

    /// <summary>Adds the parts of all signers, and verifies the signature.</summary>
    /// <param name="parts">One for each signer, in any order.</param>
    /// <param name="digest">What was signed.</param>
    /// <returns>
    /// The signature, with low s and its recovery id, and the key X′ that it verifies under, which the caller compares with the account
    /// that was asked for; or <see cref="RefusalCode.InputMalformed"/>. Nobody can tell whose part was bad.
    /// </returns>
    public static Outcome<(EcdsaSignature Signature, PublicKey Key)> Sum(IReadOnlyList<ReadOnlyMemory<byte>> parts, Hash256 digest)
    {
        ArgumentNullException.ThrowIfNull(parts);
        if (parts.Count == 0 || parts.Any(part => part.Length != Length))
            return Invalid($"expected one or more parts of {Length} bytes");
        var points = parts[0].Span[..PointsLength];
        var (u, w) = (Group.Zero, Group.Zero);
        foreach (var part in parts)
        {
            if (!PublicBytes.Equal(points, part.Span[..PointsLength]))
                return Invalid("the signers name different nonce points or keys");
            if (
                !Group.DecodeScalar(part.Span[PointsLength..^PrimeGroup.ScalarLength]).Is(out var ownU, out _)
                || !Group.DecodeScalar(part.Span[^PrimeGroup.ScalarLength..]).Is(out var ownW, out _)
            )
                return Invalid("a number is not below the group's order");
            (u, w) = (u + ownU, w + ownW);
        }

        if (
            !Group.Decode(points[..PublicKey.CompressedLength]).Is(out var nonce, out _)
            || !Group.DecodeScalar(nonce.Bytes[1..]).Is(out var r, out _)
        )
            return Invalid("the nonce point is not on the curve, or its x is not below the group's order");
        var s = w * u.Invert();
        if (!EcdsaSignature.FromCompact([.. r.Bytes, .. s.Bytes], recoveryId: nonce.Bytes[0] & 1).Is(out var signature, out _))
            return Invalid("r or s is zero");

        // Recovery gives (s·R − h·G)/r, which is X′ exactly if (h·G + r·X′)/s = R. That checks the point: its x alone would let −s pass.
        return
            signature.Recover(digest.AsSpan()).Is(out var key, out _)
            && PublicBytes.Equal(key.Compressed, points[PublicKey.CompressedLength..])
            ? (signature.ToLowS(), key)
            : Invalid("their sum does not verify");
    }

    private static Refusal Invalid(string why) => new(RefusalCode.InputMalformed, $"the parts give no ECDSA signature: {why}");
}
