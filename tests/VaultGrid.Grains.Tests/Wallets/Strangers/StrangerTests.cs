using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Keys that pay without the wallet.</summary>
public sealed class StrangerTests(WalletSite site) : WalletTests(site)
{
    [Fact]
    public async Task An_order_that_equals_a_stranger_waits_until_that_is_adopted()
    {
        var account = await Site.OpenAsync();
        var hash = await PayOutsideAsync(account, "6");
        Site.Node.On("eth_getTransactionCount", call =>
            (string?)call.Parameters[1] == "latest" ? call.PassAsync() : call.FailAsync(-32000, "missing trie node")
        );
        await Site.Chain.MineAsync(3);

        // What is left would not pay it, and that refusal would be refunded.
        AssertHeld(await account.TryAsync(account.Order("rent", "6")), hash);
        AssertHeld(await account.TryAsync(account.Order("rest", PaymentOrder.All)), hash);
        await account.PayAsync(account.Order("other"), Final);
        Assert.Equal([(hash, "6", "rent")], (await ListAsync(account)).Select(one => (one.Hash!, one.Amount!, one.Holds!)));
        Assert.Equal(RefusalCode.WalletConflict, await AdoptAsync(account, new() { Hash = hash, Id = "other" }));
        Assert.Equal(RefusalCode.InputMalformed, await AdoptAsync(account, new() { Hash = hash }));

        Assert.Null(await AdoptAsync(account, new() { Hash = hash, Id = "rent" }));
        Assert.Null(await AdoptAsync(account, new() { Hash = hash.ToUpperInvariant(), Id = "rent" }));
        Assert.Equal(RefusalCode.WalletConflict, await AdoptAsync(account, new() { Hash = hash, Id = "second" }));
        await account.UntilAsync("rent", Final);
        Assert.Equal((hash, "7"), ((await account.SendAsync("rent", "6.0")).Hash, await account.ReceivedAsync()));
        var alarms = (await account.EventsAsync()).Where(news => news.Data.Alarm?.Kind == "stranger");
        Assert.Equal([EventTypes.AlarmRaised, EventTypes.AlarmCleared], alarms.Select(news => news.Type));
    }

    [Fact, OnLoop]
    public async Task A_held_id_is_not_adopted_for_a_stranger_of_another_amount()
    {
        var account = await Site.OpenAsync();
        var (paid, neighbour) = (await PayOutsideAsync(account, "2"), await PayOutsideAsync(account, "3"));
        AssertHeld(await account.TryAsync(account.Order("rent", "2")), paid);

        Assert.Equal(RefusalCode.WalletConflict, await AdoptAsync(account, new() { Hash = neighbour, Id = "rent" }));
        Assert.Null(await AdoptAsync(account, new() { Hash = paid, Id = "rent" }));
        await account.UntilAsync("rent", Final);
    }

    [Fact, OnLoop]
    public async Task A_token_that_was_paid_outside_holds_its_batch_and_its_call_until_it_is_dismissed()
    {
        var account = await Site.OpenAsync();
        await Site.Chain.MintAsync(Site.Usdc, account.Address, 9_000_000);
        var hash = await PayOutsideAsync(account, "2", Site.Usdc);
        var batch = TestBatches.Order("march", account.Payout("a", "2"), account.Payout("b", "2") with { Asset = "USDC" });
        var data = Erc20.Transfer(EthereumAddress.Parse(account.Payee).Value, 2_000_000);

        AssertHeld(await Site.SendAsync(account, batch), "'b' may be paid already");
        AssertHeld(await account.TryAsync(account.Order("call", "0") with { To = Site.Usdc.ContractAddress!, Data = data }), hash);
        Assert.Null(await AdoptAsync(account, new() { Hash = hash, None = true }));
        Assert.Null((await Site.SendAsync(account, batch)).Refusal);
        await Site.Wallet.CancelBatchAsync(account.Name, batch.Id, new(), Cancellation);
    }

