using VaultGrid.Crypto.Merkle;

namespace VaultGrid.Tunnels;

/// <summary>
/// The root over three levels of Merkle trees of Lamport keys: a key of the lowest signs a digest, a key of each other the root below it.
/// </summary>
public sealed record LamportPublicKey(Hash256 Root, int Height) : IWired<LamportPublicKey>
{
    public const int Levels = 3,
        UsualHeight = 8,
        GreatestHeight = 10;

    /// <summary>Bytes of the longest signature.</summary>
    public const int SignatureLimit = Levels * (LamportLeaf.SignatureLength + (GreatestHeight * Hash256.Length));

    /// <summary>How many digests it signs.</summary>
    public uint Capacity => 1u << (Levels * Height);

    public static LamportPublicKey Read(ref WireReader reader)
    {
        var key = new LamportPublicKey(reader.Hash(), reader.U8());
        if (key.Height is < 1 or > GreatestHeight)
            reader.Fail("the height of its trees is out of range");
        return key;
    }

    public void Write(WireWriter writer) => writer.Hash(Root).U8((byte)Height);

    /// <summary>True where the key with this number signed the digest.</summary>
    public bool Verifies(uint number, Hash256 digest, ReadOnlySpan<byte> signature)
    {
        if (number >= Capacity || signature.Length != Levels * (LamportLeaf.SignatureLength + (Height * Hash256.Length)))
            return false;
        var reader = new WireReader(signature);
        for (var level = 0; level < Levels; level++)
        {
            digest = new LamportLeaf(level, number).Recover(reader.Fixed(LamportLeaf.SignatureLength), digest);
            for (var step = 0; step < Height; step++, number >>= 1)
                digest = number % 2 == 0 ? MerkleHash.Node(digest, reader.Hash()) : MerkleHash.Node(reader.Hash(), digest);
        }

        return digest == Root;
    }
}
