namespace VaultGrid.Dpk;

/// <summary>An account's signature in a message: r, s and the recovery id.</summary>
internal static class AccountSignature
{
    public const int Length = EcdsaSignature.CompactLength + 1;

    public static byte[] ToBytes(EcdsaSignature signature) => [.. signature.Compact, (byte)signature.RecoveryId!.Value];

    public static bool IsBy(EthereumAddress signer, Hash256 digest, ReadOnlySpan<byte> bytes) =>
        bytes is { Length: Length } and [.., 0 or 1]
        && EcdsaSignature.FromCompact(bytes[..^1], bytes[^1]).Is(out var signature, out _)
        && signature.IsLowS
        && signature.Recover(digest.AsSpan()).Is(out var key, out _)
        && EthereumAddress.Of(key) == signer;
}
