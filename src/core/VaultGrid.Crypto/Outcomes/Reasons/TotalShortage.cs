namespace VaultGrid;

/// <summary>A key's spending limit ("total") that an amount would exceed. Only for callers who may see the key.</summary>
/// <param name="Unit">The symbol of the asset or currency. The amounts are decimal numbers of whole units.</param>
/// <param name="Needed">What the transaction takes of the total.</param>
/// <param name="Available">What can be paid now.</param>
/// <param name="Limit">The total, as the rules write it.</param>
/// <param name="Period">The total's period, as the rules write it.</param>
/// <param name="OnFees">True for a <c>fee-total</c>.</param>
/// <param name="NeedsAllHolders">True where waiting makes no room until the holders that are down are back.</param>
/// <param name="Note">Why the total is stricter than written, for people.</param>
public sealed record TotalShortage(
    string Unit,
    string Needed,
    string Available,
    string Limit,
    string Period,
    bool OnFees,
    bool NeedsAllHolders,
    string? Note = null
);
