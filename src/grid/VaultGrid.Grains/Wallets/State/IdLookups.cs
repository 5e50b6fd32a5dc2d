namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Remembers which ids new orders have found free, so that their commits need not ask again. Only a commit of the account takes an id: this
/// activation's are told here, and another's makes the next one fail. Used on the turns of one activation.
/// </summary>
internal sealed class IdLookups(IWalletStore store, string account)
{
    private readonly Dictionary<string, Task<Payment?>> _asked = new(WalletNames.Same);

    /// <summary>Asks the database for the payment that has an id, in any case.</summary>
    public Task<Payment?> AskAsync(string id)
    {
        // Refused and repeated orders leave theirs behind.
        if (_asked.Count >= WalletLimits.Open)
            Clear();
        return _asked[id] = store.FindPaymentInAnyCaseAsync(account, id, CancellationToken.None);
    }

    /// <summary>The same, unless the id is known to be free.</summary>
    public async ValueTask<Payment?> RecallAsync(string id) =>
        _asked.Remove(id, out var asked) && asked.IsCompletedSuccessfully && await asked is null
            ? null
            : await store.FindPaymentInAnyCaseAsync(account, id, CancellationToken.None);

    public void Forget(string id) => _asked.Remove(id);

    public void Clear() => _asked.Clear();
}
