using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Whatever fails or lies, a payment is paid once or says that nobody knows.</summary>
public sealed class PaymentFaultTests(WalletSite site) : WalletTests(site)
{
    [Fact, OnLoop]
    public async Task A_payment_whose_block_is_lost_goes_back_and_is_sent_again()
    {
        var account = await Site.OpenAsync();
        var included = await account.PayAsync(account.Order("lost"), Included);
        Site.Node.Fail("eth_sendRawTransaction", -32000, "txpool is full");
        await Site.Chain.ReorganiseAsync(1);
        Assert.Null((await account.UntilAsync("lost", Signed)).Block);
        Assert.Equal("0", await account.ReceivedAsync());

        Site.Node.Reset();
        var paid = await account.UntilAsync("lost", Final);
        Assert.NotEqual(included.Block, paid.Block);
        Assert.Equal((included.Hash, "1"), (paid.Hash, await account.ReceivedAsync()));
    }

    [Fact, OnLoop]
    public async Task What_was_signed_while_the_node_was_down_is_sent_by_the_next_silo_unasked()
    {
        var account = await Site.OpenAsync();
        var payment = await account.SendAsync("patient");
        Site.Node.IsDown = true;
        Assert.Equal(RefusalCode.ChainUnavailable, (await account.TryAsync(account.Order("new"))).Code());
        await account.ApproveAsync(payment);
        var signed = await account.UntilItSaysAsync("patient", "no blockchain node answers");

        await Site.Site.StopSiloAsync();
        Site.Node.IsDown = false;
        await Site.Site.StartSiloAsync();
        Assert.Equal((signed.Hash, "1"), ((await account.UntilAsync("patient", Final)).Hash, await account.ReceivedAsync()));
    }

    [Fact, OnLoop]
    public async Task A_node_that_takes_it_and_never_answers_gets_it_paid_once()
    {
        var account = await Site.OpenAsync();
        Site.Node.LoseAnswers("eth_sendRawTransaction");
        Assert.Single((await account.PayAsync(account.Order("unheard"), Final)).Transactions);
        Assert.Equal("1", await account.ReceivedAsync());
    }

    [Fact]
    public async Task What_a_node_forgets_is_sent_again()
    {
        var account = await Site.OpenAsync();
        await Site.Chain.AutomineAsync(false);
        var sent = await account.PayAsync(account.Order("forgotten"), Sent);
        await Site.Chain.CallAsync("anvil_dropTransaction", sent.Hash);
        Assert.Equal(sent.Hash, (await account.UntilAsync("forgotten", Final)).Hash);
    }

    [Theory]
    [InlineData("0x0")]
    [InlineData("0x3e8")]
    public async Task A_node_that_lies_about_the_nonce_causes_neither_a_gap_nor_a_double(string count)
    {
        var account = await Site.OpenAsync();
        await account.PayAsync(account.Order("before"), Final);
        Site.Node.Lie("eth_getTransactionCount", _ => count);
        Assert.Equal(1, (await account.PayAsync(account.Order("lied-to"), Final)).Nonce);
        Assert.Equal("2", await account.ReceivedAsync());
    }

    [Fact, OnLoop]
    public async Task A_node_that_lies_about_the_fee_gets_nothing_ordered()
    {
        var account = await Site.OpenAsync();
        Site.Node.Lie("eth_feeHistory", history =>
        {
            var fees = history!["baseFeePerGas"]!.AsArray();
            for (var block = 0; block < fees.Count; block++)
                fees[block] = "0x9184e72a000";
            return history;
        });
        Assert.Equal(RefusalCode.ChainFee, (await account.TryAsync(account.Order("dear"))).Code());
    }

    [Fact, OnLoop]
    public async Task Without_its_receipt_a_payment_is_unknown_and_never_failed()
    {
        var account = await Site.OpenAsync();
        Site.Node.Lie("eth_getTransactionReceipt", _ => null);
        await account.PayAsync(account.Order("hidden"), Unknown);
        Assert.Equal(RefusalCode.WalletConflict, (await account.CancelAsync("hidden")).Code());
        Site.Node.Reset();
        await account.UntilAsync("hidden", Final);
    }

