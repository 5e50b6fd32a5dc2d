namespace VaultGrid.Client;

/// <summary>Which of an account's final deposits are swept, and where to (docs/build/deposits.md).</summary>
public sealed record SweepOrder
{
    /// <summary>The whole address that gets them on an EVM chain. Left out, it is the account's own.</summary>
    public string? To { get; init; }

    /// <summary>Another account of the same key and chain, which sends addresses the coin for their tokens' fees.</summary>
    public string? GasAccount { get; init; }

    /// <summary>The least amounts that are swept. A token without one stays where it is.</summary>
    public IReadOnlyList<SweepThreshold>? Thresholds { get; init; }

    /// <summary>The chain's coin is swept only where it is at least this many times its fee: 3 or more. Left out, it is 10.</summary>
    public int? FeeMultiple { get; init; }

    /// <summary>True tries failed sweeps again, each with one more top-up. Give it once, not in every pass.</summary>
    public bool? Retry { get; init; }

    /// <summary>The <c>next</c> of the step before; left out for the first step of a pass.</summary>
    public string? After { get; init; }
}

/// <summary>The least amount of an asset that is swept from one address, or in one Bitcoin transaction.</summary>
/// <param name="Asset">A symbol, or a token's contract.</param>
/// <param name="Amount">A decimal text in whole units.</param>
public sealed record SweepThreshold(string Asset, string Amount);
