namespace VaultGrid.Grains.Wallets;

/// <summary>Tells the holders of a watched address from accounts that only claim it, as anybody can.</summary>
internal sealed class AddressClaims(string chain, IDepositStore store, IWalletStore accounts)
{
    /// <summary>True where a key of the grid has the address. A customer's counts on every chain, as some pay on the wrong one.</summary>
    public async Task<bool> IsGridsAsync(WatchedAddress watched, CancellationToken cancellationToken) =>
        watched.Reference is not null
        || (watched.Chain == chain && await accounts.FindAccountAsync(watched.Account, cancellationToken) is { Key: not null });

    /// <summary>
    /// True where an account of a user's own key must not announce what an address is paid: it hasn't shown the key, or an account of the
    /// grid's key announces the same.
    /// </summary>
    public async Task<bool> IsOnlyClaimedAsync(string name, string address, CancellationToken cancellationToken)
    {
        if (await accounts.FindAccountAsync(name, cancellationToken) is not { Key: null } account)
            return false;
        var watchers = await store.FindAddressesAsync([address], cancellationToken);
        foreach (var other in watchers)
        {
            if (await IsGridsAsync(other, cancellationToken))
                return true;
        }

        return watchers.Any(own => own.Account == name && own.NeedsProof is true)
            && !SameAddressAccounts.HasProvenKeyOwnership(account, await accounts.ListUnderWayAsync(name, cancellationToken));
    }
}