    [Fact, OnLoop]
    public async Task A_waiting_order_that_was_paid_outside_is_not_dropped()
    {
        var account = await Site.OpenAsync();
        await account.SendAsync("rent");
        var hash = await PayOutsideAsync(account, "1");

        Assert.Single(await ListAsync(account));
        Site.Node.Fail("eth_getTransactionCount", -32000, "out of order");
        AssertHeld(await account.CancelAsync("rent"), hash);
        Site.Node.Reset();

        Assert.NotNull((await account.CancelAsync("rent")).Refusal);
        Assert.Null(await AdoptAsync(account, new() { Hash = hash, Id = "rent" }));
        Assert.Equal(hash, (await account.UntilAsync("rent", Final)).Hash);
    }

    [Fact, OnLoop]
    public async Task A_stranger_that_took_the_nonce_of_its_order_is_adopted_once_it_is_final()
    {
        var account = await Site.OpenAsync();
        Site.Node.Fail("eth_sendRawTransaction", -32000, "replacement transaction underpriced");
        await account.PayAsync(account.Order("rent"), Signed);
        var hash = await PayOutsideAsync(account, "1");
        var adoption = new Adoption { Hash = hash, Id = "rent" };

        // A conflict would tell the operator to dismiss it.
        AssertHeld(await Site.Wallet.AdoptAsync(account.Name, adoption, Cancellation), "may displace");
        await account.UntilAsync("rent", Unknown);

        Assert.Null(await AdoptAsync(account, adoption));
        Assert.Equal((hash, "1"), ((await account.UntilAsync("rent", Final)).Hash, await account.ReceivedAsync()));
    }

    [Fact, OnLoop]
    public async Task A_node_that_lags_raises_no_alarm_and_hides_no_stranger()
    {
        var account = await Site.OpenAsync();
        var before = (await Site.Chain.CallAsync("eth_blockNumber"))!.ToString();
        var hash = await PayOutsideAsync(account, "1");
        Site.Node.Lie("eth_blockNumber", _ => before);

        Assert.Equal(RefusalCode.ChainUnavailable, (await account.TryAsync(account.Order("rent"))).Refusal?.Code);
        Assert.Null((await Site.Wallet.GetAccountAsync(account.Name, Cancellation)).Value.StrangerAlarm);
        Site.Node.Reset();
        AssertHeld(await account.TryAsync(account.Order("rent")), hash);
    }

    [Theory, OnLoop]
    [InlineData("eth_getTransactionReceipt", null)]
    [InlineData("eth_getTransactionReceipt", "internal error")]
    [InlineData("eth_getBlockByNumber", "internal error")]
    [InlineData("eth_getBlockByNumber", "header not found")]
    [InlineData("eth_getTransactionCount", "internal error")]
    public async Task An_outage_does_not_pass_for_a_pruned_past(string method, string? error)
    {
        using var key = PrivateKey.Generate();
        var account = await OpenOwnAsync(key);
        var hash = await PayOutsideAsync(account, "1");
        await CountAsOpenedAfterAsync(account, blocks: 1);
        if (error is null)
            Site.Node.Lie(method, _ => null);
        else
            Site.Node.On(method, call =>
                call.Parameters[^1]!.ToString() is "latest" or "pending" or "false" ? call.PassAsync() : call.FailAsync(-32603, error)
            );

        var answer = await account.TryAsync(account.Order("rent"));
        Site.Node.Reset();

        Assert.Equal(RefusalCode.ChainUnavailable, answer.Refusal?.Code);
        AssertHeld(await account.TryAsync(account.Order("rent")), hash);
    }

