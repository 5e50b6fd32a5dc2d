using System.Text.Json.Nodes;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Payments on Bitcoin.</summary>
public sealed class BitcoinPaymentTests(WalletSite site) : WalletTests(site)
{
    [Fact]
    public async Task Payments_have_their_coins_to_themselves_and_are_sped_up_cancelled_and_swept()
    {
        var account = await OpenAsync(opening => opening, coins: 2);
        var ordered = await Task.WhenAll(account.SendAsync("paid", "0.25"), account.SendAsync("cancelled", "0.5"));
        Assert.Equal(RefusalCode.ChainFunds, (await account.TryAsync(account.Order("third", "0.1"))).Code());
        Assert.Equal(
            RefusalCode.WalletPayee,
            (await account.TryAsync(account.Order("main") with { To = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4" })).Code()
        );
        Assert.Equal(("2", "0"), (await account.BalancesAsync()).Select(balance => (balance.Amount, balance.Available)).Single());
        foreach (var payment in ordered.Reverse())
        {
            await account.ApproveAsync(payment);
            await account.UntilAsync(payment.Id, Sent);
        }

        var faster = (await account.SpeedUpAsync("paid")).Value;
        Assert.Null((await account.CancelAsync("cancelled")).Refusal);
        Assert.Equal(faster.Transactions[1].Hash, (await account.UntilAsync("paid", Final)).Hash);
        await account.UntilAsync("cancelled", Cancelled);
        Assert.Equal(0.25m, await ReceivedAsync(account));

        await account.PayAsync(account.Order("rest", PaymentOrder.All), Final);
        var fees = (await Site.Wallet.ListPaymentsAsync(account.Name, new PageQuery(), Cancellation)).Value.Items.Sum(payment =>
            decimal.Parse(payment.Fee!, System.Globalization.CultureInfo.InvariantCulture)
        );
        Assert.Equal((2 - fees, "0"), (await ReceivedAsync(account), (await account.BalancesAsync())[0].Amount));
    }

    [Fact]
    public async Task A_key_that_four_nodes_share_pays_through_a_node_that_is_down_and_a_lost_block()
    {
        var policy = Site.Policy("frost", mark: "") with { Algorithms = [SigningAlgorithm.BitcoinTransaction] };
        await Site.Site.DoAsync(
            Site.Site.GenerateShared("frost", KeyKind.Taproot).Request with
            {
                FirstPolicy = policy.Hash(),
                Clusters = ClusterSet.Of(1, 2),
            },
            policy.ToUtf8()
        );
        var account = await OpenAsync(opening => opening with { KeyId = policy.KeyId }, coins: 1);
        var payment = await account.SendAsync("shared", "0.25");
        Site.BitcoinNode.IsDown = true;
        await account.ApproveAsync(payment);
        await account.UntilItSaysAsync("shared", "no blockchain node answers");
        Site.BitcoinNode.IsDown = false;
        await account.UntilAsync("shared", Sent);

        await Site.Bitcoin.MineAsync(1, LockingScript.P2wsh([0x52]).Bytes);
        var lost = (await account.UntilAsync("shared", Included)).Block!;
        await Site.Bitcoin.CallAsync("invalidateblock", lost.Hash);
        await account.UntilAsync("shared", Sent);
        Assert.NotEqual(lost, (await account.UntilAsync("shared", Final)).Block);
        Assert.Equal(0.25m, await ReceivedAsync(account));
    }

    [Fact, OnLoop]
    public async Task A_shared_ECDSA_key_spends_several_coins_and_speeds_up()
    {
        var policy = Site.Policy("dkls", mark: "");
        var request = Site.Site.GenerateShared("dkls", KeyKind.Ecdsa).Request;
        await Site.Site.DoAsync(request with { FirstPolicy = policy.Hash(), Clusters = ClusterSet.Of(1, 2) }, policy.ToUtf8());
        var account = await OpenAsync(opening => opening with { KeyId = policy.KeyId }, coins: 3);
        await account.PayAsync(account.Order("shared", "2.5"), Sent);
        await account.SpeedUpAsync("shared");
        var faster = await account.UntilAsync("shared", payment => payment is { Unsigned: null, State: Sent });
        Assert.Equal(faster.Transactions[1].Hash, (await account.UntilAsync("shared", Final)).Hash);
        Assert.Equal(2.5m, await ReceivedAsync(account));
    }

    [Fact]
    public async Task What_the_pool_has_thrown_out_is_sped_up()
    {
        var account = await OpenAsync(opening => opening with { Path = "m/84'/1'/1'" }, coins: 2);

        // It enters the pool weeks ago, leaves when the next one enters, and is then too cheap to return.
        await Site.Bitcoin.CallAsync("setmocktime", TestClock.Now.AddDays(-20).ToUnixTimeSeconds());
        var cheap = await account.PayAsync(account.Order("cheap", "0.25"), Sent);
        await Site.Bitcoin.CallAsync("setmocktime", 0);
        await Site.Bitcoin.CallAsync("prioritisetransaction", cheap.Hash, 0, -1_000_000);
        await account.PayAsync(account.Order("next", "0.5"), Sent);
        Assert.Equal(Signed, (await account.UntilAsync("cheap", payment => payment.State != Sent)).State);

        var faster = (await account.SpeedUpAsync("cheap")).Value;
        Assert.Equal(faster.Transactions[1].Hash, (await account.UntilAsync("cheap", Final)).Hash);
        Assert.Equal(0.75m, await ReceivedAsync(account));
    }

    [Fact, OnLoop]
    public async Task Neither_a_pool_nor_a_block_between_two_questions_makes_a_payment_unknown()
    {
        var account = await OpenAsync(opening => opening with { Path = "m/84'/1'/2'" }, coins: 1);
        await account.PayAsync(account.Order("raced", "0.25"), Sent);
        Site.BitcoinNode.Fail("getmempoolentry", -5, "Transaction not in mempool");
        var looks = Site.BitcoinNode.CountOf("getblockcount");
        await account.UntilAsync("raced", _ => Site.BitcoinNode.CountOf("getblockcount") > looks + 1);
        Assert.Equal(Sent, (await account.GetAsync("raced")).State);

        var nextLook = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        Site.BitcoinNode.On("getmempoolentry", async call =>
        {
            await Site.Bitcoin.MineAsync();
            Site.BitcoinNode.On("getblockcount", async look =>
            {
                nextLook.TrySetResult((await account.GetAsync("raced")).State);
                await look.PassAsync();
            });
            await call.PassAsync();
        });
        Assert.NotEqual(Unknown, await nextLook.Task.WaitAsync(TestAccount.Patience, TestClock.Current, Cancellation));
        await account.UntilAsync("raced", Final);
    }

    [Fact, OnLoop]
    public async Task A_client_signs_no_PSBT_for_an_account_on_another_familys_chain()
    {
        using var own = new TestWallet(48, coin: 1);
        var account = await OpenAsync(
            opening => opening with { KeyId = null, OwnKey = own.Account.Key.ToString(), Path = "m/84'/1'/0'" },
            coins: 1
        );
        var order = account.Order("checked", "0.25");
        var payment = (await account.TryAsync(order)).Value;

        Assert.Null(RefusalOn(account.Status.Chain));
        Assert.Equal(RefusalCode.InputUnsupported, RefusalOn("cosmos:cosmoshub-4"));
        Assert.Equal(RefusalCode.WalletSignature, RefusalOn("eip155:1"));

        RefusalCode? RefusalOn(string chain) =>
            PaymentCheck.Check(account.Status with { Chain = chain }, payment, order, TokenBook.BuiltIn).Refusal?.Code;
    }

    [Fact, OnLoop]
    public async Task A_users_own_key_signs_the_PSBT_and_coins_that_it_spends_elsewhere_make_a_payment_unknown()
    {
        using var own = new TestWallet(7, coin: 1);
        var account = await OpenAsync(
            opening => opening with { KeyId = null, OwnKey = own.Account.Key.ToString(), Path = "m/84'/1'/0'" },
            coins: 1
        );
        var pathless = new AccountOpening
        {
            Name = account.Name,
            Chain = "bitcoin:regtest",
            OwnKey = own.Account.Key.ToString(),
        };
        Assert.Equal(RefusalCode.InputMalformed, (await Site.Wallet.OpenAccountAsync(pathless, Cancellation)).Refusal?.Code);
        var other = await PreviewAsync();
        var payment = await account.SendAsync("own", "0.25");
        var whole = SignPsbt(payment).ToTransaction().Value;
        var forged = new BitcoinTransaction
        {
            Inputs = other.Inputs,
            Outputs = whole.Outputs,
            LockTime = whole.LockTime,
        };
        foreach (var wrong in new[] { other.ToBytes(), forged.ToBytes(), payment.Unsigned!.Value.ToArray() })
            Assert.Equal(RefusalCode.WalletSignature, (await account.SubmitAsync("own", wrong)).Code());

        // Its signer sends it past the wallet.
        await Site.Bitcoin.CallAsync("sendrawtransaction", Convert.ToHexString(whole.ToBytes()));
        Assert.Equal(RefusalCode.WalletConflict, (await account.CancelAsync("own")).Code());
        await account.SubmitAsync("own", SignPsbt(payment).ToBytes());
        Assert.Equal(whole.Id.ToString(), (await account.UntilAsync("own", Final)).Hash);

        other = await PreviewAsync();
        payment = await account.SendAsync("displaced", "0.25");
        await Site.Bitcoin.CallAsync("sendrawtransaction", Convert.ToHexString(other.ToBytes()));
        await Site.Bitcoin.MineAsync(2, LockingScript.P2wsh([0x52]).Bytes);
        await account.SubmitAsync("displaced", SignPsbt(payment).ToBytes());
        await account.UntilAsync("displaced", Unknown);
        await account.CancelAsync("displaced", new() { GiveUp = true });
        Assert.Equal(0.35m, await ReceivedAsync(account));

        async Task<BitcoinTransaction> PreviewAsync() =>
            SignPsbt((await Site.Wallet.PreviewAsync(account.Name, account.Order("other", "0.1"), Cancellation)).Value)
                .ToTransaction()
                .Value;

        Psbt SignPsbt(PaymentStatus unsigned) =>
            Psbt.Parse(unsigned.Unsigned!.Value.Span)
                .Then(psbt => psbt.WithSignatures(PsbtReading.Of(psbt, own.Account).Value.Parts.Select(own.Sign)))
                .Value;
    }

    [Fact, OnLoop]
    public async Task An_own_key_is_given_its_origin_later_and_its_PSBTs_then_name_the_master_key()
    {
        using var own = new TestWallet(8, coin: 1);
        var vpub = own.Account.Key.ToString(ExtendedKeyPrefix.Vpub);
        var account = await OpenAsync(opening => opening with { KeyId = null, OwnKey = vpub }, coins: 2);
        Assert.Equal(("m/84'/1'/0'", own.Account.Key.ToString()), (account.Status.Path, account.Status.ExtendedPublicKey));
        Assert.Equal(0U, FingerprintOf(await account.SendAsync("anonymous", "0.25")));

        var descriptor = OutputDescriptor.Of(
            own.Account.Type,
            BitcoinNetwork.Regtest,
            own.Fingerprint,
            own.Account.Path,
            own.Account.Key,
            0
        );
        foreach (var key in new[] { descriptor, vpub })
        {
            var again = new AccountOpening
            {
                Name = account.Name,
                Chain = "bitcoin:regtest",
                Cluster = VaultSite.Cluster,
                OwnKey = key,
            };
            Assert.Null((await Site.Wallet.OpenAccountAsync(again, Cancellation)).Refusal);
        }

        Assert.Equal(own.Fingerprint, FingerprintOf(await account.SendAsync("named", "0.25")));

        static uint FingerprintOf(PaymentStatus payment) =>
            Psbt.Parse(payment.Unsigned!.Value.Span).Value.Inputs[0].Keys.Single().Fingerprint;
    }

    [Fact]
    public async Task A_sweep_of_coins_from_large_transactions_says_what_it_leaves_and_can_be_cancelled()
    {
        var account = await OpenAsync(opening => opening with { Path = "m/84'/1'/3'" }, coins: 1);
        var coin = new TransactionOutput(10_000_000, BitcoinAddress.Parse(account.Status.Address).Value.Script.Bytes);
        await Site.Bitcoin.Faucet.MineTransactionsAsync(Enumerable.Repeat(new[] { coin, BitcoinFaucet.Padding(90_000) }, 7));

        var sweep = await account.PayAsync(account.Order("all", PaymentOrder.All), Sent);
        Assert.Contains(sweep.Warnings, warning => warning.Contains("leaves 0.2 BTC in 2 of the coins", StringComparison.Ordinal));
        Assert.Null((await account.CancelAsync("all")).Refusal);
        await account.UntilAsync("all", Cancelled);
    }

    [Fact, OnLoop]
    public async Task A_payment_says_that_fees_have_risen_and_is_cancelled_after_a_speed_up_to_its_ceiling()
    {
        var account = await OpenAsync(opening => opening with { Path = "m/84'/1'/4'" }, coins: 1);
        await account.PayAsync(account.Order("late", "0.25"), Sent);
        Site.BitcoinNode.Lie("estimatesmartfee", _ => new JsonObject { ["feerate"] = 0.004m });
        await account.UntilItSaysAsync("late", "less than the nodes estimate");

        Site.BitcoinNode.Lie("getmempoolinfo", _ => new JsonObject { ["mempoolminfee"] = 0.001m });
        Assert.Contains("nothing below 100 sat/vB", (await account.SpeedUpAsync("late")).Refusal?.Detail, StringComparison.Ordinal);
        Site.BitcoinNode.On("getmempoolinfo", call => call.PassAsync());
        Assert.Null((await account.SpeedUpAsync("late")).Refusal);
        Assert.Null((await account.CancelAsync("late")).Refusal);
        await account.UntilAsync("late", Cancelled);
    }

    [Fact, OnLoop]
    public async Task A_node_that_lacks_a_final_payments_block_gets_no_order_for_its_coins()
    {
        var account = await OpenAsync(opening => opening with { Path = "m/84'/1'/5'" }, coins: 1);
        var height = (await Site.Bitcoin.CallAsync("getblockcount")).GetInt64();
        await PayAndStillListItsCoinAsync(account, "january");
        Site.BitcoinNode.Lie("getblockcount", _ => height);
        Site.BitcoinNode.On("getblockhash", call =>
            (long)call.Parameters[0]! > height ? call.FailAsync(-8, "Block height out of range") : call.PassAsync()
        );

        var refusal = (await account.TryAsync(account.Order("february", "0.25"))).Refusal;
        Assert.Contains("wallet repair", refusal?.Detail, StringComparison.Ordinal);
    }

    [Fact, OnLoop]
    public async Task A_second_payment_with_the_very_transaction_of_the_first_is_not_called_paid()
    {
        var account = await OpenAsync(opening => opening with { Path = "m/84'/1'/6'" }, coins: 1);
        var first = await PayAndStillListItsCoinAsync(account, "january");
        await account.ApproveAsync(await account.SendAsync("february", "0.25"));

        var second = await account.UntilAsync("february", payment => payment.State is Unknown or Final);
        Assert.Equal((first.Hash, Unknown), (second.Hash, second.State));
        Assert.Contains("counts for payment january", second.Detail, StringComparison.Ordinal);
        Assert.Equal(Dropped, (await account.CancelAsync("february", new() { GiveUp = true })).Value.State);
    }

    [Theory]
    [InlineData(9, true), InlineData(172, false)]
    public async Task A_payment_is_not_given_up_while_the_block_of_its_rival_may_be_lost(byte seed, bool passesPool)
    {
        using var own = new TestWallet(seed, coin: 1);
        var account = await OpenAsync(
            opening => opening with { KeyId = null, OwnKey = own.Account.Key.ToString(), Path = "m/84'/1'/0'" },
            coins: 1
        );
        var rival = Sign(own, (await Site.Wallet.PreviewAsync(account.Name, account.Order("rival", "0.1"), Cancellation)).Value);
        if (!passesPool)
            Site.BitcoinNode.Fail("sendrawtransaction", -26, "txn-already-in-mempool");
        await account.SubmitAsync("displaced", Sign(own, await account.SendAsync("displaced", "0.25")));
        await account.UntilAsync("displaced", Sent);

        await Site.Bitcoin.CallAsync("generateblock", "raw(53)", new JsonArray(Convert.ToHexString(rival)));
        await account.UntilItSaysAsync("displaced", "coins are spent");
        Assert.Equal(RefusalCode.WalletConflict, (await account.CancelAsync("displaced", new() { GiveUp = true })).Refusal?.Code);
        await account.UntilAsync("displaced", Unknown);
        Assert.Equal(Dropped, (await account.CancelAsync("displaced", new() { GiveUp = true })).Value.State);
    }

    [Fact, OnLoop]
    public async Task A_nodes_wallet_that_counts_too_many_confirmations_ends_no_payment()
    {
        var account = await OpenAsync(opening => opening with { Path = "m/84'/1'/172'" }, coins: 1);
        await account.PayAsync(account.Order("early", "0.25"), Sent);
        Site.BitcoinNode.Lie("gettransaction", known =>
        {
            if (known?["blockhash"] is not null)
                known["confirmations"] = 100;
            return known;
        });
        await Site.Bitcoin.MineAsync();
        Assert.Equal(Included, (await account.UntilAsync("early", payment => payment.State != Sent)).State);
        await account.UntilAsync("early", Final);
    }

    [Fact, OnLoop]
    public async Task A_payment_whose_coin_has_lost_its_block_waits_for_it_and_is_not_given_up()
    {
        using var own = new TestWallet(173, coin: 1);
        var account = await OpenAsync(
            opening => opening with { KeyId = null, OwnKey = own.Account.Key.ToString(), Path = "m/84'/1'/0'" },
            coins: 1
        );
        var maker = Sign(own, (await Site.Wallet.PreviewAsync(account.Name, account.Order("outside", "0.1"), Cancellation)).Value);
        var block = await Site.Bitcoin.CallAsync("generateblock", "raw(53)", new JsonArray(Convert.ToHexString(maker)));
        await account.SubmitAsync("orphan", Sign(own, await account.SendAsync("orphan", "0.25")));
        await account.UntilAsync("orphan", Sent);

        await Site.Bitcoin.CallAsync("invalidateblock", block.GetProperty("hash").GetString());
        Site.BitcoinNode.Fail("getmempoolentry", -5, "Transaction not in mempool");
        await account.UntilItSaysAsync("orphan", "has lost its block");
        Assert.Equal(RefusalCode.WalletConflict, (await account.CancelAsync("orphan", new() { GiveUp = true })).Refusal?.Code);
        await account.UntilAsync("orphan", Final);
    }

    [Fact, OnLoop]
    public async Task No_order_spends_the_change_of_a_payment_that_is_too_cheap_for_the_pools()
    {
        var account = await OpenAsync(opening => opening with { Path = "m/84'/1'/174'" }, coins: 1);
        Site.BitcoinNode.Fail("sendrawtransaction", -26, "txn-already-in-mempool");
        await account.PayAsync(account.Order("cheap", "0.25"), Sent);
        var next = account.Order("next", "0.1");
        Site.BitcoinNode.Lie("estimatesmartfee", _ => new JsonObject { ["feerate"] = 0.001m });
        Assert.Null((await Site.Wallet.PreviewAsync(account.Name, next, Cancellation)).Refusal);

        Site.BitcoinNode.Lie("getmempoolinfo", _ => new JsonObject { ["mempoolminfee"] = 0.001m });
        Assert.Equal(RefusalCode.ChainFunds, (await Site.Wallet.PreviewAsync(account.Name, next, Cancellation)).Refusal?.Code);
        Site.BitcoinNode.Reset();
        await account.UntilAsync("cheap", Final);
    }

    // As a node does that has seen neither the payment nor its block.
    private async Task<PaymentStatus> PayAndStillListItsCoinAsync(TestAccount account, string id)
    {
        JsonNode? first = null;
        Site.BitcoinNode.Lie("listunspent", coins => (first ??= coins)!.DeepClone());
        return await account.PayAsync(account.Order(id, "0.25"), Final);
    }

    private async Task<TestAccount> OpenAsync(Func<AccountOpening, AccountOpening> change, int coins)
    {
        Site.Bitcoin.Need();
        var account = await Site.OpenAsync(opening => change(opening with { Chain = "bitcoin:regtest", Path = null }));
        await Site.Bitcoin.FundAsync(
            BitcoinAddress.Parse(account.Status.Address).Value.Script,
            [.. Enumerable.Repeat(BitcoinAmount.SatoshiPerBitcoin, coins)]
        );
        return account;
    }

    private async Task<decimal> ReceivedAsync(TestAccount account) =>
        (
            await Site.Bitcoin.CallAsync(
                "scantxoutset",
                "start",
                new JsonArray($"raw({Convert.ToHexString(BitcoinAddress.Parse(account.Payee).Value.Script.Bytes.Span)})")
            )
        )
            .GetProperty("total_amount")
            .GetDecimal();
}
