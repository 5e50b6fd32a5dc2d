using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The account has a user's own key, so only its ledger needs the nodes.</summary>
[OnLoop]
public sealed class AccountQuorumTests
{
    [Theory, InlineData(3), InlineData(4)]
    public async Task An_account_pays_and_refuses_without_one_holder_and_does_neither_without_two(int holders)
    {
        await using var site = new WalletSite { Nodes = holders };
        await site.InitializeAsync();
        using var key = PrivateKey.Generate();
        var account = await site.OpenAsync(opening => opening with { KeyId = null, OwnKey = EthereumAddress.Of(key.PublicKey).ToString() });
        var first = await account.SendAsync("first");
        var second = await account.SendAsync("second");
        await account.SendAsync("refunded");

        await site.Site.Enclave("1/1").KillAsync();
        await SubmitAsync(first);
        await account.UntilAsync(first.Id, PaymentStates.Final);
        Assert.Equal(RefusalCode.ChainFunds, await OrderAsync("1000"));

        await site.Site.Enclave("1/2").KillAsync();
        Assert.Equal(RefusalCode.GridUnavailable, await OrderAsync("1000"));
        Assert.Equal(RefusalCode.GridUnavailable, await OrderAsync("1"));
        Assert.Equal(RefusalCode.GridUnavailable, (await account.CancelAsync("refunded")).Refusal?.Code);
        await SubmitAsync(second);
        await account.UntilItSaysAsync(second.Id, "waits for a majority");
        Assert.Equal("1", await account.ReceivedAsync());

        // After a start, the database may be a restored one.
        await site.RestartSiloAsync();
        Assert.Equal(RefusalCode.GridUnavailable, (await account.TryAsync(account.Order(first.Id))).Refusal?.Code);

        await site.Site.Enclave("1/2").StartAsync();
        await account.UntilAsync(second.Id, PaymentStates.Final);

        async Task<RefusalCode?> OrderAsync(string amount) => (await account.TryAsync(account.Order("third", amount))).Refusal?.Code;

        Task SubmitAsync(PaymentStatus payment)
        {
            var transaction = EthereumTransaction.DecodeUnsigned(payment.Unsigned!.Value.Span).Value;
            return account.SubmitAsync(payment.Id, transaction.EncodeSigned(key.Sign(transaction.SigningHash.ToArray())));
        }
    }
}
