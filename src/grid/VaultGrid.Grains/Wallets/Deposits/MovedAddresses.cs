namespace VaultGrid.Grains.Wallets;

/// <summary>An account whose key has moved keeps its addresses, under the paths that they have in the new key.</summary>
internal sealed class MovedAddresses(IDepositStore store, IWalletStore accounts, ChainLink chain, WalletAccount account)
{
    private const int Page = 500;

    private static CancellationToken Never => CancellationToken.None;

    /// <summary>Today's path of a deposit address that was recorded under this one.</summary>
    public static string PathOf(string recorded, WalletAccount account, ChainLink chain) =>
        chain
            .Family.DepositBranchOf(DerivationPath.Parse(account.Path).Value)
            .Child(DerivationPath.Parse(recorded).Value.Steps[^1])
            .ToString();

    /// <summary>Gives the watched addresses and the hidden accounts their new paths. It may be repeated.</summary>
    public async Task RewriteAsync()
    {
        var paths = chain.OwnAddresses(account).ToDictionary();
        var own = (await store.FindAddressesAsync(paths.Keys, Never)).Where(address => address.Account == account.Name);
        await store.ChangeAddressesAsync([.. own.Select(address => address with { Path = paths[address.Address], NeedsProof = null })]);
        for (
            var after = "";
            await store.ListAddressesAsync(account.Name, after, Page, Never) is [.., var last] page;
            after = last.Reference!
        )
        {
            List<WatchedAddress> moved = [.. page.Select(address => address with { Path = PathOf(address.Path, account, chain) })];
            await store.ChangeAddressesAsync(moved);
            foreach (var address in moved)
                await MovePayerAsync(address);
        }
    }

    private async Task MovePayerAsync(WatchedAddress address)
    {
        var name = WalletNames.OfDepositAddress(account.Name, AddressIssuer.NoteOf(address).Index);
        while (await accounts.FindAccountAsync(name, Never) is { } payer && payer.Key != account.Key)
            await accounts.CommitAsync(new(payer.WithKeyOf(account) with { Path = address.Path }, []));
    }
}
