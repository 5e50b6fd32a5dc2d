using System.Text.Json.Serialization;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains;

/// <summary>A comparison of an account's books with the chain, as it is stored and told. Once it has finished, it never changes.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.reconciliation.v1")]
public sealed record Reconciliation
{
    /// <summary>The account.</summary>
    [Id(0)]
    public required string Account { get; init; }

    /// <summary>Its chain.</summary>
    [Id(1)]
    public required string Chain { get; init; }

    /// <summary>Its place among the account's reconciliations, from 1.</summary>
    [Id(2)]
    public required long Number { get; init; }

    /// <summary>When it began.</summary>
    [Id(3)]
    public required DateTimeOffset Started { get; init; }

    /// <summary>When it finished; null while it is under way.</summary>
    [Id(4)]
    public DateTimeOffset? Finished { get; init; }

    /// <summary>What it waits for.</summary>
    [Id(5)]
    public string? Detail { get; init; }

    /// <summary>The balances that the chain showed, kept until their block is final.</summary>
    [Id(6)]
    public ChainHoldings? Holdings { get; init; }

    /// <summary>The first block of its period, once it has finished. The last is that of <see cref="Holdings"/>.</summary>
    [Id(7)]
    public ulong? FromBlock { get; init; }

    /// <summary>The figures of each asset, once it has finished.</summary>
    [Id(8)]
    public ImmutableArray<AssetAccounting> Assets { get; init; } = [];

    /// <summary>True where it has found a difference.</summary>
    public bool HasDifference() => Assets.Any(asset => asset.HasDifference()) || (Finished is not null && Holdings?.Overcredited > 0);
}

/// <summary>What all addresses of an account held after a block.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.holdings.v1")]
public sealed record ChainHoldings([property: Id(0)] ChainBlock Block, [property: Id(1)] ImmutableArray<AssetHolding> Assets)
{
    /// <summary>What the account's own address held of them, on a chain that tells.</summary>
    [Id(2), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableList<AssetHolding>? Own { get; init; }

    /// <summary>Addresses that held more or less than their books; null where none was found.</summary>
    [Id(3), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableList<AddressDifference>? Differences { get; init; }

    /// <summary>
    /// How many deposit addresses had less coin than their books, where they were first compared over all their life; 0 from then on.
    /// Null until that has succeeded, and so in all that 0.4.0 stored.
    /// </summary>
    [Id(4), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Overcredited { get; init; }
}

/// <summary>An address whose balance of an asset differs from its books, in smallest units.</summary>
/// <param name="Address">The address.</param>
/// <param name="Reference">Its customer; null for one of the account's own.</param>
/// <param name="Contract">The token; null for the coin.</param>
/// <param name="Surplus">What it has more.</param>
/// <param name="Shortfall">What it has less.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.address-difference.v1")]
public sealed record AddressDifference(
    [property: Id(0)] string Address,
    [property: Id(1)] string? Reference,
    [property: Id(2)] string? Contract,
    [property: Id(3)] UInt256 Surplus,
    [property: Id(4)] UInt256 Shortfall
)
{
    /// <summary>Its balance; null where it was found by what it spent outside the wallet.</summary>
    [Id(5)]
    public UInt256? Balance { get; init; }
}

/// <summary>The sum of an asset over an account's addresses.</summary>
/// <param name="Asset">The asset.</param>
/// <param name="Amount">How much, in smallest units.</param>
/// <param name="Problem">Why the token doesn't tell its balances; the amount then means nothing.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.holding.v1")]
public sealed record AssetHolding([property: Id(0)] AssetUnit Asset, [property: Id(1)] UInt256 Amount, [property: Id(2)] string? Problem);

/// <summary>
/// One asset in one period, in smallest units: opening + deposits + internal − paid − fees + surplus − shortfall = closing.
/// </summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.accounting.v1")]
public sealed record AssetAccounting
{
    /// <summary>The asset.</summary>
    [Id(0)]
    public required AssetUnit Asset { get; init; }

    /// <summary>The closing balance of the period before.</summary>
    [Id(1)]
    public UInt256 Opening { get; init; }

    /// <summary>The final deposits.</summary>
    [Id(2)]
    public UInt256 Deposits { get; init; }

    /// <summary>The gas and the sweeps that came from other accounts.</summary>
    [Id(3)]
    public UInt256 Internal { get; init; }

    /// <summary>What the wallet's payments took out of the account.</summary>
    [Id(4)]
    public UInt256 Paid { get; init; }

    /// <summary>Their fees.</summary>
    [Id(5)]
    public UInt256 Fees { get; init; }

    /// <summary>What the chain has more than the books.</summary>
    [Id(6)]
    public UInt256 Surplus { get; init; }

    /// <summary>What the chain has less than the books.</summary>
    [Id(7)]
    public UInt256 Shortfall { get; init; }

    /// <summary>The chain's balance; with a <see cref="Problem"/> that of the books.</summary>
    [Id(8)]
    public UInt256 Closing { get; init; }

    /// <summary>Why the asset could not be compared.</summary>
    [Id(9)]
    public string? Problem { get; init; }

    /// <summary>The part of <see cref="Closing"/> that screening held when it finished; null where it held nothing.</summary>
    [Id(10), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public UInt256? Held { get; init; }

    /// <summary>True where the books and the chain differ.</summary>
    public bool HasDifference() => !Surplus.IsZero || !Shortfall.IsZero;
}
