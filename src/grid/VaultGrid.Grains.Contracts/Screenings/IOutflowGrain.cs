using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains;

/// <summary>
/// Keeps what a screened key signs for an address with nonces within what is cleared there. Its key is <c>CHAIN/ADDRESS</c>, so all
/// accounts of the address share it.
/// </summary>
[Alias("vg.outflow.v1")]
public interface IOutflowGrain : IGrainWithStringKey
{
    /// <summary>Sets funds aside for a transaction, before it is signed.</summary>
    [Alias("reserve")]
    Task<Answer<Nothing>> ReserveAsync(Outflow outflow, CancellationToken cancellationToken);

    /// <summary>Takes one reservation back, for which nobody got a signature.</summary>
    [Alias("release")]
    Task ReleaseAsync(Outflow outflow, CancellationToken cancellationToken);
}

/// <summary>What a transaction can take from an address.</summary>
/// <param name="From">The address.</param>
/// <param name="Nonce">The transaction's nonce.</param>
/// <param name="Takes">The most of each asset, fee included.</param>
[GenerateSerializer, Immutable, Alias("vg.outflow.asked.v1")]
public sealed record Outflow(
    [property: Id(0)] WatchedAddress From,
    [property: Id(1)] ulong Nonce,
    [property: Id(2)] ImmutableArray<AssetSum> Takes
)
{
    /// <summary>The held deposit that it returns.</summary>
    [Id(3)]
    public Movement? Returns { get; init; }

    /// <summary>True where the quorum lets it spend what nobody has judged.</summary>
    [Id(4)]
    public bool IsWaived { get; init; }

    /// <summary>True where it pays nobody, and only uses its nonce up.</summary>
    [Id(5)]
    public bool IsEmpty { get; init; }

    /// <summary>True where it is signed within the fee that another request has named.</summary>
    [Id(6)]
    public bool IsCovered { get; init; }
}

/// <summary>An amount of a token, or of the coin where there is no contract.</summary>
[GenerateSerializer, Immutable, Alias("vg.outflow.sum.v1")]
public sealed record AssetSum([property: Id(0)] string? Contract, [property: Id(1)] UInt256 Amount);
