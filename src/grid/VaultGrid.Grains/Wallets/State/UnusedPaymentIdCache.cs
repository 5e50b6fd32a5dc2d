namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Remembers which payment ids were found free, so that a new order's commit needs no second query. This activation's commits invalidate
/// their ids here, and a commit by another activation makes the next commit fail.
/// </summary>
internal sealed class UnusedPaymentIdCache(IWalletStore store, string account)
{
    // The cache of payment id lookups is bounded, because refused and repeated orders never remove their entries.
    private readonly RecentlyUsed<string, Task<Payment?>> _asked = new(2 * WalletLimits.Open, WalletNames.Same);

    /// <summary>Queries the payment of an id, ignoring letter case.</summary>
    public Task<Payment?> QueryAndCacheAsync(string id)
    {
        var lookup = store.FindPaymentInAnyCaseAsync(account, id, CancellationToken.None);
        _asked.Set(id, lookup);
        return lookup;
    }

    /// <summary>Queries the payment of an id, unless the id is known to be free.</summary>
    public async ValueTask<Payment?> QueryUnlessCachedAsync(string id) =>
        _asked.TryRemove(id, out var asked) && asked.IsCompletedSuccessfully && await asked is null
            ? null
            : await store.FindPaymentInAnyCaseAsync(account, id, CancellationToken.None);

    public void Forget(string id) => _asked.TryRemove(id, out _);

    public void Clear() => _asked.Clear();
}
