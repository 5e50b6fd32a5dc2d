using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Tests.Wallets;

/// <content>Payments without people, which need this site's client and keys too.</content>
public sealed partial class SweepTests
{
    [Theory, InlineData(KeyCustody.Copied), InlineData(KeyCustody.Dealt), InlineData(KeyCustody.Shared)]
    public async Task Own_call_fills_the_gap_before_its_payment(KeyCustody custody)
    {
        var key = await site.MakeKeyAsync(custody, $"permit transfer to {Stranger} each 1 ETH fee 0.01 ETH");
        var account = await site.OpenAsync(key, "payer", SweepSite.ChainName, SweepSite.PathsOf(custody, "m/44'/60'/0'/0/0"));
        await site.Chain.FundAsync(EthereumAddress.Parse(account.Address).Value, EtherAmount.WeiPerEther);
        var order = new PaymentOrder
        {
            Id = "left",
            To = Stranger,
            Amount = "0.1",
            Unlisted = true,
            CallerSigns = true,
        };
        Assert.Null((await site.Wallet.SendAsync(account.Name, order, Cancellation)).Refusal);
        var behind = order with { Id = "behind", FillGaps = true };
        var paid = (await site.Client.PayByOwnCallAsync(site.Identity, account.Name, behind, Cancellation)).Value;
        Assert.Equal(PaymentStates.Signed, paid.State);

        await site.Wallet.CancelAsync(account.Name, "left", new(), Cancellation);

        await VaultSite.UntilAsync("it is in a block", async () =>
            (await site.Wallet.GetPaymentAsync(account.Name, "behind", Cancellation)).Value.Block is not null
        );
    }
}
