namespace VaultGrid.Chain.Evm;

/// <summary>
/// An account and some of its storage, proven against a block's state root (EIP-1186). An account that doesn't exist is proven empty.
/// </summary>
/// <param name="Header">The block.</param>
/// <param name="Nonce">The account's next nonce.</param>
/// <param name="Balance">Its balance in wei.</param>
/// <param name="StorageRoot">The root of its storage.</param>
/// <param name="CodeHash">Keccak-256 of its code.</param>
/// <param name="Values">The word in each slot that was asked for, in that order.</param>
public sealed record ProvenAccount(
    BlockHeader Header,
    ulong Nonce,
    UInt256 Balance,
    Hash256 StorageRoot,
    Hash256 CodeHash,
    IReadOnlyList<Hash256> Values
)
{
    internal static ProvenAccount Of(JsonElement answer, BlockHeader header, EthereumAddress address, IReadOnlyList<Hash256> slots)
    {
        ProvenAccount account = PatriciaProof.ValueOf(header.StateRoot, address.AsSpan(), Nodes(answer, "accountProof")) switch
        {
            null => new(header, 0, 0, PatriciaProof.EmptyRoot, new(Keccak256.Hash([])), []),
            RlpItem.List { Items: [var count, var balance, RlpItem.Bytes storage, RlpItem.Bytes code] }
                when Number(count).TryToUInt64(out var nonce) => new(
                header,
                nonce,
                Number(balance),
                new(storage.Content.Span),
                new(code.Content.Span),
                []
            ),
            _ => throw PatriciaProof.Broken(),
        };

        var proofs = answer.GetProperty("storageProof");
        if (proofs.GetArrayLength() != slots.Count || answer.Number("balance") != account.Balance)
            throw PatriciaProof.Broken();
        return account with { Values = [.. slots.Zip(proofs.EnumerateArray(), account.WordAt)] };
    }

    /// <summary>The nonce that an answer of <c>eth_getProof</c> proves under a state root.</summary>
    internal static ulong NonceOf(JsonElement answer, Hash256 root, EthereumAddress address)
    {
        // Chains that keep no state root name the empty one, which would prove every account unused.
        if (!BeginsAt(answer, root))
            throw PatriciaProof.Broken();

        // Some chains keep more than Ethereum's four fields in an account.
        return PatriciaProof.ValueOf(root, address.AsSpan(), Nodes(answer, "accountProof")) switch
        {
            null => 0,
            RlpItem.List { Items: [var count, ..] } when Number(count).TryToUInt64(out var nonce) => nonce,
            _ => throw PatriciaProof.Broken(),
        };
    }

    /// <summary>True where an answer of <c>eth_getProof</c> has the node that a state root is the hash of.</summary>
    internal static bool BeginsAt(JsonElement answer, Hash256 root) =>
        Nodes(answer, "accountProof").Any(node => new Hash256(Keccak256.Hash(node)) == root);

    private static IEnumerable<byte[]> Nodes(JsonElement json, string name) =>
        json.GetProperty(name).EnumerateArray().Select(node => node.Bytes());

    private static UInt256 Number(RlpItem item) =>
        item is RlpItem.Bytes bytes ? UInt256.FromBigEndian(bytes.Content.Span) : throw PatriciaProof.Broken();

    private Hash256 WordAt(Hash256 slot, JsonElement proof)
    {
        var value = PatriciaProof.ValueOf(StorageRoot, slot.AsSpan(), Nodes(proof, "proof")) is { } item ? Number(item) : 0;
        return value == proof.Number("value") ? Abi.Word(value) : throw PatriciaProof.Broken();
    }
}
