using static VaultGrid.Model.Rights.RightsScope;

namespace VaultGrid.Client.Grains;

/// <summary>
/// Which right each call of <see cref="IWallet"/> takes: on the account's key, or for a user's own key on the cluster that the account was
/// opened in.
/// </summary>
internal sealed class GuardedWallet(IWallet inner, Guard guard) : IWallet
{
    // The wallet files a request and executes it in the caller's name.
    private const Right Pay = Right.File | Right.Execute;

    private const string What = "this account";

    public Task<Outcome<Page<WalletChain>>> ListChainsAsync(CancellationToken cancellationToken) =>
        guard.UnlessAsync(
            access => new(access.SeesAll || access.Rights.Clusters.Any() ? null : access.Rights.Lacks(Right.See, "any cluster")),
            () => inner.ListChainsAsync(cancellationToken),
            cancellationToken
        );

    public Task<Outcome<WalletAccountStatus>> OpenAccountAsync(AccountOpening opening, CancellationToken cancellationToken) =>
        guard.OnAsync(
            Right.File,
            ScopeOf(opening.Cluster, opening.KeyId),
            () => inner.OpenAccountAsync(opening, cancellationToken),
            cancellationToken
        );

    public Task<Outcome<Page<WalletAccountStatus>>> ListAccountsAsync(PageQuery page, CancellationToken cancellationToken) =>
        guard.WithAsync(
            access =>
                SeenPages.FillAsync(
                    page,
                    (after, limit) => inner.ListAccountsAsync(page with { After = after, Limit = limit }, cancellationToken),
                    account => CheckAsync(access, Right.See, account, cancellationToken)
                ),
            cancellationToken
        );

    public Task<Outcome<WalletAccountStatus>> GetAccountAsync(string account, CancellationToken cancellationToken) =>
        OnAsync(Right.See, account, () => inner.GetAccountAsync(account, cancellationToken), cancellationToken);

    public Task<Outcome<Page<AssetBalance>>> GetBalancesAsync(string account, CancellationToken cancellationToken) =>
        OnAsync(Right.See, account, () => inner.GetBalancesAsync(account, cancellationToken), cancellationToken);

    public Task<Outcome<Page<BookEntry>>> GetAddressBookAsync(string account, CancellationToken cancellationToken) =>
        OnAsync(Right.See, account, () => inner.GetAddressBookAsync(account, cancellationToken), cancellationToken);

    public Task<Outcome<PaymentStatus>> PreviewAsync(string account, PaymentOrder order, CancellationToken cancellationToken) =>
        OnAsync(Right.See, account, () => inner.PreviewAsync(account, order, cancellationToken), cancellationToken);

    public Task<Outcome<PaymentStatus>> SendAsync(string account, PaymentOrder order, CancellationToken cancellationToken) =>
        OnAsync(Pay, account, () => inner.SendAsync(account, order, cancellationToken), cancellationToken);

    public Task<Outcome<PaymentStatus>> GetPaymentAsync(string account, string payment, CancellationToken cancellationToken) =>
        OnAsync(Right.See, account, () => inner.GetPaymentAsync(account, payment, cancellationToken), cancellationToken);

    public Task<Outcome<PaymentStatus>> FindPaymentAsync(RequestId request, CancellationToken cancellationToken) =>
        guard.ReadAsync(
            () => inner.FindPaymentAsync(request, cancellationToken),
            (access, payment) => CheckAsync(access, Right.See, payment.Account, cancellationToken),
            cancellationToken
        );

    public Task<Outcome<Page<PaymentStatus>>> ListPaymentsAsync(string account, PageQuery page, CancellationToken cancellationToken) =>
        OnAsync(Right.See, account, () => inner.ListPaymentsAsync(account, page, cancellationToken), cancellationToken);

    public Task<Outcome<PaymentStatus>> SubmitSignedAsync(
        string account,
        string payment,
        SignedPayment signature,
        CancellationToken cancellationToken
    ) => OnAsync(Pay, account, () => inner.SubmitSignedAsync(account, payment, signature, cancellationToken), cancellationToken);

    public Task<Outcome<PaymentStatus>> SpeedUpAsync(
        string account,
        string payment,
        ReplacementOrder order,
        CancellationToken cancellationToken
    ) => OnAsync(Pay, account, () => inner.SpeedUpAsync(account, payment, order, cancellationToken), cancellationToken);

    public Task<Outcome<PaymentStatus>> CancelAsync(
        string account,
        string payment,
        ReplacementOrder order,
        CancellationToken cancellationToken
    ) => OnAsync(Pay, account, () => inner.CancelAsync(account, payment, order, cancellationToken), cancellationToken);

    public Task<Outcome<WalletAccountStatus>> RepairAccountAsync(string account, CancellationToken cancellationToken) =>
        OnAsync(Pay, account, () => inner.RepairAccountAsync(account, cancellationToken), cancellationToken);

    private static RightsScope ScopeOf(ClusterId? cluster, KeyId? key) =>
        cluster is not { } known ? Grid
        : key is { } name ? new OfKey(known, name)
        : new OfCluster(known);

    private static async ValueTask<Refusal?> CheckAsync(
        Access access,
        Right right,
        WalletAccountStatus account,
        CancellationToken cancellationToken
    )
    {
        if (access.Rights.Has(right, Grid))
            return null;

        // A cluster's owner keeps the statements of a key that is deleted.
        if (
            (account.Key is null || right == Right.See) && account.Clusters.Any(cluster => access.Rights.Has(right, new OfCluster(cluster)))
        )
            return null;
        if (account.Key is not { } key)
            return access.Rights.Lacks(right, What);
        var denied = await access.KeyAsync(right, key, account.Clusters, cancellationToken).ConfigureAwait(false);
        return denied?.Code == RefusalCode.CallerRefused ? access.Rights.Lacks(right, What) : denied;
    }

    // Who may not see all accounts hears the same of one that doesn't exist as of somebody else's.
    private async ValueTask<Refusal?> CheckAsync(Access access, Right right, string account, CancellationToken cancellationToken)
    {
        if (access.Rights.Has(right, Grid))
            return null;
        if ((await inner.GetAccountAsync(account, cancellationToken).ConfigureAwait(false)).Is(out var found, out var refusal))
            return await CheckAsync(access, right, found, cancellationToken).ConfigureAwait(false);
        return refusal.Code.IsRetriable() ? refusal : access.Rights.Lacks(right, What);
    }

    private Task<Outcome<T>> OnAsync<T>(Right right, string account, Func<Task<Outcome<T>>> call, CancellationToken cancellationToken)
        where T : notnull => guard.UnlessAsync(access => CheckAsync(access, right, account, cancellationToken), call, cancellationToken);
}
