namespace VaultGrid.Dpk;

/// <summary>What the registry lists for a device.</summary>
/// <param name="Agreement">Others encrypt to this key.</param>
/// <param name="Signing">The device signs with this one.</param>
/// <param name="Certified">SHA-256 of the SubjectPublicKeyInfo in the device's certificate; null where it has none.</param>
public sealed record DevicePublicKey(P256PublicKey Agreement, P256PublicKey Signing, Hash256? Certified)
{
    /// <summary>Five words: x and y of each key, and the hash or zeros.</summary>
    public const int Length = 160;

    private const int PointLength = 64;

    /// <summary>Keccak-256 of the bytes: what the owner approves.</summary>
    public Hash256 Hash => new(Keccak256.Hash(ToBytes()));

    /// <summary>The contract's <c>publicKey</c>.</summary>
    public byte[] ToBytes() => [.. Agreement.Bytes[1..], .. Signing.Bytes[1..], .. Certified.GetValueOrDefault().ToArray()];

    /// <summary>Reads it; both points must lie on the curve.</summary>
    public static Outcome<DevicePublicKey> Parse(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length != Length)
            return new Refusal(RefusalCode.InputMalformed, $"a device's public key has {Length} bytes");
        if (
            !PointOf(bytes[..PointLength]).Is(out var agreement, out var refusal)
            || !PointOf(bytes.Slice(PointLength, PointLength)).Is(out var signing, out refusal)
        )
            return refusal;
        var certified = new Hash256(bytes[^Hash256.Length..]);
        return new DevicePublicKey(agreement, signing, certified == default ? null : certified);
    }

    internal static Outcome<P256PublicKey> PointOf(ReadOnlySpan<byte> coordinates) => P256PublicKey.Parse([4, .. coordinates]);
}
