namespace VaultGrid.Client;

/// <summary>The prices that a key's policy had for a while.</summary>
/// <param name="Prices">Each such as <c>ETH 3000 USD 2026-12-29</c>, with the day on which it was taken.</param>
/// <param name="Until">When they were replaced; left out while they are in force.</param>
public sealed record PricePeriod(IReadOnlyList<string> Prices, DateTimeOffset? Until = null);
