namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// Transaction type 3 (EIP-4844): brings blobs, which it names by hash. The blobs themselves aren't signed: whoever sends it to a node
/// wraps it together with them.
/// </summary>
public sealed class Eip4844Transaction : FeeMarketTransaction
{
    /// <summary>Blob gas that one blob uses.</summary>
    public const ulong GasPerBlob = 131_072;

    internal const byte Type = 0x03;

    /// <summary>The first byte of a hash that stands for a KZG commitment, the only kind there is.</summary>
    private const byte HashVersion = 0x01;

    /// <summary>The most that a unit of blob gas may cost, in wei.</summary>
    public required UInt256 MaxFeePerBlobGas { get; init; }

    /// <summary>The versioned hash of each blob; at least one.</summary>
    public required IReadOnlyList<Hash256> BlobVersionedHashes { get; init; }

    /// <inheritdoc/>
    public override UInt256? FeeLimit =>
        base.FeeLimit is { } gas
        && MaxFeePerBlobGas.TryMultiply(GasPerBlob * (ulong)BlobVersionedHashes.Count, out var blobs)
        && gas.TryAdd(blobs, out var both)
            ? both
            : null;

    internal override byte? TypeByte => Type;

    internal override IEnumerable<RlpItem> Fields() =>
        [.. base.Fields(), RlpItem.Of(MaxFeePerBlobGas), RlpItem.ListOf(BlobVersionedHashes.Select(hash => RlpItem.Of(hash.AsSpan())))];

    private protected override ReadOnlySpan<int> FeePlaces => [2, 3, 4, 9];

    private protected override Outcome<EthereumTransaction> CheckedForm()
    {
        if (To is null)
            return Malformed("a transaction with blobs can't create a contract (EIP-4844)");
        if (BlobVersionedHashes.Count == 0)
            return Malformed("a transaction of type 3 names no blob (EIP-4844)");
        if (BlobVersionedHashes.Any(hash => hash.AsSpan()[0] != HashVersion))
            return Malformed("the hash of a blob doesn't begin with 0x01 (EIP-4844)");
        return base.CheckedForm();
    }
}
