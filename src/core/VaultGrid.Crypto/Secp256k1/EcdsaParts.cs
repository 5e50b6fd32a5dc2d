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

    /// <summary>Adds the parts of all signers of a key on secp256k1, and verifies the signature.</summary>
    /// <param name="parts">One for each signer, in any order.</param>
    /// <param name="digest">What was signed.</param>
    /// <returns>
    /// The signature, with low s and its recovery id, and the key X′ that it verifies under, which the caller compares with the account
    /// that was asked for; or <see cref="RefusalCode.InputMalformed"/>. Nobody can tell whose part was bad.
    /// </returns>
    public static Outcome<(EcdsaSignature Signature, PublicKey Key)> Sum(IReadOnlyList<ReadOnlyMemory<byte>> parts, Hash256 digest)
    {
        if (!Add(PrimeGroup.Secp256k1, parts).Is(out var sum, out var refusal))
            return refusal;
        var signature = EcdsaSignature.FromCompact([.. sum.R.Bytes, .. sum.S.Bytes], recoveryId: sum.Nonce.Bytes[0] & 1).Value;

        // Recovery gives (s·R − h·G)/r, which is X′ exactly if (h·G + r·X′)/s = R. That checks the point: its x alone would let −s pass.
        return signature.Recover(digest.AsSpan()).Is(out var key, out _) && PublicBytes.Equal(key.Compressed, sum.Key.Span)
            ? (signature.ToLowS(), key)
            : Invalid("their sum does not verify");
    }

    /// <summary>As <see cref="Sum"/>, for a key on P-256. The signature is in DER (RFC 3279), with low s.</summary>
    public static Outcome<(byte[] Signature, P256PublicKey Key)> SumP256(IReadOnlyList<ReadOnlyMemory<byte>> parts, Hash256 digest)
    {
        var group = PrimeGroup.P256;
        if (!Add(group, parts).Is(out var sum, out var refusal))
            return refusal;
        var inverse = sum.S.Invert();
        if (
            !group.Decode(sum.Key.Span).Is(out var key, out _)
            || !group.CombineVarTime(group.Reduce(digest.AsSpan()) * inverse, key, sum.R * inverse).Equals(sum.Nonce)
        )
            return Invalid("their sum does not verify");
        var negated = -sum.S;
        var low = sum.S.Bytes.SequenceCompareTo(negated.Bytes) < 0 ? sum.S : negated;
        return (DeviceKeyInfo.Signature(sum.R.Bytes, low.Bytes), P256PublicKey.Of(key));
    }

    private static Outcome<Unverified> Add(PrimeGroup group, IReadOnlyList<ReadOnlyMemory<byte>> parts)
    {
        ArgumentNullException.ThrowIfNull(parts);
        if (parts.Count == 0 || parts.Any(part => part.Length != Length))
            return Invalid($"expected one or more parts of {Length} bytes");
        var points = parts[0][..PointsLength];
        var (u, w) = (group.Zero, group.Zero);
        foreach (var part in parts)
        {
            if (!PublicBytes.Equal(points.Span, part.Span[..PointsLength]))
                return Invalid("the signers name different nonce points or keys");
            if (
                !group.DecodeScalar(part.Span[PointsLength..^PrimeGroup.ScalarLength]).Is(out var ownU, out _)
                || !group.DecodeScalar(part.Span[^PrimeGroup.ScalarLength..]).Is(out var ownW, out _)
            )
                return Invalid("a number is not below the group's order");
            (u, w) = (u + ownU, w + ownW);
        }

        if (
            !group.Decode(points.Span[..group.ElementLength]).Is(out var nonce, out _)
            || !group.DecodeScalar(nonce.Bytes[1..]).Is(out var r, out _)
        )
            return Invalid("the nonce point is not on the curve, or its x is not below the group's order");
        var s = w * u.Invert();
        return r.IsZero || s.IsZero ? Invalid("r or s is zero") : new Unverified(nonce, points[group.ElementLength..], r, s);
    }

    private static Refusal Invalid(string why) => new(RefusalCode.InputMalformed, $"the parts give no ECDSA signature: {why}");

    private sealed record Unverified(GroupElement Nonce, ReadOnlyMemory<byte> Key, PublicScalar R, PublicScalar S);
}
