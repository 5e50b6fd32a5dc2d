namespace VaultGrid.Client;

/// <summary>A comparison of an account's books with the chain (docs/build/deposits.md). Once it has finished, it never changes.</summary>
public sealed record ReconciliationStatus
{
    /// <summary>The account.</summary>
    public required string Account { get; init; }

    /// <summary>Its chain.</summary>
    public required string Chain { get; init; }

    /// <summary>Its place among the account's reconciliations, from 1.</summary>
    public required long Number { get; init; }

    /// <summary>It is <c>under-way</c>, and ends as <c>balanced</c> or <c>unbalanced</c>.</summary>
    /// <seealso cref="ReconciliationStates"/>
    public required string State { get; init; }

    /// <summary>What it waits for, for people.</summary>
    public string? Detail { get; init; }

    /// <summary>The first block of its period, once it has finished.</summary>
    public long? FromBlock { get; init; }

    /// <summary>The last block of its period, after which the balances were read.</summary>
    public long? Block { get; init; }

    /// <summary>That block's hash.</summary>
    public string? BlockHash { get; init; }

    /// <summary>The figures of each asset, the chain's coin first; empty while it is under way.</summary>
    public required IReadOnlyList<AssetReconciliation> Assets { get; init; }

    /// <summary>When it began.</summary>
    public required DateTimeOffset Started { get; init; }

    /// <summary>When it finished.</summary>
    public DateTimeOffset? Finished { get; init; }
}

/// <summary>
/// One asset over all addresses of an account: opening + deposits + internal − paid − fees + unexplained = closing. Amounts are decimal
/// texts in whole units.
/// </summary>
public sealed record AssetReconciliation
{
    /// <summary>The symbol.</summary>
    public required string Asset { get; init; }

    /// <summary>The token's contract; left out for the chain's coin.</summary>
    public string? Contract { get; init; }

    /// <summary>The closing balance of the period before. In an asset's first period it is worked back from the closing one.</summary>
    public required string Opening { get; init; }

    /// <summary>The final deposits.</summary>
    public required string Deposits { get; init; }

    /// <summary>The gas and the sweeps that came from other accounts.</summary>
    public required string Internal { get; init; }

    /// <summary>What the wallet's payments took out of the account.</summary>
    public required string Paid { get; init; }

    /// <summary>Their fees, also of sweeps, and of reverted and cancelled payments.</summary>
    public required string Fees { get; init; }

    /// <summary>What the chain has more than the books; with a leading <c>-</c> where it has less.</summary>
    public required string Unexplained { get; init; }

    /// <summary>The chain's balance; with a <see cref="Problem"/> that of the books.</summary>
    public required string Closing { get; init; }

    /// <summary>The part of <see cref="Closing"/> that screening held; left out where it held nothing.</summary>
    public string? Held { get; init; }

    /// <summary>Why the token doesn't tell its balances. It is compared again in the next period.</summary>
    public string? Problem { get; init; }

    /// <summary>Addresses that differ from their books or spent outside the wallet, up to 100 of each; else left out.</summary>
    public IReadOnlyList<AddressReconciliation>? Addresses { get; init; }
}

/// <summary>An address that holds more or less of an asset than its books say.</summary>
public sealed record AddressReconciliation
{
    /// <summary>The address.</summary>
    public required string Address { get; init; }

    /// <summary>Its customer; left out for one of the account's own.</summary>
    public string? Reference { get; init; }

    /// <summary>What it has more, in whole units; with a leading <c>-</c> where it has less.</summary>
    public required string Unexplained { get; init; }
}

/// <summary>The values of <see cref="ReconciliationStatus.State"/>.</summary>
public static class ReconciliationStates
{
    /// <summary>It reads the chain's balances, or waits until their block is final.</summary>
    public const string UnderWay = "under-way";

    /// <summary>The books equal the chain in every asset that could be read.</summary>
    public const string Balanced = "balanced";

    /// <summary>A difference was booked as unexplained.</summary>
    public const string Unbalanced = "unbalanced";
}
