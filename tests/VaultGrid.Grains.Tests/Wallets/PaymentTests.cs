using VaultGrid.Crypto.Ethereum;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Payments on an EVM node that behaves.</summary>
public sealed class PaymentTests(WalletSite site) : WalletTests(site)
{
    [Fact]
    public async Task A_payment_goes_on_by_itself_with_the_last_approval_and_its_id_pays_once()
    {
        var account = await Site.OpenAsync();
        var ordered = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => account.SendAsync("rent", "6")));
        var payment = Assert.Single(ordered.DistinctBy(same => same.RequestId));
        await account.ApproveAsync(payment, 0);
        Assert.Null((await account.UntilItSaysAsync("rent", "1 of 2 approvals")).Hash);
        await account.ApproveAsync(payment, 2);

        var paid = await account.UntilAsync("rent", Final);
        var receipt = (await Site.Chain.Client.StatusAsync(Hash256.Parse(paid.Hash!))).Value.Receipt!;
        Assert.Equal(
            (new PaymentBlock((long)receipt.BlockNumber, receipt.BlockHash.ToString()), EtherAmount.ToEther(receipt.Fee)),
            (paid.Block, paid.Fee)
        );
        Assert.Equal(paid.Hash, (await account.SendAsync("rent", "6")).Hash);
        Assert.Equal(paid.Hash, (await Site.Wallet.FindPaymentAsync(payment.RequestId!.Value, Cancellation)).Value.Hash);
        Assert.Equal(RefusalCode.WalletConflict, (await account.TryAsync(account.Order("rent", "2"))).Code());
        Assert.Contains(
            $"6 ETH to {account.Payee}",
            (await account.TryAsync(account.Order("rent", "6.1"))).Refusal!.Detail,
            StringComparison.Ordinal
        );
        Assert.Equal(paid.Hash, (await account.SendAsync("rent", "6.0")).Hash);
        Assert.Equal(RefusalCode.WalletConflict, (await account.CancelAsync("rent")).Code());
        Assert.Equal("6", await account.ReceivedAsync());
    }

    [Fact, OnLoop]
    public async Task A_refused_order_takes_neither_its_id_nor_a_nonce()
    {
        var account = await Site.OpenAsync();
        var good = account.Order("second");
        await account.SendAsync("first", "6");
        (PaymentOrder, RefusalCode)[] refused =
        [
            (good with { Amount = "6" }, RefusalCode.ChainFunds),
            (good with { Amount = "1,5" }, RefusalCode.InputMalformed),
            (good with { Amount = "-1" }, RefusalCode.InputMalformed),
            (good with { Amount = "0.0000001", Asset = "USDC" }, RefusalCode.InputMalformed),
            (good with { Asset = "DOGE" }, RefusalCode.ChainUnknown),
            (good with { To = good.To[..^1] }, RefusalCode.WalletPayee),
            (good with { Purpose = "a\u202eb" }, RefusalCode.InputMalformed),
            (good with { Id = "a b" }, RefusalCode.InputMalformed),
            (good with { FeeCeiling = "0.000000001" }, RefusalCode.ChainFee),
            (good with { Expires = TestClock.Now.AddDays(8) }, RefusalCode.RequestExpiryTooFar),
            (good with { To = Site.Usdc.Contract.ToString()!, Data = new byte[4] }, RefusalCode.ChainReverted),
            (good with { Amount = PaymentOrder.All }, RefusalCode.WalletConflict),
        ];
        foreach (var (order, code) in refused)
            Assert.Equal((order, code), (order, (await account.TryAsync(order)).Code()));
        Assert.StartsWith("3.99", (await account.BalancesAsync())[0].Available, StringComparison.Ordinal);
        Assert.Equal(1, (await account.TryAsync(good)).Value.Nonce);

        await account.CancelAsync("first");
        await account.CancelAsync("second", new() { FreeId = true });
        Assert.Equal(Dropped, (await account.SendAsync("first", "6")).State);
        Assert.Equal(0, (await account.PayAsync(good, Final)).Nonce);
    }

    [Fact, OnLoop]
    public async Task What_is_approved_out_of_order_is_sent_in_order()
    {
        var account = await Site.OpenAsync();
        var first = await account.SendAsync("first");
        await account.PayAsync(account.Order("second"), Signed);
        await account.UntilItSaysAsync("second", "waits for payment first");
        Assert.Equal(0, Site.Node.CountOf("eth_sendRawTransaction"));
        await account.ApproveAsync(first);
        await account.UntilAsync("second", Final);
        Assert.Equal("2", await account.ReceivedAsync());
    }

    [Theory, OnLoop]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_nonce_of_what_is_never_approved_goes_to_the_next_payment_or_to_a_transfer_of_nothing(bool hasNext)
    {
        var account = await Site.OpenAsync();
        var never = await account.SendAsync("never", "5");
        await account.PayAsync(account.Order("behind"), Signed);
        Assert.Equal(Dropped, (await account.CancelAsync("never")).Value.State);
        Assert.Equal(RefusalCode.WalletConflict, (await account.ApproveAsync(never)).Code());

        await account.UntilItSaysAsync("behind", "gap-0-3");
        var taker = hasNext ? await account.SendAsync("next") : await account.GetAsync("gap-0-3");
        Assert.Equal(0, taker.Nonce);
        await account.ApproveAsync(taker);
        await account.UntilAsync("behind", Final);
        await account.UntilAsync("gap-0-3", hasNext ? Dropped : Final);
        Assert.Equal(hasNext ? "2" : "1", await account.ReceivedAsync());
    }

    [Fact, OnLoop]
    public async Task What_nobody_approves_in_time_is_dropped()
    {
        var account = await Site.OpenAsync();
        await VaultSite.UntilAsync("an order that arrives in time", async () =>
            (await account.TryAsync(account.Order("late") with { Expires = TestClock.Now.AddSeconds(1.5) })).Refusal is null
        );
        Assert.Contains("expired", (await account.UntilAsync("late", Dropped)).Detail, StringComparison.Ordinal);
        Assert.Equal("10", (await account.BalancesAsync())[0].Available);
    }

    [Fact]
    public async Task It_is_sped_up_without_approvals_up_to_its_ceiling_and_with_new_ones_beyond()
    {
        var account = await Site.OpenAsync();
        await Site.Chain.AutomineAsync(false);
        var first = await account.PayAsync(account.Order("slow"), Sent);
        var second = (await account.SpeedUpAsync("slow", new() { Replaces = first.Hash })).Value;
        Assert.Equal((first.RequestId, first.Nonce), (second.RequestId, second.Nonce));
        Assert.NotEqual(first.Hash, second.Hash);
        Assert.Equal(second.Hash, (await account.SpeedUpAsync("slow", new() { Replaces = first.Hash })).Value.Hash);

        Outcome<PaymentStatus> raised;
        do raised = await account.SpeedUpAsync("slow");
        while (raised.Refusal is null);
        Assert.Equal(RefusalCode.ChainFee, raised.Code());

        var beyond = (await account.SpeedUpAsync("slow", new() { FeeCeiling = "0.5" })).Value;
        Assert.Null(beyond.Transactions[^1].Hash);
        await account.ApproveAsync(beyond);
        var last = await account.UntilAsync("slow", payment => payment is { Unsigned: null, State: Sent });
        Assert.Equal(last.Transactions[^1].Hash, (await account.UntilAsync("slow", Final)).Hash);
        Assert.Equal("1", await account.ReceivedAsync());
    }

    [Theory, OnLoop]
    [InlineData(Cancelled, "0")]
    [InlineData(Final, "1")]
    public async Task Of_a_payment_and_its_cancellation_the_chain_takes_one(string end, string received)
    {
        var account = await Site.OpenAsync();
        await Site.Chain.AutomineAsync(false);
        var sent = await account.PayAsync(account.Order("wrong"), Sent);
        if (end == Final)
            Site.Node.Fail("eth_sendRawTransaction", -32000, "replacement transaction underpriced");
        Assert.NotEqual(sent.Hash, (await account.CancelAsync("wrong")).Value.Hash);
        Assert.Equal(2, (await account.CancelAsync("wrong")).Value.Transactions.Count);
        Assert.Equal(end == Final, (await account.UntilAsync("wrong", end)).Hash == sent.Hash);
        Assert.Equal(received, await account.ReceivedAsync());
    }

    [Fact]
    public async Task Tokens_and_coins_are_swept()
    {
        var account = await Site.OpenAsync();
        await Site.Chain.MintAsync(Site.Usdc, account.Address, 7_000_001);
        var part = (await account.TryAsync(account.Order("part", "1.5") with { Asset = "usdc" })).Value;
        Assert.Equal("5.500001", (await account.PayAsync(account.Order("rest", PaymentOrder.All) with { Asset = "USDC" }, Signed)).Amount);
        await account.ApproveAsync(part);
        await account.UntilAsync("rest", Final);
        var coins = await account.PayAsync(account.Order("coins", PaymentOrder.All), Final);
        Assert.Equal(("7.000001", coins.Amount), (await account.ReceivedAsync(Site.Usdc), await account.ReceivedAsync()));
        Assert.StartsWith("9.99", coins.Amount, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0x60206000f3", "0 USDC arrived")] // answers false
    [InlineData("0x60006000fd", "reverted")]
    public async Task A_token_that_does_not_move_is_not_paid(string code, string why)
    {
        var (account, token) = (await Site.OpenAsync(), Site.Usdc.Contract.ToString());
        await Site.Chain.MintAsync(Site.Usdc, account.Address, 1_000_000);
        var payment = (await account.TryAsync(account.Order("frozen") with { Asset = "USDC" })).Value;
        var honest = (await Site.Chain.CallAsync("eth_getCode", token, "latest")).GetString();
        await Site.Chain.CallAsync("anvil_setCode", token, code);
        await account.ApproveAsync(payment);
        var ended = await account.UntilAsync("frozen", Reverted);
        await Site.Chain.CallAsync("anvil_setCode", token, honest);
        Assert.Contains(why, ended.Detail, StringComparison.Ordinal);
    }

    [Fact, OnLoop]
    public async Task A_users_own_key_signs_what_the_wallet_built_and_nothing_else_is_taken()
    {
        using PrivateKey key = PrivateKey.Generate(),
            other = PrivateKey.Generate();
        var account = await OpenOwnAsync(key);
        var more = (await Site.Wallet.PreviewAsync(account.Name, account.Order("own", "2"), Cancellation)).Value;
        var payment = await account.SendAsync("own");
        foreach (var wrong in new[] { Sign(other, payment), Sign(key, more), payment.Unsigned!.Value.ToArray(), [] })
            Assert.Equal(RefusalCode.WalletSignature, (await account.SubmitAsync("own", wrong)).Code());

        await Site.Chain.AutomineAsync(false);
        var first = (await account.SubmitAsync("own", Sign(key, payment))).Value;
        Assert.Equal(first.Hash, (await account.SubmitAsync("own", Sign(key, payment))).Value.Hash);
        var faster = (await account.SubmitAsync("own", Sign(key, (await account.SpeedUpAsync("own")).Value))).Value;
        Assert.Equal(faster.Transactions[1].Hash, (await account.UntilAsync("own", Final)).Hash);

        var dropped = await account.SendAsync("dropped");
        await account.CancelAsync("dropped");
        Assert.Equal(RefusalCode.WalletConflict, (await account.SubmitAsync("dropped", Sign(key, dropped))).Code());
        Assert.Equal("1", await account.ReceivedAsync());
    }

    [Fact, OnLoop]
    public async Task A_key_of_two_clusters_pays_and_speeds_up_alike() =>
        await PayAndSpeedUpAsync((await Site.Site.DealAsync(2, "dealt", Site.Policy("dealt", mark: ""))).KeyId);

    [Fact, OnLoop]
    public async Task A_key_that_four_nodes_share_pays_and_speeds_up_alike()
    {
        var policy = Site.Policy("ecdsa", mark: "");
        var request = Site.Site.GenerateShared("ecdsa", KeyKind.Ecdsa).Request;
        await Site.Site.DoAsync(request with { FirstPolicy = policy.Hash(), Clusters = ClusterSet.Of(1, 2) }, policy.ToUtf8());
        await PayAndSpeedUpAsync(policy.KeyId);
    }

    [Fact, OnLoop]
    public async Task Orders_ask_no_holder_of_a_shared_key_so_a_hung_one_delays_none()
    {
        const int Orders = 8;
        var policy = Site.Policy("unasked", mark: "");
        var request = Site.Site.GenerateShared("unasked", KeyKind.Ecdsa).Request;
        await Site.Site.DoAsync(request with { FirstPolicy = policy.Hash(), Clusters = ClusterSet.Of(1, 2) }, policy.ToUtf8());
        var account = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId, Path = null });
        var asked = 0;
        Site.Way.Holds = (node, kind) =>
        {
            if (node == Site.Site.Enclaves[0].Node && kind == EnclaveCallKind.DescribeShare)
                Interlocked.Increment(ref asked);
            return Task.CompletedTask;
        };

        for (var i = 0; i < Orders; i++)
            await account.SendAsync($"order-{i}");

        // The grid itself looks after each key about once a minute.
        Assert.InRange(asked, 0, Orders - 1);
    }

    private async Task PayAndSpeedUpAsync(KeyId key)
    {
        var account = await Site.OpenAsync(opening => opening with { Cluster = new ClusterId(2), KeyId = key, Path = null });
        await Site.Chain.AutomineAsync(false);
        await account.PayAsync(account.Order("together"), Sent);
        await account.SpeedUpAsync("together");
        var faster = await account.UntilAsync("together", payment => payment is { Unsigned: null, State: Sent });
        Assert.Equal(faster.Transactions[1].Hash, (await account.UntilAsync("together", Final)).Hash);
        Assert.Equal("1", await account.ReceivedAsync());
    }
}
