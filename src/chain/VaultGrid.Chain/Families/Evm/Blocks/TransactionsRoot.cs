namespace VaultGrid.Chain.Evm;

/// <summary>The root of the trie of a block's transactions (yellow paper, appendix D), from their members in JSON-RPC.</summary>
internal static class TransactionsRoot
{
    private const string Call = "gas to value input",
        Market = $"chainId nonce maxPriorityFeePerGas maxFeePerGas {Call} accessList",
        Signature = "yParity r s";

    // By type: the first format, EIP-2930, 1559, 4844 and 7702, and the OP Stack's deposits.
    private static readonly Dictionary<ulong, string> Members = new()
    {
        [0] = $"nonce gasPrice {Call} v r s",
        [1] = $"chainId nonce gasPrice {Call} accessList {Signature}",
        [2] = $"{Market} {Signature}",
        [3] = $"{Market} maxFeePerBlobGas blobVersionedHashes {Signature}",
        [4] = $"{Market} authorizationList {Signature}",
        [0x7e] = "sourceHash from to mint value gas isSystemTx input",
    };

    /// <summary>Null where a transaction is of an unknown type.</summary>
    public static Hash256? Of(IEnumerable<JsonElement> transactions)
    {
        var leaves = new List<(byte[] Path, byte[] Value)>();
        foreach (var transaction in transactions)
        {
            var type = transaction.Member("type")?.Count() ?? 0;
            if (!Members.TryGetValue(type, out var members))
                return null;
            var encoded = ListOf(transaction, members).Encode();
            leaves.Add((Nibbles(RlpItem.Of((ulong)leaves.Count).Encode()), type == 0 ? encoded : [(byte)type, .. encoded]));
        }

        return new Hash256(Keccak256.Hash(NodeOf(leaves, depth: 0).Encode()));
    }

    private static RlpItem ListOf(JsonElement json, string members) =>
        RlpItem.ListOf(members.Split(' ').Select(name => ItemOf(json, name)));

    // Older nodes name a typed transaction's parity v. Whatever is left out is zero or empty, and RLP spells both alike.
    private static RlpItem ItemOf(JsonElement json, string name) =>
        (json.Member(name) ?? (name == "yParity" ? json.Member("v") : null)) is not { } value
            ? RlpItem.Of([])
            : name switch
            {
                "to" or "from" or "address" or "input" or "sourceHash" => RlpItem.Of(value.Bytes()),
                "storageKeys" or "blobVersionedHashes" => Each(value, word => RlpItem.Of(word.Bytes())),
                "accessList" => Each(value, entry => ListOf(entry, "address storageKeys")),
                "authorizationList" => Each(value, entry => ListOf(entry, $"chainId address nonce {Signature}")),
                "isSystemTx" => RlpItem.Of(value.GetBoolean() ? 1ul : 0ul),
                _ => RlpItem.Of(value.Number()),
            };

    private static RlpItem Each(JsonElement list, Func<JsonElement, RlpItem> item) => RlpItem.ListOf(list.EnumerateArray().Select(item));

    // No key is the start of another, so a branch has no value.
    private static RlpItem NodeOf(List<(byte[] Path, byte[] Value)> leaves, int depth)
    {
        if (leaves is not [var first, ..])
            return RlpItem.Of([]);
        if (leaves.Count == 1)
            return RlpItem.ListOf(PathOf(first.Path[depth..], isLeaf: true), RlpItem.Of(first.Value));

        var shared = leaves.Min(leaf => leaf.Path.AsSpan().CommonPrefixLength(first.Path));
        if (shared > depth)
            return RlpItem.ListOf(PathOf(first.Path[depth..shared], isLeaf: false), LinkTo(NodeOf(leaves, shared)));
        var branches = Enumerable.Range(0, 17).Select(nibble => leaves.FindAll(leaf => leaf.Path[depth] == nibble));
        return RlpItem.ListOf(branches.Select(branch => LinkTo(NodeOf(branch, depth + 1))));
    }

    private static RlpItem LinkTo(RlpItem node) => node.EncodedLength < Keccak256.Size ? node : RlpItem.Of(Keccak256.Hash(node.Encode()));

    // Hex-prefix encoding (appendix C).
    private static RlpItem PathOf(byte[] nibbles, bool isLeaf)
    {
        var flags = (byte)(isLeaf ? 2 : 0);
        byte[] all = nibbles.Length % 2 == 1 ? [(byte)(flags + 1), .. nibbles] : [flags, 0, .. nibbles];
        return RlpItem.Of([.. all.Chunk(2).Select(pair => (byte)((pair[0] << 4) | pair[1]))]);
    }

    private static byte[] Nibbles(byte[] key) => [.. key.SelectMany(both => new[] { (byte)(both >> 4), (byte)(both & 0xf) })];
}
