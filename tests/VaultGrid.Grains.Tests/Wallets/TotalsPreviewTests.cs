using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Tests.Wallets;

[OnLoop]
public sealed class TotalsPreviewTests(SweepSite site) : IClassFixture<SweepSite>
{
    // Each cluster of the dealt key has two nodes, which have half of a total each.
    // With more nines, an amount leaves no room for its fee.
    [Theory, InlineData(KeyCustody.Copied, "1.9", "5.9"), InlineData(KeyCustody.Dealt, "0.9", "2.9")]
    public async Task Preview_goes_by_the_total_of_the_permit_that_would_sign(KeyCustody custody, string ownCall, string approved)
    {
        string[] rules = ["permit transfer total 2 ETH in 1d fee 0.01 ETH by local", "permit transfer total 6 ETH in 1d fee 0.01 ETH"];
        var key = await site.MakeKeyAsync(custody, site.PolicyOf(custody, rules));
        await Task.WhenAll(SweepSite.Clusters.All.Select(site.SynchroniseAsync));
        var account = await SweptAccount.OpenAsync(site, custody, key);
        await site.Chain.FundAsync(SweptAccount.AddressOf(account.Status.Address), 10 * EtherAmount.WeiPerEther, VaultSite.Cancellation);

        Assert.DoesNotContain("total", await PreviewAsync(ownCall, callerSigns: true), StringComparison.Ordinal);
        Assert.Contains("total 2 ETH", await PreviewAsync($"{ownCall}9999999", callerSigns: true), StringComparison.Ordinal);
        Assert.DoesNotContain("total", await PreviewAsync(approved, callerSigns: false), StringComparison.Ordinal);
        Assert.Contains("total 6 ETH", await PreviewAsync($"{approved}9999999", callerSigns: false), StringComparison.Ordinal);

        async Task<string?> PreviewAsync(string amount, bool callerSigns)
        {
            var order = new PaymentOrder
            {
                Id = "rent",
                To = account.Gas.Address,
                Amount = amount,
                CallerSigns = callerSigns,
                Unlisted = true,
            };
            var preview = await site.Wallet.PreviewAsync(account.Status.Name, order, VaultSite.Cancellation);
            return preview.Refusal?.Detail ?? preview.Value.Detail;
        }
    }
}
