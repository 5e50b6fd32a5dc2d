namespace VaultGrid.Chain.Evm;

/// <summary>An event that a contract emitted.</summary>
/// <param name="Contract">The contract.</param>
/// <param name="Topics">The hash of the event's signature, then its indexed arguments.</param>
/// <param name="Data">Its other arguments.</param>
/// <param name="BlockNumber">The block's height.</param>
/// <param name="BlockHash">The block's hash.</param>
/// <param name="Transaction">The transaction's hash.</param>
/// <param name="Index">Its place among the block's events.</param>
public sealed record EventLog(
    EthereumAddress Contract,
    IReadOnlyList<Hash256> Topics,
    ReadOnlyMemory<byte> Data,
    ulong BlockNumber,
    Hash256 BlockHash,
    Hash256 Transaction,
    ulong Index
)
{
    /// <summary>True for the same content in the same place.</summary>
    public bool Equals(EventLog? other) =>
        other is not null
        && (Contract, BlockNumber, BlockHash, Transaction, Index)
            == (other.Contract, other.BlockNumber, other.BlockHash, other.Transaction, other.Index)
        && Topics.SequenceEqual(other.Topics)
        && Data.Span.SequenceEqual(other.Data.Span);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(BlockHash, Index);

    internal static EventLog Of(JsonElement json) =>
        new(
            json.Address("address"),
            [.. json.GetProperty("topics").EnumerateArray().Select(topic => topic.Hash())],
            json.Bytes("data"),
            json.Count("blockNumber"),
            json.Hash("blockHash"),
            json.Hash("transactionHash"),
            json.Count("logIndex")
        );
}
