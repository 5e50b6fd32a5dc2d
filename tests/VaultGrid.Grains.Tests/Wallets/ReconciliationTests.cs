using System.Globalization;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using static VaultGrid.Client.ReconciliationStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The books of accounts against their chains, and deposits in statements.</summary>
public sealed class ReconciliationTests(WalletSite site) : DepositTests(site)
{
    private const ulong Ether = EtherAmount.WeiPerEther;

    [Fact]
    public async Task Deposits_payments_and_fees_add_up_to_the_balance_of_all_addresses()
    {
        var (account, alice) = await OpenAsync();
        await Site.Chain.TransactAsync(new EvmCall(Evm(alice)) { Value = 2 * Ether });
        await Site.Chain.MintAsync(Site.Usdc, Evm(alice), 5_000_000);
        await Site.Chain.MintAsync(Site.Usdc, account.Address, 3_000_000);
        PaymentStatus[] payments =
        [
            await account.PayAsync(account.Order("out", "1.5") with { Asset = "USDC" }, PaymentStates.Final),
            await account.PayAsync(account.Order("to-alice", "1") with { To = alice.Address }, PaymentStates.Final),
            await account.PayAsync(account.Order("to-itself", "4") with { To = account.Status.Address }, PaymentStates.Final),
        ];

        var finished = await ReconcileAsync(account);

        var fees = payments.Sum(payment => Number(payment.Fee!));
        Assert.Equal(Balanced, finished.State);
        Assert.Equal([10, 3, 0, 1, fees, 0, 12 - fees], Figures(finished, "ETH"));
        Assert.Equal([0, 8, 0, 1.5m, 0, 0, 6.5m], Figures(finished, "USDC"));
    }

    [Fact, OnLoop]
    public async Task The_fee_of_a_filled_gap_is_in_the_books()
    {
        var (account, _) = await OpenAsync();
        await account.SendAsync("never");
        await account.PayAsync(account.Order("behind") with { FillGaps = true }, PaymentStates.Signed);
        await account.CancelAsync("never");
        PaymentStatus[] payments =
        [
            await account.UntilAsync("behind", PaymentStates.Final),
            await account.UntilAsync("gap-0-3", PaymentStates.Final),
        ];

        var fees = payments.Sum(payment => Number(payment.Fee!));
        Assert.Equal([10, 0, 0, 1, fees, 0, 9 - fees], Figures(await ReconcileAsync(account), "ETH"));
    }

    [Fact, OnLoop]
    public async Task A_use_of_the_key_outside_the_wallet_is_booked_once_and_raises_the_alarm()
    {
        var (account, alice) = await OpenAsync();
        await Site.Chain.MintAsync(Site.Usdc, Evm(alice), 5_000_000);
        await Site.Chain.FundAsync(Evm(alice), Ether);
        await Site.Chain.CallAsync("anvil_impersonateAccount", alice.Address);
        var theft = await Site.Chain.TransactAsync(
            EvmCall.Transfer(Evm(alice), EthereumAddress.Parse(account.Payee).Value, Site.Usdc, 2_000_000)
        );

        var found = await ReconcileAsync(account);

        var left = 1 - (Units(theft.Fee) / Ether);
        Assert.Equal(Unbalanced, found.State);
        Assert.Equal([10, 0, 0, 0, 0, left, 10 + left], Figures(found, "ETH"));
        Assert.Equal([0, 5, 0, 0, 0, -2, 3], Figures(found, "USDC"));
        await VaultSite.UntilAsync("monitoring knows", () => Task.FromResult(UnexplainedInMetric() > 0));

        Assert.Equal([3, 0, 0, 0, 0, 0, 3], Figures(await ReconcileAsync(account), "USDC"));
        var events = (await account.EventsAsync()).Where(news => news.Data.Deposit is null).ToList();
        Assert.Equal(
            [Balanced, Unbalanced, EventTypes.AlarmRaised, Balanced, EventTypes.AlarmCleared],
            events.Select(news => news.Data.Reconciliation?.State ?? news.Type)
        );
        Assert.Equal([("alice", "1")], found.Assets[0].Addresses!.Select(named => (named.Reference, named.Unexplained)));
        Assert.Equal([("alice", "-2")], found.Assets[1].Addresses!.Select(named => (named.Reference, named.Unexplained)));
        Assert.EndsWith(
            $"ETH more and 2 USDC less than the books, on {alice.Address}",
            events[2].Data.Alarm!.Detail,
            StringComparison.Ordinal
        );
        var open = await Site.Site.Service<Grains.Wallets.IReconciliationStore>().ListOpenAsync(Cancellation);
        Assert.DoesNotContain(open, one => one.Account == account.Name);
    }

    [Fact, OnLoop]
    public async Task Without_the_final_state_it_reads_the_newest_block_and_again_when_that_is_replaced()
    {
        var (account, alice) = await OpenAsync();
        var deposit = await Site.Chain.TransactAsync(new EvmCall(Evm(alice)) { Value = Ether });
        Site.Node.On("eth_call", call =>
            Convert.ToUInt64((string)call.Parameters[1]!, 16) < deposit.BlockNumber
                ? call.FailAsync(-32000, "missing trie node")
                : call.PassAsync()
        );

        await UntilAsync(account, DepositStates.Seen);
        var begun = (await Site.Wallet.ReconcileAsync(account.Name, Cancellation)).Value;
        await UntilItSaysAsync(account, $"waits until block {deposit.BlockNumber} is final");
        Assert.Equal(begun.Number, (await Site.Wallet.ReconcileAsync(account.Name, Cancellation)).Value.Number);
        await Site.Chain.ReorganiseAsync(1);

        var finished = await FinishReconciliationAsync(account);
        Assert.Equal([10, 0, 0, 0, 0, 0, 10], Figures(finished, "ETH"));
    }

