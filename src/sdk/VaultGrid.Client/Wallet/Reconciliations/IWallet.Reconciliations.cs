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
}
