using System.Buffers.Binary;

namespace VaultGrid.Dpk;

/// <summary>
/// Believes no node: reads the contract's storage by Merkle proofs, under a header that the nodes agree on or that a checkpoint names.
/// </summary>
internal sealed class LightReader(EvmChain chain, DpkNetwork network, TimeProvider time) : IRegistryReader
{
    private const int Word = Hash256.Length,
        EntryWords = 6;

    private static readonly Hash256 ManagerKey = StorageSlot.At(2),
        Clients = StorageSlot.At(4),
        NoCode = new(Keccak256.Hash([]));

    public async Task<Outcome<RegistryEntry>> EntryAsync(DeviceId id, CancellationToken cancellationToken)
    {
        var slots = Slots(StorageSlot.OfMapping(Clients, id.Hash), EntryWords);
        if (!(await ProveAsync(slots, cancellationToken)).Is(out var words, out var refusal))
            return refusal;
        var entry = EntryOf(id, words);
        if (entry.Gateway is not { } gateway)
            return entry;

        // The entry again, so that it and its gateway's are of one block.
        if (!(await ProveAsync([.. slots, StorageSlot.OfMapping(Clients, gateway)], cancellationToken)).Is(out words, out refusal))
            return refusal;
        if (EntryOf(id, words) != entry)
            return new Refusal(RefusalCode.ChainUnavailable, $"the entry of {id} changed while it was read; try again");
        return IsFreed(words) ? entry with { Standing = Standing.Revoked, Version = entry.Version + 1 } : entry;
    }

    public Task<Outcome<byte[]>> ManagerKeyAsync(CancellationToken cancellationToken) =>
        ProveAsync(Slots(ManagerKey, 2), cancellationToken);

    private static Hash256[] Slots(Hash256 first, int count) =>
        [.. Enumerable.Range(0, count).Select(place => StorageSlot.Plus(first, (ulong)place))];

    // Solidity fills a slot from its low end: wallet (20), version (8), standing (1), revocations (3).
    private static RegistryEntry EntryOf(DeviceId id, ReadOnlySpan<byte> words) =>
        RegistryEntry.Of(
            id,
            (Standing)words[3],
            new EthereumAddress(words[12..Word]),
            BinaryPrimitives.ReadUInt64BigEndian(words[4..]),
            words[Word..(EntryWords * Word)]
        );

    // As the contract's isFreed. Both counts are always zero in a registry of 0.2.0, which frees nobody.
    private static bool IsFreed(ReadOnlySpan<byte> words)
    {
        var atDelegation = UInt256.FromBigEndian(words.Slice(2 * Word, Word));
        var now = BinaryPrimitives.ReadUInt32BigEndian(words[(EntryWords * Word)..]) >> 8;
        return atDelegation != (ulong)now;
    }

    private static Refusal WithWayOut(Refusal refusal) =>
        refusal.Code == RefusalCode.ChainProof
            ? refusal with
            {
                Detail =
                    $"{refusal.Detail}; if the chain has another header format or state trie, run a blockchain node of your own and choose the reading 'full'",
            }
            : refusal;

    private async Task<Outcome<byte[]>> ProveAsync(Hash256[] slots, CancellationToken cancellationToken)
    {
        BlockHeader? header = null;
        if (network.Checkpoint is { } checkpoint)
        {
            if (!(await chain.HeaderAsync(BlockTag.At(checkpoint.Number), cancellationToken)).Is(out header, out var unread))
                return WithWayOut(unread);
            if (header.Hash != checkpoint.Hash)
                return new Refusal(
                    RefusalCode.ChainProof,
                    $"the blockchain nodes' block {checkpoint.Number} is not the checkpoint {checkpoint.Hash}"
                );
        }

        if (!(await chain.ProveAsync(network.Contract, slots, header, cancellationToken)).Is(out var account, out var refusal))
            return WithWayOut(refusal);
        if (Stale(account.Header) is { } stale)
            return stale;
        return account.CodeHash == NoCode ? RegistryContract.Absent(network) : account.Values.SelectMany(word => word.ToArray()).ToArray();
    }

    // A node that claims to lag makes the others agree on an old block, in which a revoked key still stands.
    private Refusal? Stale(BlockHeader header) =>
        network is { Checkpoint: null, MaxBlockAgeSeconds: > 0 }
        && (time.GetUtcNow() - header.Time).TotalSeconds > network.MaxBlockAgeSeconds
            ? new Refusal(
                RefusalCode.ChainUnavailable,
                $"the newest block that the blockchain nodes agree on is of {header.Time:u}, older than maxBlockAgeSeconds allows: a node lags, or this clock is wrong"
            )
            : null;
}
