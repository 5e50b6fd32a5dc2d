namespace VaultGrid.Grains.Wallets;

/// <summary>Has the accounts watched whose keys have their deposits screened. Until then they pay nothing.</summary>
/// <param name="grains">Where keys and watchers are.</param>
/// <param name="accounts">The accounts.</param>
/// <param name="deposits">Tells which are watched.</param>
public sealed class ScreenedWatches(IGrainFactory grains, IWalletStore accounts, IDepositStore deposits)
{
    private const int PageSize = 500;

    /// <summary>Goes through the accounts of one key, or of all. False where it is worth trying again.</summary>
    public async Task<bool> StartAllAsync(Hash256? key, CancellationToken cancellationToken)
    {
        var isDone = true;
        for (var after = ""; await accounts.ListAccountsAsync(after, PageSize, cancellationToken) is [.., var last] page; after = last.Name)
        {
            var wanted = page.Where(account => account.Key is not null && account.Key == (key ?? account.Key)).ToList();
            var watched = await deposits.FindAddressesAsync(wanted.Select(account => account.Address), cancellationToken);
            var unwatched = wanted.ExceptBy(watched.Select(address => address.Account), account => account.Name);
            foreach (var ofKey in unwatched.GroupBy(account => account.Key))
                isDone &= await StartAsync([.. ofKey], cancellationToken);
        }

        return isDone;
    }

    private async Task<bool> StartAsync(List<WalletAccount> ofKey, CancellationToken cancellationToken)
    {
        if (!(await WalletKey.FindAsync(grains, ofKey[0], known: null, cancellationToken)).Is(out var key, out var refusal))
            return !refusal.Code.IsRetriable();
        var isDone = true;
        foreach (var account in ofKey)
            isDone &= (await StartAsync(grains, account, key, cancellationToken))?.Code.IsRetriable() is not true;
        return isDone;
    }

    /// <summary>Answers why an account that has to be watched isn't.</summary>
    internal static async Task<Refusal?> StartAsync(
        IGrainFactory grains,
        WalletAccount account,
        WalletKey? key,
        CancellationToken cancellationToken
    ) =>
        key?.Policy.Rules?.DepositScreener is null || account.Parent is not null
            ? null
            : (await grains.GetGrain<IChainWatcherGrain>(account.Chain).WatchAsync(account, null, cancellationToken)).Refusal?.ToRefusal();
}
