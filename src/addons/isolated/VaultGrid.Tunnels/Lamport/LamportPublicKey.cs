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

    /// <summary>Bytes of the longest signature of a later generation, which has one level more.</summary>
    public const int RenewedSignatureLimit = SignatureLimit / Levels * (Levels + 1);

    /// <summary>How many digests one generation of keys can sign.</summary>
    public uint Capacity => 1u << (Levels * Height);

    /// <summary>How many numbers lie under one key of the top tree.</summary>
    internal uint UnderTopKey => Capacity >> Height;

    /// <summary>How many digests are signed before the first renewal.</summary>
    internal uint FirstGeneration => Capacity - (RenewingKeys * UnderTopKey);

    /// <summary>How many generations follow the first: as many as have a top key, and numbers of 32 bits.</summary>
    internal uint Renewals => Math.Min(RenewingKeys, (uint.MaxValue / Capacity) - 1);

    private uint RenewingKeys => Math.Max(1, (1u << Height) / 4);

    public static LamportPublicKey Read(ref WireReader reader)
    {
        var key = new LamportPublicKey(reader.Hash(), reader.U8());
        if (key.Height is < 1 or > GreatestHeight)
            reader.Fail("the height of its trees is out of range");
        return key;
    }

    public void Write(WireWriter writer) => writer.Hash(Root).U8((byte)Height);

    /// <summary>
    /// True where the key with this number signed the digest. Numbers from <see cref="Capacity"/> on are of later generations.
    /// </summary>
    public bool Verifies(uint number, Hash256 digest, ReadOnlySpan<byte> signature)
    {
        var (generation, within) = uint.DivRem(number, Capacity);
        var levels = generation == 0 ? Levels : Levels + 1;
        if (generation > Renewals || signature.Length != levels * (LamportLeaf.SignatureLength + (Height * Hash256.Length)))
            return false;
        var reader = new WireReader(signature);
        for (var level = 0; level < Levels; level++)
            digest = RootOver(new LamportLeaf(level, within >> (level * Height)), digest, ref reader);
        if (generation > 0)
            digest = RootOver(new LamportLeaf(Levels - 1, TopKeyOf(generation)), digest, ref reader);
        return digest == Root;
    }

    /// <summary>The key of the top tree that signs the root of a later generation.</summary>
    internal uint TopKeyOf(uint generation) => (FirstGeneration / UnderTopKey) + generation - 1;

    private Hash256 RootOver(LamportLeaf leaf, Hash256 digest, ref WireReader signature)
    {
        var hash = leaf.Recover(signature.Fixed(LamportLeaf.SignatureLength), digest);
        for (var (step, place) = (0, leaf.Index); step < Height; step++, place >>= 1)
            hash = place % 2 == 0 ? MerkleHash.Node(hash, signature.Hash()) : MerkleHash.Node(signature.Hash(), hash);
        return hash;
    }
}
