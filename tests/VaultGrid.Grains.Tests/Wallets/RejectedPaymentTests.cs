using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>What becomes of payments whose requests are rejected.</summary>
[OnLoop]
public sealed class RejectedPaymentTests(WalletSite site) : WalletTests(site)
{
    [Fact]
    public async Task Rejected_payment_says_so_and_keeps_its_id()
    {
        var account = await Site.OpenAsync();
        var payment = await account.SendAsync("doubted");

        await Site.Site.RejectAsync(payment.RequestId!.Value, 2);

        var dropped = await account.UntilAsync("doubted", Dropped);
        Assert.Equal((true, $"rejected by admin/3: {Rejections.Reason}"), (dropped.Rejected, dropped.Detail));
        Assert.Equal(RefusalCode.WalletConflict, (await account.CancelAsync("doubted", new() { FreeId = true })).Code());
        Assert.Equal(Dropped, (await account.SendAsync("doubted")).State);
    }

    [Fact]
    public async Task Approved_payment_behind_a_rejected_one_becomes_final_without_another_approval()
    {
        var account = await Site.OpenAsync();
        var doubted = await account.SendAsync("doubted");
        await account.PayAsync(account.Order("behind", "2") with { FillGaps = true }, Signed);

        await Site.Site.RejectAsync(doubted.RequestId!.Value, 2);

        await account.UntilAsync("behind", Final);
        Assert.Equal("2", await account.ReceivedAsync());
    }

    [Fact]
    public async Task Rejected_replacement_leaves_the_signed_payment_as_it_was()
    {
        var account = await Site.OpenAsync();
        await Site.Chain.AutomineAsync(false);
        var sent = await account.PayAsync(account.Order("slow"), Sent);
        var faster = (await account.SpeedUpAsync("slow", new() { FeeCeiling = "0.5" })).Value;
        Assert.NotEqual(sent.RequestId, faster.RequestId);

        await Site.Site.RejectAsync(faster.RequestId!.Value, 2);

        var kept = await account.UntilAsync("slow", payment => payment.Transactions.Count == 1);
        Assert.Equal((Sent, sent.Hash, null), (kept.State, kept.Hash, kept.Rejected));
        await account.UntilAsync("slow", Final);
    }

    [Fact]
    public async Task Rejected_batch_drops_all_its_payouts()
    {
        var account = await Site.OpenAsync();
        var batch = (await Site.SendAsync(account, TestBatches.Order("Friday", account.Payout("a"), account.Payout("b")))).Value;

        await Site.Site.RejectAsync(batch.RequestId, 0);

        foreach (var payout in batch.Payouts)
            Assert.True((await account.UntilAsync(payout.Id, Dropped)).Rejected);
    }
}
