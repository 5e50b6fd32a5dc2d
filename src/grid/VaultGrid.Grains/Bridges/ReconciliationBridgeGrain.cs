using Orleans.Concurrency;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Bridges;

/// <summary>
/// Lets calls about reconciliations and statements in, as many as the grid can take. Listings come from the store, and ask no node.
/// </summary>
[StatelessWorker, Reentrant]
internal sealed class ReconciliationBridgeGrain(
    BridgeAdmission admission,
    IReconciliationStore store,
    IWalletStore accounts,
    IDepositStore deposits,
    PolicyView policies
) : Grain, IReconciliationBridgeGrain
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

    public Task<Answer<WalletPage<Payment>>> ListAddressPaymentsAsync(
        string account,
        string? after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        EnterAsync<WalletPage<Payment>>(
            account,
            async () =>
            {
                // The cursor is INDEX-NUMBER, so it can't lead to another account.
                if (
                    (after ?? "0-0").Split('-').Select(Paging.NumberOf).ToList()
                    is not [>= 0 and <= uint.MaxValue and var index, { } number]
                )
                    return Paging.InvalidCursor;
                var last = (WalletNames.OfDepositAddress(account, (uint)index), number);
                var listed = await store.ListAddressPaymentsAsync(account, last, limit + 1, cancellationToken);
                return WalletPages.Cut(listed, limit, payment => $"{payment.Account.Split('_')[1]}-{Paging.CursorOf(payment.Number)}");
            },
            cancellationToken
        );

    public Task<Answer<WalletPage<Movement>>> ListInternalAsync(
        string account,
        string? after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        EnterAsync<WalletPage<Movement>>(
            account,
            async () =>
            {
                if (!Paging.From(after).Is(out var from, out var refusal))
                    return refusal;
                var listed = await deposits.ListChangesAsync(account, from, limit + 1, cancellationToken);
                var page = WalletPages.Cut(listed, limit, movement => Paging.CursorOf(movement.Sequence));
                return page with { Items = page.Items.RemoveAll(movement => movement.Kind != MovementKind.Internal) };
            },
            cancellationToken
        );

    public Task<Answer<WalletPage<PricesInForce>>> ListPricesAsync(
        string account,
        string? after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        EnterAsync<WalletPage<PricesInForce>>(
            account,
            async () =>
            {
                if (!Paging.From(after).Is(out var from, out var refusal))
                    return refusal;
                var periods = (await PricesAsync(account, cancellationToken))
                    .Index()
                    .Skip(int.CreateSaturating(from))
                    .Take(limit + 1)
                    .ToList();
                var (page, next) = Paging.Cut(periods, limit, period => Paging.CursorOf(period.Index + 1));
                return new WalletPage<PricesInForce>([.. page.Select(period => period.Item)], next);
            },
            cancellationToken
        );

    private async Task<ImmutableArray<PricesInForce>> PricesAsync(string name, CancellationToken cancellationToken)
    {
        if (await accounts.FindAccountAsync(name, cancellationToken) is not { Key: { } key } account)
            return [];

        // The policy is read first: one that is replaced meanwhile is then in the history, which comes before it.
        var inForce = await policies.InForceAsync(GrainFactory, key, account.Clusters, cancellationToken);
        var ended = (await GrainFactory.GetGrain<IPriceHistoryGrain>(key.ToString()).ListAsync(cancellationToken)).Items;
        return inForce is null ? ended : ended.Add(PricesInForce.Of(inForce, until: null));
    }

    private async Task<Answer<T>> EnterAsync<T>(string account, Func<Task<Answer<T>>> call, CancellationToken cancellationToken)
        where T : class =>
        WalletNames.Check(account) is { } misnamed
            ? misnamed
            : await admission.RunAsync<T>(Door, async () =>
                await accounts.FindAccountAsync(account, cancellationToken) is null ? WalletRefusals.NoAccount(account) : await call()
            );
}
