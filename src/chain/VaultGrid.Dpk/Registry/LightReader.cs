using System.Buffers.Binary;

namespace VaultGrid.Dpk;

/// <summary>
/// Believes no node: reads the contract's storage by Merkle proofs, under a header that the nodes agree on or that a checkpoint names.
/// </summary>
internal sealed class LightReader(EvmChain chain, DpkNetwork network, TimeProvider time) : IRegistryReader
{
    private static readonly Hash256 ManagerKey = StorageSlot.At(2),
        Clients = StorageSlot.At(4),
        NoCode = new(Keccak256.Hash([]));

    public async Task<Outcome<RegistryEntry>> EntryAsync(DeviceId id, CancellationToken cancellationToken) =>
        (await ProveAsync(StorageSlot.OfMapping(Clients, id.Hash), 6, cancellationToken)).Then<RegistryEntry>(words =>
            // Solidity fills a slot from its low end: wallet (20), version (8), standing (1).
            RegistryEntry.Of(
                id,
                (Standing)words[3],
                new EthereumAddress(words.AsSpan(12, 20)),
                BinaryPrimitives.ReadUInt64BigEndian(words.AsSpan(4)),
                words.AsSpan(32)
            )
        );

    public Task<Outcome<byte[]>> ManagerKeyAsync(CancellationToken cancellationToken) => ProveAsync(ManagerKey, 2, cancellationToken);

    private async Task<Outcome<byte[]>> ProveAsync(Hash256 first, int count, CancellationToken cancellationToken)
    {
        BlockHeader? header = null;
        if (network.Checkpoint is { } checkpoint)
        {
            if (!(await chain.HeaderAsync(BlockTag.At(checkpoint.Number), cancellationToken)).Is(out header, out var refusal))
                return refusal;
            if (header.Hash != checkpoint.Hash)
                return new Refusal(RefusalCode.ChainProof, $"the nodes' block {checkpoint.Number} is not the checkpoint {checkpoint.Hash}");
        }

        var slots = Enumerable.Range(0, count).Select(place => StorageSlot.Plus(first, (ulong)place));
        return (await chain.ProveAsync(network.Contract, [.. slots], header, cancellationToken)).Then<byte[]>(account =>
            Stale(account.Header) is { } stale ? stale
            : account.CodeHash == NoCode ? RegistryContract.Absent(network)
            : account.Values.SelectMany(word => word.ToArray()).ToArray()
        );
    }

    // A node that claims to lag makes the others agree on an old block, in which a revoked key still stands.
    private Refusal? Stale(BlockHeader header) =>
        network is { Checkpoint: null, MaxBlockAgeSeconds: > 0 }
        && (time.GetUtcNow() - header.Time).TotalSeconds > network.MaxBlockAgeSeconds
            ? new Refusal(
                RefusalCode.ChainUnavailable,
                $"the newest block that the nodes agree on is of {header.Time:u}, older than maxBlockAgeSeconds allows: a node lags, or this clock is wrong"
            )
            : null;
}