    [Fact, OnLoop]
    public async Task A_nonce_that_was_used_elsewhere_is_never_exchanged_for_another()
    {
        using var key = PrivateKey.Generate();
        var account = await OpenOwnAsync(key);
        var elsewhere = Sign(key, (await Site.Wallet.PreviewAsync(account.Name, account.Order("elsewhere", "2"), Cancellation)).Value);
        var payment = await account.SendAsync("displaced");
        Assert.Equal(RefusalCode.WalletConflict, (await account.CancelAsync("displaced", new() { GiveUp = true })).Code());
        Assert.True((await Site.Chain.Client.SendAsync(EthereumTransaction.DecodeSigned(elsewhere).Value)).IsAccepted);
        await account.UntilAsync("displaced", Unknown);
        await account.SubmitAsync("displaced", Sign(key, payment));
        Assert.Equal(0, (await account.UntilAsync("displaced", Unknown)).Nonce);
        Assert.Equal(Dropped, (await account.CancelAsync("displaced", new() { GiveUp = true })).Value.State);
        Assert.Equal(1, (await Site.Wallet.PreviewAsync(account.Name, account.Order("next"), Cancellation)).Value.Nonce);
        Assert.Equal("2", await account.ReceivedAsync());
    }

    [Fact, OnLoop]
    public async Task A_payment_that_an_enclave_may_have_signed_does_not_give_its_id_back()
    {
        var account = await Site.OpenAsync();
        var payment = await account.SendAsync("doubted");
        await Task.WhenAll(Site.Site.Enclaves.Select(enclave => enclave.KillAsync()));
        try
        {
            await account.ApproveAsync(payment);
            var store = Site.Site.Service<IWalletStore>();
            await VaultSite.UntilAsync("no enclave has answered", async () =>
                (await store.FindPaymentAsync(account.Name, "doubted", Cancellation))!.Versions[0].MayBeSigned
            );

            var refusal = (await account.CancelAsync("doubted", new() { FreeId = true })).Refusal;
            Assert.Contains("an enclave may have signed it", refusal?.Detail, StringComparison.Ordinal);
            Assert.Equal(Unsigned, (await account.GetAsync("doubted")).State);
            Assert.Equal(RefusalCode.GridUnavailable, (await account.CancelAsync("doubted")).Code());
        }
        finally
        {
            await Task.WhenAll(Site.Site.Enclaves.Select(enclave => enclave.StartAsync()));
            await VaultSite.UntilAsync("the key is back", async () => (await account.TryAsync(account.Order("next"))).Refusal is null);
        }

        Assert.True(await account.SendAsync("doubted") is { State: Dropped, Abandoned: true });
    }

    [Fact, OnLoop]
    public async Task What_its_signer_has_sent_past_the_wallet_is_neither_cancelled_nor_left_to_expire()
    {
        using var key = PrivateKey.Generate();
        var account = await OpenOwnAsync(key);
        var signed = Sign(key, await account.SendAsync("past"));
        Site.Node.IsDown = true;
        Assert.True((await Site.Chain.Client.SendAsync(EthereumTransaction.DecodeSigned(signed).Value)).IsAccepted);
        await Site.Chain.MineAsync(1);
        Assert.Equal(RefusalCode.ChainUnavailable, (await account.CancelAsync("past", new() { FreeId = true })).Code());

        var turns = new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler;
        var twin = await TwinAsync(account);
        await twin.State.ChangeAsync("past", payment =>
            payment with
            {
                Versions = [payment.Versions[0] with { Expires = DateTimeOffset.UnixEpoch }],
            }
        );
        await Task.Factory.StartNew(() => twin.Poller.WakeAsync("past", Cancellation), Cancellation, default, turns).Unwrap();
        Site.Node.IsDown = false;
        await Task.Factory.StartNew(() => twin.Poller.WakeAsync("past", Cancellation), Cancellation, default, turns).Unwrap();
        Assert.Equal(Unknown, (await account.GetAsync("past")).State);
        Assert.Equal(RefusalCode.WalletConflict, (await account.CancelAsync("past", new() { FreeId = true })).Code());

        await account.SubmitAsync("past", signed);
        await account.UntilAsync("past", Final);
        Assert.Equal("1", await account.ReceivedAsync());
    }

