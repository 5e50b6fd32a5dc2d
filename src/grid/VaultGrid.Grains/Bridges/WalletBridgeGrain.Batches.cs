using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Bridges;

/// <content>Batches of payouts.</content>
internal sealed partial class WalletBridgeGrain
{
    public Task<Answer<BatchReport>> PreviewBatchAsync(string account, OrderBatch order, CancellationToken cancellationToken) =>
        EnterBatchAsync(account, order.Id, grain => grain.PreviewBatchAsync(order, cancellationToken));

    public Task<Answer<BatchReport>> OrderBatchAsync(string account, OrderBatch order, CancellationToken cancellationToken) =>
        EnterBatchAsync(account, order.Id, grain => grain.OrderBatchAsync(order, cancellationToken));

    public Task<Answer<BatchReport>> CancelBatchAsync(string account, ReplacePayment command, CancellationToken cancellationToken) =>
        EnterBatchAsync(account, command.Id, grain => grain.CancelBatchAsync(command, cancellationToken));

    public Task<Answer<BatchReport>> GetBatchAsync(string account, string batch, CancellationToken cancellationToken) =>
        EnterBatchAsync(account, batch, async grain =>
            await Payouts.ReportAsync(store, account, batch, cancellationToken) is { } found
            && found.Batch.Id == batch
            && await NeedNoLedgerAsync(account, found.Payouts, cancellationToken)
                ? found with
                {
                    Payouts = [.. found.Payouts.Select(Told)],
                }
                : await grain.GetBatchAsync(batch, cancellationToken)
        );

    private async Task<Answer<BatchReport>> EnterBatchAsync(
        string account,
        string batch,
        Func<IWalletAccountGrain, Task<Answer<BatchReport>>> call
    ) => WalletNames.CheckId(batch, "a batch's id") is { } misnamed ? misnamed : await EnterAsync(account, null, call);
}
