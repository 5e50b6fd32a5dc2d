namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Remembers which ids new orders have found free, so that their commits need not ask again. Only a commit of the account takes an id: this
/// activation's are told here, and another's makes the next one fail. Used on the turns of one activation.
/// </summary>
internal sealed class IdLookups(IWalletStore store, string account)
{
    // Bounded, because refused and repeated orders never remove their lookups.
    private readonly RecentlyUsed<string, Task<Payment?>> _asked = new(2 * WalletLimits.Open, WalletNames.Same);

    /// <summary>Asks the database for the payment that has an id, in any case.</summary>
    public Task<Payment?> AskAsync(string id)
    {
        var lookup = store.FindPaymentInAnyCaseAsync(account, id, CancellationToken.None);
        _asked.Set(id, lookup);
        return lookup;
    }

    /// <summary>The same, unless the id is known to be free.</summary>
    public async ValueTask<Payment?> RecallAsync(string id) =>
        _asked.TryRemove(id, out var asked) && asked.IsCompletedSuccessfully && await asked is null
            ? null
            : await store.FindPaymentInAnyCaseAsync(account, id, CancellationToken.None);

    public void Forget(string id) => _asked.TryRemove(id, out _);

    public void Clear() => _asked.Clear();
}