    [Fact, OnLoop]
    public async Task It_waits_for_a_payment_whose_receipt_the_wallet_has_not_seen()
    {
        var (account, _) = await OpenAsync();
        Site.Node.Fail("eth_getTransactionReceipt", -32000, "the index is being built");
        await account.PayAsync(account.Order("slow"), PaymentStates.Sent);
        await VaultSite.UntilAsync("it is mined", async () => await account.ReceivedAsync() == "1");
        await SettleAsync(account);

        Assert.Null((await Site.Wallet.ReconcileAsync(account.Name, Cancellation)).Refusal);
        await UntilItSaysAsync(account, "waits until the wallet has recorded the end of payment slow");
        Site.Node.Reset();

        var finished = await FinishReconciliationAsync(account);
        Assert.Equal((Balanced, "1"), (finished.State, finished.Assets[0].Paid));
    }

    [Fact, OnLoop]
    public async Task A_token_that_fails_is_compared_in_the_next_period()
    {
        var (account, alice) = await OpenAsync();
        await Site.Chain.MintAsync(Site.Usdc, Evm(alice), 5_000_000);
        var token = Site.Usdc.Contract!.Value.ToString()[2..];
        Site.Node.On("eth_call", call =>
            call.Parameters.ToJsonString().Contains(token, StringComparison.OrdinalIgnoreCase)
                ? call.FailAsync(3, "execution reverted")
                : call.PassAsync()
        );

        var blind = await ReconcileAsync(account);
        Site.Node.Reset();

        Assert.Equal([false, true], blind.Assets.Select(asset => asset.Problem is not null));
        Assert.Equal([5, 0, 0, 0, 0, 0, 5], Figures(await ReconcileAsync(account), "USDC"));
    }

    [Fact]
    public async Task Bitcoin_balances_with_change_of_coins_from_before_the_watch()
    {
        Site.Bitcoin.Need();
        var account = await Site.OpenAsync(opening => opening with { Chain = "regtest", Path = "m/84'/1'/61'" });
        await Site.Bitcoin.FundAsync(BitcoinAddress.Parse(account.Status.Address).Value.Script, 100_000_000);
        await AddressAsync(await Site.OpenAsync(opening => opening with { Chain = "regtest", Path = "m/84'/1'/62'" }), "other");
        await SettleAsync(account);
        var alice = await AddressAsync(account, "alice");
        await ReconcileAsync(account);

        await Site.Bitcoin.FundAsync(BitcoinAddress.Parse(alice.Address).Value.Script, 50_000_000);
        var fee = Number((await account.PayAsync(account.Order("out", "0.25"), PaymentStates.Final)).Fee!);

        Assert.Equal([1, 0.5m, 0, 0.25m, fee, 0, 1.25m - fee], Figures(await ReconcileAsync(account), "BTC"));
    }

    [Fact, OnLoop]
    public async Task An_account_that_is_not_watched_is_refused()
    {
        var refusal = (await Site.Wallet.ReconcileAsync((await Site.OpenAsync()).Name, Cancellation)).Refusal;
        Assert.Equal(RefusalCode.WalletConflict, refusal?.Code);
        Assert.Equal(RefusalCode.ResourceUnknown, (await Site.Wallet.ReconcileAsync("nobody", Cancellation)).Refusal?.Code);
    }

    [Fact, OnLoop]
    public async Task A_statement_lists_final_deposits_after_the_payments_with_references_as_text()
    {
        var account = await Site.OpenAsync();
        var customer = await AddressAsync(account, "0012e3");
        await Site.Chain.MintAsync(Site.Usdc, Evm(customer), 1_500_000);

        // The account's own call brings tokens in, which the watcher sees too.
        var mint = Abi.Call(new AbiFunction("mint(address,uint256)"), account.Address, 7_000_000UL);
        await account.PayAsync(account.Order("mint", "0") with { To = Site.Usdc.Contract.ToString()!, Data = mint }, PaymentStates.Final);
        await SettleAsync(account);
        await Site.Chain.MintAsync(Site.Usdc, Evm(customer), 9_000_000);
        await UntilAsync(account, DepositStates.Final, DepositStates.Final, DepositStates.Seen);

        Assert.Equal(
            [("final", "", "0", "0"), ("final", "", "0", "7"), ("deposit", "0012e3", "0", "1.5")],
            (await account.StatementAsync()).Select(line => (line["state"], line["payee"], line["paid"], line["received"]))
        );
        Assert.Empty(await account.StatementAsync(since: TestClock.Now.AddHours(1)));
    }

    private static decimal Number(string text) => decimal.Parse(text, CultureInfo.InvariantCulture);

    private static decimal[] Figures(ReconciliationStatus reconciliation, string asset)
    {
        var of = reconciliation.Assets.Single(figures => figures.Asset == asset);
        return [.. new[] { of.Opening, of.Deposits, of.Internal, of.Paid, of.Fees, of.Unexplained, of.Closing }.Select(Number)];
    }

    private int UnexplainedInMetric() => Site.Site.Gauge("vaultgrid.wallet.unexplained").Values.Sum();

    // An account with 10 ETH, a customer, and its first period behind it.
    private async Task<(TestAccount Account, DepositAddress Alice)> OpenAsync()
    {
        var account = await Site.OpenAsync();
        var alice = await AddressAsync(account, "alice");
        Assert.Equal([10, 0, 0, 0, 0, 0, 10], Figures(await ReconcileAsync(account), "ETH"));
        return (account, alice);
    }

    private Task UntilItSaysAsync(TestAccount account, string detail) =>
        VaultSite.UntilAsync(detail, async () => (await LastReconciliationAsync(account)).Detail == detail);
}
