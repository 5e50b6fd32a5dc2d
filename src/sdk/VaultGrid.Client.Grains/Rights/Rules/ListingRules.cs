namespace VaultGrid.Client.Grains;

/// <summary>Listings of keys and accounts, without the items that the caller doesn't see.</summary>
internal static class ListingRules
{
    public static Task<Outcome<Page<KeyStatus>>> KeysAsync(GuardedCall call, ClusterId cluster, PageQuery page) =>
        SeenPages.FillAsync(
            page,
            (after, limit) => call.Grid.ListKeysAsync(cluster, page with { After = after, Limit = limit }, call.Cancellation),
            key => new(call.Rights.Check(Right.See, new RightsScope.OfKey(cluster, key.KeyId)))
        );

    public static Task<Outcome<Page<SharedKeyStatus>>> SharedKeysAsync(GuardedCall call, SharedKeyQuery query) =>
        SeenPages.FillAsync(
            query,
            (after, limit) => call.Grid.SharedKeys.ListAsync(query with { After = after, Limit = limit }, call.Cancellation),
            key =>
                new(
                    call.Access.SeesAll || call.Access.Allows(Right.See, PlacedKey.Of(key))
                        ? null
                        : call.Rights.Lacks(Right.See, "this key")
                )
        );

    public static Task<Outcome<Page<WalletAccountStatus>>> AccountsAsync(GuardedCall call, PageQuery page) =>
        SeenPages.FillAsync(
            page,
            (after, limit) => call.Grid.Wallet.ListAccountsAsync(page with { After = after, Limit = limit }, call.Cancellation),
            account => AccountCheck.RefusalAsync(call, Right.See, account)
        );
}
