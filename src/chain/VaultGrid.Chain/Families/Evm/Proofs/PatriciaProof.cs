namespace VaultGrid.Chain.Evm;

/// <summary>Follows a key down a Merkle Patricia trie (yellow paper, appendix D).</summary>
internal static class PatriciaProof
{
    private const int BranchItems = 17;

    public static Hash256 EmptyRoot { get; } = new(Keccak256.Hash(RlpItem.Of(UInt256.Zero).Encode()));

    /// <summary>The value under the hash of <paramref name="key"/>; null where the proof shows that there is none.</summary>
    /// <exception cref="NodeException">It shows neither.</exception>
    public static RlpItem? ValueOf(Hash256 root, ReadOnlySpan<byte> key, IEnumerable<byte[]> proof)
    {
        if (root == EmptyRoot)
            return null;

        // A node is found by its hash alone, so nothing is decoded that the root doesn't vouch for.
        var nodes = proof.ToLookup(node => new Hash256(Keccak256.Hash(node)));
        ReadOnlySpan<byte> path = Nibbles(Keccak256.Hash(key));
        var next = RlpItem.Of(root.AsSpan());
        while (next is not RlpItem.Bytes { Content.IsEmpty: true })
        {
            // A node shorter than a hash stands in its parent.
            var node = next is RlpItem.Bytes hash
                ? Rlp.Decode(nodes[new Hash256(hash.Content.Span)].FirstOrDefault() ?? throw Broken()).Value
                : next;
            if (node is RlpItem.List { Items.Count: BranchItems } branch && !path.IsEmpty)
            {
                next = branch.Items[path[0]];
                path = path[1..];
                continue;
            }

            if (node is not RlpItem.List { Items: [RlpItem.Bytes { Content.IsEmpty: false } prefix, var child] })
                throw Broken();

            // Appendix C: the first nibble tells a leaf from an extension, and whether a nibble of padding follows.
            var nibbles = Nibbles(prefix.Content.Span);
            var (isLeaf, steps) = ((nibbles[0] & 2) != 0, nibbles[(2 - (nibbles[0] & 1))..]);
            if (!path.StartsWith(steps))
                return null;
            path = path[steps.Length..];
            if (isLeaf)
                return path.IsEmpty && child is RlpItem.Bytes value ? Rlp.Decode(value.Content.Span).Value : throw Broken();
            next = child;
        }

        return null;
    }

    public static NodeException Broken() =>
        new(RefusalCode.ChainProof, "its proof doesn't lead from the block's state root to what it says");

    private static byte[] Nibbles(ReadOnlySpan<byte> bytes)
    {
        var nibbles = new byte[2 * bytes.Length];
        for (var i = 0; i < bytes.Length; i++)
            (nibbles[2 * i], nibbles[(2 * i) + 1]) = ((byte)(bytes[i] >> 4), (byte)(bytes[i] & 0xF));
        return nibbles;
    }
}
