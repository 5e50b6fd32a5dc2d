using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Rules;

/// <summary>A limit over time, ready to be counted.</summary>
/// <param name="Name">
/// What names its count: the permit without its amounts and times, the asset and the window. Whoever raises or lowers an amount goes on
/// with the same count; whoever says something else begins another.
/// </param>
/// <param name="Symbol">The asset.</param>
/// <param name="Window">In any stretch of this length …</param>
/// <param name="Most">… no more than this leaves, in the asset's smallest unit.</param>
public sealed record RuleLimit(string Name, string Symbol, TimeSpan Window, UInt256 Most)
{
    /// <summary>True for a <c>fee-total</c>, which counts fees and nothing that is paid.</summary>
    public bool IsOnFees { get; init; }
}

/// <summary>What a signature takes of a limit over time.</summary>
/// <param name="Limit">The limit.</param>
/// <param name="Amount">How much, in the asset's smallest unit.</param>
public sealed record LimitUse(RuleLimit Limit, UInt256 Amount);
