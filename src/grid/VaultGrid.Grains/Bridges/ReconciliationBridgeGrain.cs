using Orleans.Concurrency;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Bridges;

/// <summary>Lets calls about reconciliations in, as many as the grid can take. Listings come from the store, and ask no node.</summary>
[StatelessWorker, Reentrant]
internal sealed class ReconciliationBridgeGrain(BridgeAdmission admission, IReconciliationStore store, IWalletStore accounts)
    : Grain,
        IReconciliationBridgeGrain
{
    private const string Door = "wallet";

    public Task<Answer<Reconciliation>> BeginAsync(string account, CancellationToken cancellationToken) =>
        EnterAsync(account, () => GrainFactory.GetGrain<IReconciliationGrain>(account).BeginAsync(cancellationToken), cancellationToken);

    public Task<Answer<WalletPage<Reconciliation>>> ListAsync(
        string account,
        string? after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        EnterAsync<WalletPage<Reconciliation>>(
            account,
            async () =>
            {
                if (!Paging.Below(after).Is(out var below, out var refusal))
                    return refusal;
                var listed = await store.ListAsync(account, below, limit + 1, cancellationToken);
                return WalletPages.Cut(listed, limit, reconciliation => Paging.CursorOf(reconciliation.Number));
            },
            cancellationToken
        );

    private async Task<Answer<T>> EnterAsync<T>(string account, Func<Task<Answer<T>>> call, CancellationToken cancellationToken)
        where T : class =>
        WalletNames.Check(account) is { } misnamed
            ? misnamed
            : await admission.RunAsync<T>(Door, async () =>
                await accounts.FindAccountAsync(account, cancellationToken) is null ? WalletRefusals.NoAccount(account) : await call()
            );
}
