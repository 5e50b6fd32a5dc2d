using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>The chains of a silo's settings, each with one client for the whole process.</summary>
/// <param name="settings">By name; without faults, and no chain twice.</param>
/// <param name="time">The clock.</param>
/// <param name="handler">Carries the calls to the blockchain nodes; null for the network.</param>
public sealed class WalletChains(IReadOnlyDictionary<string, ChainSettings> settings, TimeProvider time, HttpMessageHandler? handler = null)
    : IDisposable
{
    internal ImmutableArray<ChainLink> All { get; } =
    [
        .. settings
            .OrderBy(named => named.Key, StringComparer.Ordinal)
            .Select(named => ChainLinks.Open(named.Key, named.Value, time, handler).Value),
    ];

    /// <summary>How often the accounts of each chain are reconciled, by the chain's id; zero for never.</summary>
    public IReadOnlyDictionary<string, TimeSpan> ReconciliationPeriods => All.ToDictionary(link => link.Id, link => link.ReconcileEvery);

    /// <summary>A chain by its name or its id.</summary>
    internal Outcome<ChainLink> Find(string chain) =>
        All.FirstOrDefault(link => link.Id == chain || link.Name.Equals(chain, StringComparison.OrdinalIgnoreCase)) is { } found
            ? found
            : new Refusal(
                RefusalCode.ChainUnknown,
                $"the silo has no blockchain nodes of this chain; under VaultGrid:Chains it has {(All.IsEmpty ? "none" : string.Join(", ", All.Select(link => $"{link.Name} ({link.Id})")))}"
            );

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var link in All)
            link.Dispose();
    }
}
