using System.Numerics;
using System.Security.Cryptography;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Keys for <see cref="LedgerSeals"/>, which any two holders can give back and no single one knows: Shamir's scheme with a line. Its slope
/// is a hash of the key, so two pieces show whether they belong together.
/// </summary>
internal static class SealKeys
{
    private static readonly BigInteger Prime = BigInteger.Pow(2, 255) - 19;

    public static Hash256 Draw() => Reduced(new BigInteger(RandomNumberGenerator.GetBytes(Hash256.Length), isUnsigned: true));

    public static Hash256 PieceOf(Hash256 key, NodeId node) =>
        Reduced(NumberOf(key) + (NumberOf(Hash256.Of("ledger-slope", key.AsSpan())) * PlaceOf(node)));

    /// <summary>Null unless these are two nodes' pieces of one key.</summary>
    public static Hash256? Join(NodeId node, Hash256 piece, NodeId other, Hash256 otherPiece)
    {
        if (node == other)
            return null;
        var slope = (NumberOf(piece) - NumberOf(otherPiece)) * BigInteger.ModPow(PlaceOf(node) - PlaceOf(other), Prime - 2, Prime);
        var key = Reduced(NumberOf(piece) - (slope * PlaceOf(node)));
        return PieceOf(key, node) == piece ? key : null;
    }

    private static BigInteger PlaceOf(NodeId node) => ((BigInteger)node.Cluster.Number << 32) + node.Index + 1;

    private static BigInteger NumberOf(Hash256 bytes) => new(bytes.AsSpan(), isUnsigned: true);

    private static Hash256 Reduced(BigInteger number)
    {
        var bytes = new byte[Hash256.Length];
        (((number % Prime) + Prime) % Prime).ToByteArray(isUnsigned: true).CopyTo(bytes, 0);
        return new Hash256(bytes);
    }
}
