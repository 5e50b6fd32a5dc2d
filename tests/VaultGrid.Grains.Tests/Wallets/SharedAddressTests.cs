using VaultGrid.Grains.Wallets;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>One address under several accounts.</summary>
[OnLoop]
public sealed class SharedAddressTests(WalletSite site) : WalletTests(site)
{
    private const string Other = "client/other";

    [Fact]
    public async Task Two_accounts_of_one_address_take_each_nonce_once_and_wait_for_each_other()
    {
        using var key = PrivateKey.Generate();
        var one = await OpenOwnAsync(key);
        var two = await OpenBesideAsync(one);
        var first = await one.SendAsync("invoice");
        var second = (await two.TryAsync(one.Order("invoice"))).Value;
        Assert.Equal((0, 1), (first.Nonce, second.Nonce));
        Assert.StartsWith("7.99", (await two.BalancesAsync())[0].Available, StringComparison.Ordinal);

        await two.SubmitAsync("invoice", Sign(key, second));
        await two.UntilItSaysAsync("invoice", "another account of this address");
        await one.SubmitAsync("invoice", Sign(key, first));
        await two.UntilAsync("invoice", Final);
        await one.UntilAsync("invoice", Final);
        Assert.Equal("2", await one.ReceivedAsync());
    }

    [Fact]
    public async Task A_sent_payment_says_that_another_account_of_its_address_holds_it_up()
    {
        using var key = PrivateKey.Generate();
        var one = await OpenOwnAsync(key);
        var two = await OpenBesideAsync(one);
        var (first, second) = (Sign(key, await one.SendAsync("first")), Sign(key, await two.SendAsync("second")));
        Site.Node.On("eth_sendRawTransaction", call =>
            (string?)call.Parameters[0] == $"0x{Convert.ToHexStringLower(first)}"
                ? call.FailAsync(-32000, "transaction underpriced")
                : call.PassAsync()
        );
        await one.SubmitAsync("first", first);
        await two.SubmitAsync("second", second);

        await two.UntilItSaysAsync("second", "another account of this address, which has nonce 0 and is held up");
        Site.Node.Reset();
        await two.UntilAsync("second", Final);
    }

    [Fact]
    public async Task Somebody_who_only_claims_an_address_neither_holds_its_nonces_nor_sees_its_payments()
    {
        var holder = await Site.OpenAsync();
        var claimant = await OpenBesideAsync(holder);
        var wallet = await OtherCustomerAsync();
        await wallet.SendAsync(claimant.Name, claimant.Order("never", "9"), Cancellation);

        var payment = await holder.SendAsync("real", "6");
        Assert.Equal(0, payment.Nonce);
        await wallet.CancelAsync(claimant.Name, "never", new(), Cancellation);
        Assert.Equal("10", (await wallet.GetBalancesAsync(claimant.Name, Cancellation)).Value.Items[0].Available);
        Assert.Equal(0, (await wallet.PreviewAsync(claimant.Name, claimant.Order("probe"), Cancellation)).Value.Nonce);
        await holder.ApproveAsync(payment);
        await holder.UntilAsync("real", Final);
    }

    [Theory]
    [InlineData(Signed, "1", "this very transaction")]
    [InlineData(Final, "1", "this very transaction")]
    [InlineData(Signed, "2", "nonce 0")]
    public async Task A_transaction_or_nonce_that_another_account_has_is_refused(string state, string amount, string why)
    {
        using var key = PrivateKey.Generate();
        var one = await OpenOwnAsync(key);
        var two = await OpenBesideAsync(one);
        var wallet = await OtherCustomerAsync();
        var first = await one.SendAsync("invoice");
        var second = (await wallet.SendAsync(two.Name, one.Order("invoice", amount), Cancellation)).Value;

        if (state == Signed)
            Site.Node.Fail("eth_sendRawTransaction", -32000, "txpool is full");
        var signed = Sign(key, first);
        await one.SubmitAsync("invoice", signed);
        await one.UntilAsync("invoice", state);
        var brought = amount == first.Amount ? signed : Sign(key, second);
        Assert.Contains(why, (await two.SubmitAsync("invoice", brought)).Refusal!.Detail, StringComparison.Ordinal);

        Site.Node.Reset();
        await one.UntilAsync("invoice", Final);
        await two.UntilAsync("invoice", Unknown);
        await two.CancelAsync("invoice", new() { GiveUp = true });
        Assert.Equal("1", await one.ReceivedAsync());
    }

    [Fact]
    public async Task Of_two_stored_payments_with_one_transaction_only_one_becomes_final()
    {
        using var key = PrivateKey.Generate();
        var one = await OpenOwnAsync(key);
        var two = await OpenBesideAsync(one);
        await Site.Chain.AutomineAsync(false);
        await one.SubmitAsync("invoice", Sign(key, await one.SendAsync("invoice")));

        // As earlier versions stored it, when the same signed transaction was brought to both.
        var store = Site.Site.Service<IWalletStore>();
        var stored = (await store.FindPaymentAsync(one.Name, "invoice", Cancellation))!;
        var twin = stored with { Account = two.Name, State = PaymentState.Sent };
        await store.ChangeAsync(two.Name, account => account with { Payments = 1 }, twin);
        await Site.Site.Grains.GetGrain<IWalletAccountGrain>(two.Name).WakeAsync(null, Cancellation);

        await one.UntilAsync("invoice", Final);
        Assert.Contains("another account", (await two.UntilAsync("invoice", Unknown)).Detail, StringComparison.Ordinal);
        await two.CancelAsync("invoice", new() { GiveUp = true });
    }

    private Task<TestAccount> OpenBesideAsync(TestAccount account) =>
        Site.OpenAsync(opening => opening with { Cluster = new ClusterId(2), KeyId = null, OwnKey = account.Status.Address });

    private async Task<IWallet> OtherCustomerAsync()
    {
        await Site.Site.ChangeRightsAsync($"grant all to {Other} on cluster 2");
        return Site.Site.As(Other).Wallet;
    }
}
