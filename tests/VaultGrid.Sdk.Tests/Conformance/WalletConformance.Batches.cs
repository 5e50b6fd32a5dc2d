namespace VaultGrid.Sdk.Tests;

// Batches.
public abstract partial class WalletConformance
{
    [Fact]
    public async Task One_approval_pays_a_batch_whose_payouts_are_payments()
    {
        var order = Batch("B-1", Payout("WD-1", "1", "USDC"), Payout("WD-2", "2"), Payout("WD-3", "0.5", "USDC"));
        var batch = await Wallet.SendBatchAsync(Account, order, Cancel).Must();
        Assert.Equal(BatchStates.Unsigned, batch.State);
        Assert.Equal(
            [("ETH", "2", 1), ("USDC", "1.5", 2)],
            batch.Totals.Select(total => (total.Asset, total.Amount, total.Payouts)).Order()
        );
        Assert.Equal([0, 1, 2], batch.Payouts.Select(payout => payout.Nonce));
        Assert.Equal(batch.RequestId, (await Wallet.SendBatchAsync(Account, order, Cancel).Must()).RequestId);
        var second = await Wallet.GetPaymentAsync(Account, "WD-2", Cancel).Must();
        Assert.Equal(("B-1", batch.RequestId), (second.Batch, second.RequestId));

        await ApproveAsync(batch.RequestId);
        await SettledAsync("WD-3");
        batch = await Wallet.GetBatchAsync(Account, "B-1", Cancel).Must();
        Assert.Equal(BatchStates.Ended, batch.State);
        Assert.All(batch.Payouts, payout => Assert.Equal(PaymentStates.Final, payout.State));
        Assert.Equal(("999998.5", "999998.5"), await BalanceAsync("USDC"));
    }

    [Fact]
    public async Task A_batch_with_one_wrong_payout_orders_nothing()
    {
        var first = Batch("B-1", Payout("WD-1", "1"));
        await Wallet.SendBatchAsync(Account, first, Cancel).Must();
        var good = Payout("WD-2", "60");
        (BatchOrder, RefusalCode)[] refused =
        [
            (Batch("B-1", good), RefusalCode.WalletConflict),
            (first with { Id = "b-1" }, RefusalCode.WalletConflict),
            (Batch("B 2", good), RefusalCode.InputMalformed),
            (Batch("B-2"), RefusalCode.InputMalformed),
            (Batch("B-2", good, Payout("WD-1", "1")), RefusalCode.WalletConflict),
            (Batch("B-2", good, Payout("wd-1", "1")), RefusalCode.WalletConflict),
            (Batch("B-2", good, Payout("wd-2", "1")), RefusalCode.InputMalformed),
            (Batch("B-2", good, Payout("WD-3", "0")), RefusalCode.InputMalformed),
            (Batch("B-2", good, Payout("WD-3", "60")), RefusalCode.ChainFunds),
        ];
        foreach (var (index, (order, code)) in refused.Index())
            Assert.Equal((index, code), (index, await Wallet.SendBatchAsync(Account, order, Cancel).Code()));
        Assert.Equal(RefusalCode.ResourceUnknown, await Wallet.GetBatchAsync(Account, "B-2", Cancel).Code());
        Assert.Equal(RefusalCode.ResourceUnknown, await Wallet.GetPaymentAsync(Account, "WD-2", Cancel).Code());

        var cancelled = await Wallet.CancelBatchAsync(Account, "B-1", new(), Cancel).Must();
        Assert.Equal((BatchStates.Ended, PaymentStates.Dropped), (cancelled.State, cancelled.Payouts[0].State));
    }

    private static BatchOrder Batch(string id, params Payout[] payouts) => new() { Id = id, Payouts = payouts };

    private static Payout Payout(string id, string amount, string? asset = null) =>
        new()
        {
            Id = id,
            To = NewAddress(),
            Amount = amount,
            Asset = asset,
        };
}