    [Fact, OnLoop]
    public async Task A_pruned_past_only_warns_also_once_it_is_listed_unless_the_key_is_used_only_here()
    {
        using var key = PrivateKey.Generate();
        AccountOpening opened = null!;
        var account = await Site.OpenAsync(opening =>
            opened = opening with { KeyId = null, OwnKey = EthereumAddress.Of(key.PublicKey).ToString() }
        );
        await PayOutsideAsync(account, "1");
        await CountAsOpenedAfterAsync(account, blocks: 130);
        Site.Node.Lie("eth_getTransactionReceipt", _ => null);
        await account.SendAsync("first");
        Assert.Contains("hasn't read", string.Concat((await account.CancelAsync("first")).Value.Warnings), StringComparison.Ordinal);

        Site.Node.On("eth_getTransactionReceipt", call => call.FailAsync(-32603, "internal error"));
        Assert.Null(Assert.Single(await ListAsync(account)).Hash);
        await account.SendAsync("second");
        await account.CancelAsync("second");

        await Site.Wallet.OpenAccountAsync(opened with { UsedElsewhere = false }, Cancellation);
        AssertHeld(await account.TryAsync(account.Order("rent")), "--nonces 0 --none");
    }

    [Fact]
    public async Task Nonces_that_cannot_be_read_warn_from_before_the_opening_and_hold_all_from_after_it()
    {
        using var key = PrivateKey.Generate();
        await UseNoncesAsync(below: "0x5");
        var account = await OpenOwnAsync(key);
        Assert.Contains((await account.SendAsync("first")).Warnings, warning => warning.Contains("0-4", StringComparison.Ordinal));
        await account.CancelAsync("first");

        await UseNoncesAsync(below: "0x7");
        AssertHeld(await account.TryAsync(account.Order("second")), "--nonces 5-6 --none");
        Assert.Equal(
            RefusalCode.InputMalformed,
            await AdoptAsync(
                account,
                new()
                {
                    Nonce = 5,
                    LastNonce = 7,
                    None = true,
                }
            )
        );
        Assert.Null(
            await AdoptAsync(
                account,
                new()
                {
                    Nonce = 5,
                    LastNonce = 6,
                    None = true,
                }
            )
        );
        Assert.Equal(7, (await account.SendAsync("second")).Nonce);
        await account.CancelAsync("second");

        async Task UseNoncesAsync(string below)
        {
            await Site.Chain.CallAsync("anvil_setNonce", EthereumAddress.Of(key.PublicKey).ToString(), below);
            await Site.Chain.MineAsync();
        }
    }

    [Fact, OnLoop]
    public async Task An_account_that_is_used_elsewhere_pays_at_once_until_that_is_undone()
    {
        AccountOpening opened = null!;
        var account = await Site.OpenAsync(opening => opened = opening with { UsedElsewhere = true });
        var hash = await PayOutsideAsync(account, "1");
        Assert.True((await Site.Wallet.OpenAccountAsync(opened with { UsedElsewhere = null }, Cancellation)).Value.UsedElsewhere);
        await account.PayAsync(account.Order("first"), Final);

        await Site.Wallet.OpenAccountAsync(opened with { UsedElsewhere = false }, Cancellation);
        AssertHeld(await account.TryAsync(account.Order("second")), hash);
    }

