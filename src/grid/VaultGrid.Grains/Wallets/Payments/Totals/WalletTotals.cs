using VaultGrid.Grains.Totals;

namespace VaultGrid.Grains.Wallets;

/// <summary>Reads and pools the totals of an account's key at its holders.</summary>
internal sealed class WalletTotals(IGrainFactory grains, KeyTotals totals, TimeProvider time) : IBackgroundPooling
{
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(5);

    /// <summary>The totals that enough holders have stated. Of any other, only enclaves can tell whether it has room.</summary>
    public async Task<List<TotalView>> ReadAsync(WalletKey key, CancellationToken cancellationToken)
    {
        if (key.Policy.Rules is not { } rules)
            return [];
        var views = await totals.ReadAsync(key.Key, rules, await NodesAsync(key, cancellationToken), cancellationToken);
        return views.FindAll(view => view.HasSigners && IsPlausible(view, key));
    }

    /// <inheritdoc cref="KeyTotals.PoolAsync"/>
    public async Task PoolAsync(WalletKey key, CancellationToken cancellationToken)
    {
        if (key.Policy.Rules is { } rules)
            await totals.PoolAsync(key.Key, rules, await NodesAsync(key, cancellationToken), cancellationToken);
    }

    public void NoticeNewHolders(Hash256 key, ClusterId cluster, KeyId name) =>
        grains.GetGrain<ITotalsAdmissionGrain>(key.ToString()).NoticeNewHoldersAsync(cluster, name, CancellationToken.None).Ignore();

    // A view takes its time and its number of signers from a single holder, who must not stop payments by lying about them.
    private bool IsPlausible(TotalView view, WalletKey key) =>
        (key.Version is not { } shared || view.Signers == shared.Faulty + 1) && (view.Now - time.GetUtcNow()).Duration() <= ClockTolerance;

    private async Task<List<NodeId>> NodesAsync(WalletKey key, CancellationToken cancellationToken)
    {
        if (key.Version is { } shared)
            return [.. shared.Holders.Select(holder => holder.Node)];
        var attached = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        return [.. key.Clusters.SelectMany(cluster => attached.Of(cluster))];
    }
}