    [Fact, OnLoop]
    public async Task A_refusal_in_unknown_words_is_quoted()
    {
        var account = await Site.OpenAsync();
        Site.Node.Fail("eth_sendRawTransaction", -32000, "sender is on a deny list");
        await account.ApproveAsync(await account.SendAsync("denied"));
        Assert.Contains("deny list", (await account.UntilItSaysAsync("denied", "sent again")).Detail, StringComparison.Ordinal);
        Site.Node.Reset();
        await account.UntilAsync("denied", Final);
    }

    [Fact, OnLoop]
    public async Task Nothing_is_sent_before_it_is_stored_and_any_write_may_be_lost()
    {
        var account = await Site.OpenAsync();
        Site.Tables.IsFlaky = true;
        await VaultSite.UntilAsync("the order is heard of", async () => (await account.TryAsync(account.Order("flaky"))).Refusal is null);
        var payment = await account.GetAsync("flaky");

        Site.Tables.IsDown = true;
        await account.ApproveAsync(payment);
        await VaultSite.UntilAsync("it is signed", async () =>
            (await Site.Site.Grid.GetRequestAsync(payment.RequestId!.Value, Cancellation)).Value.State == "done"
        );
        Assert.Equal(RefusalCode.GridUnavailable, (await account.TryAsync(account.Order("flaky"))).Code());
        Assert.Equal(0, Site.Node.CountOf("eth_sendRawTransaction"));

        Site.Tables.IsDown = false;
        Assert.Equal(0, (await account.UntilAsync("flaky", Final)).Nonce);
        Assert.Equal("1", await account.ReceivedAsync());
    }

    [Fact, OnLoop]
    public async Task Two_activations_of_an_account_hand_out_each_nonce_and_each_id_once()
    {
        var account = await Site.OpenAsync();
        var turns = new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler;
        var twin = await TwinAsync(account);
        for (var round = 0; round < 3; round++)
        {
            await Task.WhenAll(account.SendAsync($"here-{round}"), AtTwinAsync($"there-{round}"));
            await Task.WhenAll(account.SendAsync($"both-{round}"), AtTwinAsync($"both-{round}"));
        }

        var payments = (await Site.Wallet.ListPaymentsAsync(account.Name, new PageQuery(), Cancellation)).Value.Items;
        Assert.Equal([8, 7, 6, 5, 4, 3, 2, 1, 0], payments.Select(payment => (int)payment.Nonce!));
        foreach (var payment in payments)
            await account.ApproveAsync(payment);
        await account.UntilAsync(payments[0].Id, Final);
        Assert.Equal("9", await account.ReceivedAsync());

        async Task AtTwinAsync(string id)
        {
            var order = new OrderPayment(id, account.Payee, "1", VaultSite.Caller);
            var answer = Task.Factory.StartNew(
                () => twin.Barrier.RunAsync(() => twin.Desk.OrderAsync(order, Cancellation), _ => false),
                Cancellation,
                default,
                turns
            );
            Assert.Null((await answer.Unwrap()).Refusal);
        }
    }

    private async Task<ActiveAccount> TwinAsync(TestAccount account)
    {
        var (silo, store) = (Site.Site, Site.Site.Service<IWalletStore>());
        var state = new AccountState(
            store,
            (await store.FindAccountAsync(account.Name, Cancellation))!,
            TestClock.Current,
            Site.UnlistedMoves
        );
        var chain = silo.Service<WalletChains>().Find("local").Value;
        return new ActiveAccount(silo.Service<AccountServices>(), (BlockchainAdapter)chain, state);
    }
}
