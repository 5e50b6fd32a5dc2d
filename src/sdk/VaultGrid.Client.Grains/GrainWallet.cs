namespace VaultGrid.Client.Grains;

/// <summary>The wallet over the grains, for one caller.</summary>
internal sealed partial class GrainWallet(IGrainFactory grains, string caller) : IWallet
{
    private IWalletBridgeGrain Door => grains.GetGrain<IWalletBridgeGrain>(IGridGrain.Key);

    public Task<Outcome<Page<WalletChain>>> ListChainsAsync(CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.ListChainsAsync(cancellationToken), listed => Mapping.ToPage(listed, Mapping.ToStatus));

    public Task<Outcome<ChainCheck>> CheckChainAsync(ChainCheckOrder order, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.CheckChainAsync(order.Chain, order.Cached is true, cancellationToken), ChainCheckMapping.ToStatus);

    public Task<Outcome<WalletAccountStatus>> OpenAccountAsync(AccountOpening opening, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.OpenAsync(Mapping.ToCommand(opening), cancellationToken), Mapping.ToStatus);

    public Task<Outcome<Page<WalletAccountStatus>>> ListAccountsAsync(PageQuery page, CancellationToken cancellationToken) =>
        PageAsync(page, () => Door.ListAccountsAsync(page.After, page.Limit, cancellationToken), Mapping.ToStatus);

    public Task<Outcome<WalletAccountStatus>> GetAccountAsync(string account, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.GetAccountAsync(account, cancellationToken), Mapping.ToStatus);

    public Task<Outcome<Page<AssetBalance>>> GetBalancesAsync(string account, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.GetBalancesAsync(account, cancellationToken), listed => Mapping.ToPage(listed, Mapping.ToStatus));

    public Task<Outcome<Page<BookEntry>>> GetAddressBookAsync(string account, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.GetAddressBookAsync(account, cancellationToken), listed => Mapping.ToPage(listed, Mapping.ToStatus));

    public Task<Outcome<PaymentStatus>> PreviewAsync(string account, PaymentOrder order, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.PreviewAsync(account, Mapping.ToCommand(order, caller), cancellationToken), Mapping.ToStatus);

    public Task<Outcome<PaymentStatus>> SendAsync(string account, PaymentOrder order, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.OrderAsync(account, Mapping.ToCommand(order, caller), cancellationToken), Mapping.ToStatus);

    public Task<Outcome<PaymentStatus>> GetPaymentAsync(string account, string payment, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.GetPaymentAsync(account, payment, cancellationToken), Mapping.ToStatus);

    public Task<Outcome<PaymentStatus>> FindPaymentAsync(RequestId request, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.FindPaymentAsync(request, cancellationToken), Mapping.ToStatus);

    public Task<Outcome<Page<PaymentStatus>>> ListPaymentsAsync(string account, PageQuery page, CancellationToken cancellationToken)
    {
        if (page is not PaymentQuery { State: { } name })
            return PageAsync(page, () => Door.ListPaymentsAsync(account, page.After, page.Limit, cancellationToken), Mapping.ToStatus);
        if (name == PaymentQuery.Open)
            return PageAsync(page, () => Door.ListOpenPaymentsAsync(account, page.After, page.Limit, cancellationToken), Mapping.ToStatus);
        return Mapping.ToPaymentState(name).Is(out var state, out var refusal)
            ? PageAsync(
                page,
                () => Door.ListPaymentsInStateAsync(account, state, page.After, page.Limit, cancellationToken),
                Mapping.ToStatus
            )
            : Task.FromResult<Outcome<Page<PaymentStatus>>>(refusal);
    }

    public Task<Outcome<PaymentStatus>> SubmitSignedAsync(
        string account,
        string payment,
        SignedPayment signature,
        CancellationToken cancellationToken
    ) =>
        GrainDoor.AskAsync(
            () =>
                Door.SubmitAsync(
                    account,
                    new SubmitSignature(payment, signature.Transaction)
                    {
                        Call = signature.Call ?? default,
                        IsDeclined = signature.Declined is true,
                    },
                    cancellationToken
                ),
            Mapping.ToStatus
        );

    public Task<Outcome<PaymentStatus>> SpeedUpAsync(
        string account,
        string payment,
        ReplacementOrder order,
        CancellationToken cancellationToken
    ) =>
        GrainDoor.AskAsync(
            () => Door.ReplaceAsync(account, Mapping.ToCommand(order, payment, cancels: false, caller), cancellationToken),
            Mapping.ToStatus
        );

    public Task<Outcome<PaymentStatus>> CancelAsync(
        string account,
        string payment,
        ReplacementOrder order,
        CancellationToken cancellationToken
    ) =>
        GrainDoor.AskAsync(
            () => Door.ReplaceAsync(account, Mapping.ToCommand(order, payment, cancels: true, caller), cancellationToken),
            Mapping.ToStatus
        );

    public Task<Outcome<Page<StrangerStatus>>> ListStrangersAsync(string account, PageQuery page, CancellationToken cancellationToken) =>
        PageAsync(page, () => Door.ListStrangersAsync(account, page.After, page.Limit, cancellationToken), Mapping.ToStatus);

    public Task<Outcome<WalletAccountStatus>> AdoptAsync(string account, Adoption adoption, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.AdoptAsync(account, Mapping.ToCommand(adoption), caller, cancellationToken), Mapping.ToStatus);

    public Task<Outcome<WalletAccountStatus>> RepairAccountAsync(string account, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.RepairAsync(account, cancellationToken), Mapping.ToStatus);

    public Task<Outcome<WalletLedgers>> GetLedgersAsync(CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.GetLedgersAsync(cancellationToken), Mapping.ToStatus);

    public Task<Outcome<LedgerStatus>> GetLedgerAsync(string account, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.GetLedgerAsync(account, cancellationToken), Mapping.ToStatus);

    public Task<Outcome<WalletRepairStatus>> RepairAsync(WalletRepairOrder order, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.RepairAllAsync(order.AcceptLacks is true, cancellationToken), Mapping.ToStatus);

    public Task<Outcome<BatchStatus>> PreviewBatchAsync(string account, BatchOrder order, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.PreviewBatchAsync(account, Mapping.ToCommand(order, caller), cancellationToken), Mapping.ToStatus);

    public Task<Outcome<BatchStatus>> SendBatchAsync(string account, BatchOrder order, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.OrderBatchAsync(account, Mapping.ToCommand(order, caller), cancellationToken), Mapping.ToStatus);

    public Task<Outcome<BatchStatus>> GetBatchAsync(string account, string batch, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.GetBatchAsync(account, batch, cancellationToken), Mapping.ToStatus);

    public Task<Outcome<BatchStatus>> CancelBatchAsync(
        string account,
        string batch,
        ReplacementOrder order,
        CancellationToken cancellationToken
    ) =>
        GrainDoor.AskAsync(
            () => Door.CancelBatchAsync(account, Mapping.ToCommand(order, batch, cancels: true, caller), cancellationToken),
            Mapping.ToStatus
        );

    private static async Task<Outcome<Page<T>>> PageAsync<TReport, T>(
        PageQuery page,
        Func<Task<Answer<WalletPage<TReport>>>> list,
        Func<TReport, T> map
    )
        where T : notnull =>
        Paging.CheckLimit(page.Limit) is { } invalid
            ? invalid
            : await GrainDoor.AskAsync(list, listed => Mapping.ToPage(listed, map)).ConfigureAwait(false);
}
