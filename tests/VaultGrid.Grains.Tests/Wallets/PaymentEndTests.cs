using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Each event that ends a payment has one meaning.</summary>
[OnLoop]
public sealed class PaymentEndTests(WalletSite site) : WalletTests(site)
{
    [Fact]
    public async Task An_id_that_can_still_be_paid_is_never_told_as_dropped()
    {
        var account = await Site.OpenAsync();
        await account.SendAsync("WD-1");
        await account.CancelAsync("WD-1", new() { FreeId = true });
        await account.PayAsync(account.Order("WD-1"), Final);
        Assert.Equal([EventTypes.PaymentFreed, EventTypes.PaymentFinal], await EndsAsync(account));
    }

    [Fact]
    public async Task A_waiting_payment_whose_nonce_is_spent_is_unknown_and_then_abandoned()
    {
        var account = await Site.OpenAsync();
        var waiting = await account.SendAsync("WD-1");
        await Site.Chain.CallAsync("anvil_impersonateAccount", account.Status.Address);
        await Site.Chain.TransactAsync(new(account.Address) { From = account.Address });

        await account.ApproveAsync(waiting, 0);
        await account.UntilAsync("WD-1", Unknown);
        await Site.RestartSiloAsync();
        Assert.Equal(RefusalCode.WalletConflict, (await account.CancelAsync("WD-1", new() { FreeId = true })).Code());
        Assert.Empty(await EndsAsync(account));

        Assert.True((await account.CancelAsync("WD-1", new() { GiveUp = true })).Value.Abandoned);
        Assert.Equal([EventTypes.PaymentAbandoned], await EndsAsync(account));
    }

    [Fact]
    public async Task A_rejected_batch_is_corrected_under_the_same_ids()
    {
        var account = await Site.OpenAsync();
        var wrong = (await Site.SendAsync(account, TestBatches.Order("march", account.Payout("a"), account.Payout("b", "5")))).Value;
        await Site.Site.RejectAsync(wrong.RequestId, 0);
        await VaultSite.UntilAsync("both are told", async () =>
            await EndsAsync(account) is [EventTypes.PaymentFreed, EventTypes.PaymentFreed]
        );

        await Site.SendAsync(account, TestBatches.Order("march", account.Payout("a"), account.Payout("b", "2")));
        await account.ApproveAsync(await account.GetAsync("a"));
        await account.UntilAsync("b", Final);
        Assert.Equal("3", await account.ReceivedAsync());
    }

    private static async Task<List<string>> EndsAsync(TestAccount account) =>
        [
            .. (await account.EventsAsync())
                .Where(news => news.Data.Payment is { } payment && IsEnd(payment.State))
                .Select(news => news.Type),
        ];
}
