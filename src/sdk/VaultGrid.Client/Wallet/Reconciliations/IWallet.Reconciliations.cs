namespace VaultGrid.Client;

/// <content>Reconciliation (docs/build/deposits.md).</content>
public partial interface IWallet
{
    private static Refusal NoReconciliations => new(RefusalCode.InputUnsupported, "this implementation of IWallet reconciles no accounts");

    /// <summary>
    /// Begins to compare an account's books with the chain at a final block, or joins the comparison under way. An account that isn't
    /// watched is <c>wallet.conflict</c>.
    /// </summary>
    Task<Outcome<ReconciliationStatus>> ReconcileAsync(string account, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<ReconciliationStatus>>(NoReconciliations);

    /// <summary>An account's reconciliations by page, newest first.</summary>
    Task<Outcome<Page<ReconciliationStatus>>> ListReconciliationsAsync(
        string account,
        PageQuery page,
        CancellationToken cancellationToken
    ) => Task.FromResult<Outcome<Page<ReconciliationStatus>>>(NoReconciliations);

    /// <summary>The payments that an account's deposit addresses have made, by page: sweeps and returns on EVM chains.</summary>
    Task<Outcome<Page<PaymentStatus>>> ListAddressPaymentsAsync(string account, PageQuery page, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<Page<PaymentStatus>>>(NoReconciliations);

    /// <summary>
    /// What came to an account's addresses as gas, sweep or change. Credit none of it. One that changes meanwhile is listed twice; follow
    /// <c>Next</c> past empty pages.
    /// </summary>
    Task<Outcome<Page<DepositStatus>>> ListInternalTransfersAsync(string account, PageQuery page, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<Page<DepositStatus>>>(NoReconciliations);

    /// <summary>The prices that the policy of an account's key has had, by page and oldest first.</summary>
    Task<Outcome<Page<PricePeriod>>> ListPricesAsync(string account, PageQuery page, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<Page<PricePeriod>>>(NoReconciliations);
}
