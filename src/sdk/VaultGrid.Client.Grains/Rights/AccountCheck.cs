using static VaultGrid.Model.Rights.RightsScope;

namespace VaultGrid.Client.Grains;

/// <summary>Checks a right on a wallet account: on its key, or for a user's own key on the cluster in which it was opened.</summary>
internal static class AccountCheck
{
    private const string Subject = "this account";

    /// <summary>A caller who may not see all accounts gets the same refusal for an unknown account as for somebody else's.</summary>
    public static async ValueTask<Refusal?> RefusalAsync(GuardedCall call, Right right, string name)
    {
        if (call.Rights.Has(right, Grid))
            return null;
        if ((await call.Grid.Wallet.GetAccountAsync(name, call.Cancellation).ConfigureAwait(false)).Is(out var account, out var refusal))
            return await RefusalAsync(call, right, account).ConfigureAwait(false);
        return refusal.Code.IsRetriable() ? refusal : call.Rights.Lacks(right, Subject);
    }

    public static async ValueTask<Refusal?> RefusalAsync(GuardedCall call, Right right, WalletAccountStatus account)
    {
        var rights = call.Rights;
        if (rights.Has(right, Grid))
            return null;

        // A cluster's owner keeps the statements of a key that is deleted.
        if ((account.Key is null || right == Right.See) && account.Clusters.Any(cluster => rights.Has(right, new OfCluster(cluster))))
            return null;
        if (account.Key is not { } key)
            return rights.Lacks(right, Subject);
        var denied = await call.Access.KeyAsync(right, key, account.Clusters, call.Cancellation).ConfigureAwait(false);
        return denied?.Code == RefusalCode.CallerRefused ? rights.Lacks(right, Subject) : denied;
    }
}
