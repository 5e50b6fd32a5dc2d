using VaultGrid.Crypto.Merkle;

namespace VaultGrid.Tunnels;

/// <summary>What a signer keeps beside its seed: the number of the next key, and the leaves of the trees in use.</summary>
/// <remarks>Store it, authenticated, before a signature leaves: a key that signs two digests lets others forge.</remarks>
public sealed class LamportSigner : IWired<LamportSigner>
{
    private readonly IReadOnlyList<Hash256>[] _leaves;

    private LamportSigner(LamportPublicKey key, uint next, IReadOnlyList<Hash256>[] leaves) =>
        (PublicKey, Next, _leaves) = (key, next, leaves);

    public LamportPublicKey PublicKey { get; }

    public uint Next { get; private set; }

    public uint Left => PublicKey.Capacity - Next;

    public static LamportSigner Create(SecretBytes seed, int height = LamportPublicKey.UsualHeight)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(height, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(height, LamportPublicKey.GreatestHeight);
        IReadOnlyList<Hash256>[] leaves = [.. Enumerable.Range(0, LamportPublicKey.Levels).Select(level => Grow(seed, level, 0, height))];
        return new(new LamportPublicKey(Climb(leaves[^1], 0, new WireWriter()), height), 0, leaves);
    }

    public static LamportSigner Read(ref WireReader reader) =>
        new(
            LamportPublicKey.Read(ref reader),
            reader.U32(),
            [
                .. reader.List(LamportPublicKey.Levels, (ref level) =>
                    level.List(1 << LamportPublicKey.GreatestHeight, (ref from) => from.Hash())
                ),
            ]
        );

    public void Write(WireWriter writer) =>
        writer.Put(PublicKey).U32(Next).List(_leaves, (level, leaves) => level.List(leaves, (to, leaf) => to.Hash(leaf)));

    /// <summary>Spends the key <see cref="Next"/>.</summary>
    public byte[] Sign(SecretBytes seed, Hash256 digest)
    {
        if (Left == 0)
            throw new InvalidOperationException("Every Lamport key is spent.");
        var (number, height, signature) = (Next++, PublicKey.Height, new WireWriter(LamportPublicKey.SignatureLimit));
        for (var level = 0; level < LamportPublicKey.Levels; level++)
        {
            var index = number >> (level * height);
            if (number > 0 && number % (1u << ((level + 1) * height)) == 0)
                _leaves[level] = Grow(seed, level, index, height);
            signature.Fixed(new LamportLeaf(level, index).Sign(seed, digest));
            digest = Climb(_leaves[level], (int)(index % (1u << height)), signature);
        }

        return signature.ToArray();
    }

    /// <summary>Passes over keys that may have signed since this state was stored.</summary>
    public void Skip(SecretBytes seed, uint count)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(count, Left);
        Next += count;
        var height = PublicKey.Height;
        for (var level = 0; level < LamportPublicKey.Levels - 1; level++)
            _leaves[level] = Grow(seed, level, Next >> ((level + 1) * height) << height, height);
    }

    /// <summary>Signs the root of another signer's trees with a key of the top tree, which must never sign anything else.</summary>
    internal byte[] Certify(SecretBytes seed, uint topKey, Hash256 root)
    {
        var signature = new WireWriter().Fixed(new LamportLeaf(LamportPublicKey.Levels - 1, topKey).Sign(seed, root));
        Climb(_leaves[^1], (int)topKey, signature);
        return signature.ToArray();
    }

    private static Hash256[] Grow(SecretBytes seed, int level, uint first, int height) =>
        [.. Enumerable.Range(0, 1 << height).Select(place => new LamportLeaf(level, first + (uint)place).Hash(seed))];

    // Writes the siblings on the way from a leaf to the root, which it returns.
    private static Hash256 Climb(IReadOnlyList<Hash256> row, int place, WireWriter path)
    {
        for (; row.Count > 1; place /= 2)
        {
            path.Hash(row[place ^ 1]);
            row = [.. row.Chunk(2).Select(pair => MerkleHash.Node(pair[0], pair[1]))];
        }

        return row[0];
    }
}