    [Fact]
    public async Task Each_payout_of_a_Bitcoin_transaction_from_before_the_opening_holds_its_own_order()
    {
        Site.Bitcoin.Need();
        using var own = new TestWallet(71, coin: 1);
        using var outside = new BitcoinChain(Site.Bitcoin.Faucet.Settings());
        await FundAsync(own);
        var payee = BitcoinAddress.Of(LockingScript.P2wsh([71]), BitcoinNetwork.Regtest)!;
        var hash = await SpendAsync(10_000_000, 20_000_000);
        var account = await OpenAsync(own);

        Assert.Equal(RefusalCode.InputMalformed, await AdoptAsync(account, new() { Hash = hash, Id = "a" }));
        foreach (var (id, amount) in new[] { ("a", "0.1"), ("b", "0.2") })
        {
            AssertHeld(await OrderAsync(id, amount), hash);
            Assert.Null(await AdoptAsync(account, new() { Hash = hash, Id = id }));
            Assert.Equal(id == "b", (await account.UntilAsync(id, Final)).Fee == "0");
            Assert.Equal(hash, (await OrderAsync(id, amount)).Value.Hash);
        }

        Assert.Empty(await ListAsync(account));
        var later = await SpendAsync(5_000_000);
        AssertHeld(await OrderAsync("c", "0.05"), later);

        Task<Outcome<PaymentStatus>> OrderAsync(string id, string amount) =>
            account.TryAsync(account.Order(id, amount) with { To = payee.ToString() });

        async Task<string> SpendAsync(params ulong[] amounts)
        {
            var prepared = await outside.PrepareAsync(
                own.Account,
                [.. amounts.Select(amount => new Payee(payee.Script, amount))],
                BitcoinFaucet.Rate
            );
            var signed = BitcoinFaucet.Sign(own, prepared.Value);
            Assert.True((await outside.SendAsync(signed)).IsAccepted);
            await Site.Bitcoin.MineAsync();
            return signed.Id.ToString();
        }
    }

    [Fact]
    public async Task A_replaced_Bitcoin_transaction_is_not_adopted_and_its_replacement_is()
    {
        Site.Bitcoin.Need();
        using var own = new TestWallet(171, coin: 1);
        using var outside = new BitcoinChain(Site.Bitcoin.Faucet.Settings());
        await FundAsync(own);
        var payee = BitcoinAddress.Of(LockingScript.P2wsh([171]), BitcoinNetwork.Regtest)!;
        var replaced = await SignAsync(payee.Script, 10_000_000);
        var replacement = await SignAsync(payee.Script, 9_990_000);

        // The stranger is in the pool before the node has a wallet for the account.
        Assert.True((await outside.SendAsync(replaced)).IsAccepted);
        var account = await OpenAsync(own);
        var order = account.Order("a", "0.1") with { To = payee.ToString() };
        AssertHeld(await account.TryAsync(order), replaced.Id.ToString());
        await Site.Bitcoin.CallAsync("generateblock", "raw(53)", new JsonArray(Convert.ToHexString(replacement.ToBytes())));
        var toAnother = await PayAsync(LockingScript.P2wsh([172]), 10_000_000);
        var larger = await PayAsync(payee.Script, 20_000_000);
        var ofAnotherOrder = await PayAsync(payee.Script, 5_000_000);
        await Site.Bitcoin.MineAsync(3);
        await ListAsync(account);
        AssertHeld(await account.TryAsync(account.Order("b", "0.05") with { To = order.To }), ofAnotherOrder);

        foreach (var unrelated in new[] { toAnother, larger, ofAnotherOrder })
            Assert.Equal(RefusalCode.WalletConflict, await AdoptAsync(account, new() { Hash = unrelated, Id = "a" }));
        Assert.Equal(RefusalCode.WalletConflict, await AdoptAsync(account, new() { Hash = replaced.Id.ToString(), Id = "a" }));
        Assert.Null(await AdoptAsync(account, new() { Hash = replacement.Id.ToString(), Id = "a" }));
        Assert.Null(await AdoptAsync(account, new() { Hash = replaced.Id.ToString(), None = true }));

        Assert.Equal(RefusalCode.WalletConflict, (await account.TryAsync(order)).Refusal?.Code);
        Assert.Equal(replacement.Id.ToString(), (await account.UntilAsync("a", Final)).Hash);

        async Task<string> PayAsync(LockingScript to, ulong amount)
        {
            var signed = await SignAsync(to, amount);
            Assert.True((await outside.SendAsync(signed)).IsAccepted);
            await Site.Bitcoin.MineAsync(1);
            return signed.Id.ToString();
        }

        async Task<BitcoinTransaction> SignAsync(LockingScript to, ulong amount) =>
            BitcoinFaucet.Sign(own, (await outside.PrepareAsync(own.Account, [new Payee(to, amount)], BitcoinFaucet.Rate)).Value);
    }

