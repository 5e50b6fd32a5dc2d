namespace VaultGrid.Grains.Signing;

/// <summary>The public side of one version of a dealt or shared key.</summary>
/// <param name="Kind">Its kind, which names its protocol.</param>
/// <param name="Hash">The hash of its birth record.</param>
/// <param name="ShareVersion">The version of the shares.</param>
/// <param name="Threshold">The number of signers: t, or f + 1.</param>
/// <param name="PublicKey">The root's public key.</param>
/// <param name="ChainCode">The root's chain code, where the grid derives children itself; else empty.</param>
internal sealed record ThresholdKey(
    KeyKind Kind,
    Hash256 Hash,
    uint ShareVersion,
    int Threshold,
    ReadOnlyMemory<byte> PublicKey,
    ReadOnlyMemory<byte> ChainCode = default
);
