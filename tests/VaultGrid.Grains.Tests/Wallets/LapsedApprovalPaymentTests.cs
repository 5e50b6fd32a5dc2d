using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Payments and batches with an approval whose certificate is revoked.</summary>
[OnLoop]
public sealed class LapsedApprovalPaymentTests(WalletSite site) : WalletTests(site)
{
    [Theory]
    [InlineData("copied", false), InlineData("copied", true), InlineData("shared", false), InlineData("shared", true)]
    public async Task Payment_waits_until_the_revoked_approver_has_approved_again(string custody, bool isBatch)
    {
        var key = await KeyAsync($"lapsed-{custody}-{(isBatch ? "batch" : "one")}", custody);
        var account = await Site.OpenAsync(opening =>
            opening with
            {
                KeyId = key,
                Path = custody == "copied" ? opening.Path : "m/44/60/0/0/1",
            }
        );
        if (isBatch)
            Assert.Null((await Site.SendAsync(account, TestBatches.Order("day", account.Payout("rent"), account.Payout("gas")))).Refusal);
        var (payment, spare) = (isBatch ? await account.GetAsync("rent") : await account.SendAsync("rent"), Site.Site.SpareOf(0));
        await Site.Site.ApproveAsync(payment.RequestId!.Value, spare);
        await account.UntilItSaysAsync("rent", "has 1 of 2 approvals");

        await Site.Site.RevokeAsync(spare);
        if (!isBatch)
            await account.UntilItSaysAsync("rent", "has 0 of 2 approvals");
        Assert.Equal(1, (await account.ApproveAsync(payment, 1)).Value.Approvals);
        await account.ApproveAsync(payment, 0);

        await account.UntilAsync(isBatch ? "gas" : "rent", Final);
        Assert.Equal(isBatch ? "2" : "1", await account.ReceivedAsync());
    }

    [Fact]
    public async Task Cancellation_needs_no_new_approvals_while_a_quorum_of_the_first_ones_counts()
    {
        var (account, spare) = (await Site.OpenAsync(), Site.Site.SpareOf(0));
        await Site.Chain.AutomineAsync(false);
        var payment = await account.SendAsync("rent");
        var request = (await Site.Site.Grid.GetRequestAsync(payment.RequestId!.Value, Cancellation)).Value;
        var approvals = new[] { spare, Site.Site.Admins.Admins[1], Site.Site.Admins.Admins[2] }
            .Select(admin => TestGrid.ApproveBytes(request.Hash, admin))
            .Select(approval => new RequestApproval(approval.Certificate, approval.Signature));
        (await Site.Site.Grid.ExecuteApprovedAsync(new(request.Request!.Value), [.. approvals], Cancellation)).EnsureDone();
        await account.UntilAsync("rent", Sent);

        await Site.Site.RevokeAsync(spare);

        Assert.Equal(payment.RequestId, (await account.CancelAsync("rent")).Value.RequestId);
        await account.UntilAsync("rent", now => now is { Unsigned: null, State: Sent });
        await account.UntilAsync("rent", Cancelled);
    }
}