    [Fact]
    public async Task A_Bitcoin_stranger_that_took_the_coins_of_its_order_is_adopted_once_it_is_final()
    {
        Site.Bitcoin.Need();
        using var own = new TestWallet(173, coin: 1);
        using var outside = new BitcoinChain(Site.Bitcoin.Faucet.Settings());
        await FundAsync(own);
        var account = await OpenAsync(own);
        var payee = BitcoinAddress.Of(LockingScript.P2wsh([173]), BitcoinNetwork.Regtest)!;
        var prepared = await outside.PrepareAsync(own.Account, [new Payee(payee.Script, 10_000_000)], FeeRate.PerVByte(30));
        var stranger = BitcoinFaucet.Sign(own, prepared.Value);
        var adoption = new Adoption { Hash = stranger.Id.ToString(), Id = "rent" };

        var payment = (await account.TryAsync(account.Order("rent", "0.1") with { To = payee.ToString() })).Value;
        await account.SubmitAsync("rent", Sign(own, payment));
        Assert.NotEqual(adoption.Hash, (await account.UntilAsync("rent", Sent)).Hash);
        await Site.Bitcoin.CallAsync("generateblock", "raw(53)", new JsonArray(Convert.ToHexString(stranger.ToBytes())));

        AssertHeld(await Site.Wallet.AdoptAsync(account.Name, adoption, Cancellation), "may displace");
        await account.UntilAsync("rent", Unknown);

        Assert.Null(await AdoptAsync(account, adoption));
        Assert.Equal(adoption.Hash, (await account.UntilAsync("rent", Final)).Hash);
    }

    private async Task FundAsync(TestWallet own)
    {
        var first = own.Account.Type.AddressOf(own.Account.Key.Derive([0, 0]).Value.PublicKey, BitcoinNetwork.Regtest);
        await Site.Bitcoin.FundAsync(first.Script, BitcoinAmount.SatoshiPerBitcoin);
    }

    private Task<TestAccount> OpenAsync(TestWallet own) =>
        Site.OpenAsync(opening =>
            opening with
            {
                Chain = "bitcoin:regtest",
                KeyId = null,
                OwnKey = own.Account.Key.ToString(),
                Path = "m/84'/1'/0'",
            }
        );

    private static void AssertHeld<T>(Outcome<T> answer, string words)
        where T : notnull
    {
        Assert.Equal(RefusalCode.GridUnavailable, answer.Refusal?.Code);
        Assert.Contains(words, answer.Refusal!.Detail, StringComparison.Ordinal);
    }

    private async Task CountAsOpenedAfterAsync(TestAccount account, int blocks)
    {
        await Site.Chain.MineAsync(blocks);
        var store = Site.Site.Service<Grains.Wallets.IWalletStore>();
        await VaultSite.UntilAsync("it counts as opened later", async () =>
            await store.FindAccountAsync(account.Name, Cancellation) is { } row
            && await store.CommitAsync(new(row with { ChainRule = new() { OpenedAt = 1 } }, [])) is not null
        );
    }

    private async Task<string> PayOutsideAsync(TestAccount account, string amount, Asset? token = null)
    {
        var asset = token ?? Asset.Of("ETH", 18, null);
        await Site.Chain.CallAsync("anvil_impersonateAccount", account.Status.Address);
        var call = EvmCall.Transfer(account.Address, EthereumAddress.Parse(account.Payee).Value, asset, asset.ParseAmount(amount).Value);
        return (await Site.Chain.TransactAsync(call)).Transaction.ToString();
    }

    private async Task<RefusalCode?> AdoptAsync(TestAccount account, Adoption adoption) =>
        (await Site.Wallet.AdoptAsync(account.Name, adoption, Cancellation)).Refusal?.Code;

    private async Task<IReadOnlyList<StrangerStatus>> ListAsync(TestAccount account) =>
        (await Site.Wallet.ListStrangersAsync(account.Name, new PageQuery(), Cancellation)).Value.Items;
}
