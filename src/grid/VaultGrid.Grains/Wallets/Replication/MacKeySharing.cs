using System.Numerics;
using System.Security.Cryptography;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Shares the MAC key of <see cref="LedgerMacs"/> among the log's nodes, by Shamir's scheme with a threshold of two. The line's slope is a
/// hash of the key, so a recovered key can be checked against its shares.
/// </summary>
internal static class MacKeySharing
{
    private static readonly BigInteger Prime = BigInteger.Pow(2, 255) - 19;

    public static Hash256 Generate() => ReduceModPrime(new BigInteger(RandomNumberGenerator.GetBytes(Hash256.Length), isUnsigned: true));

    public static Hash256 ShareOf(Hash256 key, NodeId node) =>
        ReduceModPrime(ToBigInteger(key) + (ToBigInteger(Hash256.Of("ledger-slope", key.AsSpan())) * XCoordinateOf(node)));

    /// <summary>Interpolates the key. Returns null unless these are two different nodes' shares of the same key.</summary>
    public static Hash256? Recover(NodeId node, Hash256 share, NodeId other, Hash256 otherShare)
    {
        if (node == other)
            return null;
        var slope =
            (ToBigInteger(share) - ToBigInteger(otherShare))
            * BigInteger.ModPow(XCoordinateOf(node) - XCoordinateOf(other), Prime - 2, Prime);
        var key = ReduceModPrime(ToBigInteger(share) - (slope * XCoordinateOf(node)));
        return ShareOf(key, node) == share ? key : null;
    }

    private static BigInteger XCoordinateOf(NodeId node) => ((BigInteger)node.Cluster.Number << 32) + node.Index + 1;

    private static BigInteger ToBigInteger(Hash256 bytes) => new(bytes.AsSpan(), isUnsigned: true);

    private static Hash256 ReduceModPrime(BigInteger number)
    {
        var bytes = new byte[Hash256.Length];
        (((number % Prime) + Prime) % Prime).ToByteArray(isUnsigned: true).CopyTo(bytes, 0);
        return new Hash256(bytes);
    }
}
