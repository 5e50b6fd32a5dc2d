using System.Globalization;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using static VaultGrid.Client.SweepStates;
using static VaultGrid.Grains.Tests.Wallets.SweptAccount;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Sweeps as a sweeper's calls go: through relay, silo and enclaves, onto the chains.</summary>
public sealed partial class SweepTests(SweepSite site) : IClassFixture<SweepSite>, IAsyncDisposable
{
    private const string Stranger = "0x52908400098527886E0F7030069857D2E4169EE7";

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    public ValueTask DisposeAsync() => site.RenewIfFailedAsync();

    [Theory, OnLoop, InlineData(KeyCustody.Copied), InlineData(KeyCustody.Dealt), InlineData(KeyCustody.Shared)]
    public async Task Tokens_get_gas_once_and_reach_the_main_address(KeyCustody custody)
    {
        var account = await OpenAsync(site, custody, Sweeps, TopUps);
        var address = await account.DepositAsync("alice", "7", isToken: true);
        await account.DepositAsync("alice", "8", isToken: true);
        await account.DepositAsync("bob", "9", isToken: true);
        await account.UntilFinalAsync(3);

        var sweep = Assert.Single(await account.SweepUntilAsync(Final));

        Assert.Equal((address, "15", 2), (sweep.From, sweep.Amount, sweep.Deposits.Count));
        Assert.Equal("15", await account.BalanceAsync(account.Status.Address, site.Gold));
        Assert.Equal((address, PaymentStates.Final, sweep.Id), (sweep.TopUp!.To, sweep.TopUp.State, sweep.TopUp.Sweep));
        Assert.NotNull(sweep.Transfer!.Fee);
        Assert.Empty(await account.PassAsync());

        // A later deposit shows that the watcher has passed the top-up and the sweep, and took neither for one.
        await account.DepositAsync("carol", "1", isToken: true);
        await account.UntilFinalAsync(4);
        Assert.All(await account.DepositsAsync(), deposit => Assert.Equal(("GOLD", true), (deposit.Asset, deposit.Reference is not null)));
        var accounts = (await site.Wallet.ListAccountsAsync(new PageQuery(), Cancellation)).Value.Items;
        Assert.DoesNotContain(accounts, listed => listed.Address == address);
    }

    [Fact]
    public async Task Coin_is_swept_above_a_multiple_of_its_fee_and_pays_for_tokens_first()
    {
        // Its whole balance is compared, so no other test may pay it.
        const string own = "0xD1220A0cf47c7B9Be7A2E6BA89F429762e7b9aDb";
        var account = await OpenAsync(site, KeyCustody.Copied, $"permit transfer to {own} from m/44'/60'/0'/0/* fee-total 1 ETH in 1d");
        account.Order = account.Order with { To = own };
        await account.DepositAsync("alice", "1", isToken: false);
        await account.DepositAsync("alice", "20", isToken: true);
        var dust = await account.DepositAsync("bob", "0.000000000001", isToken: false);
        await account.UntilFinalAsync(3);

        var sweeps = await account.SweepUntilAsync(Final, Final);

        Assert.Equal([("GOLD", null), ("ETH", null)], sweeps.Select(sweep => (sweep.Asset, sweep.TopUp?.Id)));
        Assert.Equal(sweeps[1].Transfer!.Amount, await account.BalanceAsync(own));
        Assert.StartsWith("0.99", await account.BalanceAsync(own), StringComparison.Ordinal);
        Assert.Equal("0.000000000001", await account.BalanceAsync(dust));
    }

    [Fact]
    public async Task Dust_comes_back_with_a_further_deposit_or_a_lower_threshold()
    {
        var account = await OpenAsync(site, KeyCustody.Copied, Sweeps, TopUps);
        await account.DepositAsync("alice", "6", isToken: true);
        await account.DepositAsync("bob", "3", isToken: true);
        await account.UntilFinalAsync(2);
        Assert.Empty(await account.PassAsync());

        await account.DepositAsync("alice", "6", isToken: true);
        await account.UntilFinalAsync(3);
        Assert.Equal("12", Assert.Single(await account.SweepUntilAsync(Final)).Amount);

        account.Order = account.Order with { Thresholds = [new("GOLD", "3")] };
        Assert.Equal("3", (await account.SweepUntilAsync(Final, Final))[1].Amount);
    }

    [Theory, OnLoop, InlineData(true), InlineData(false)]
    public async Task Sweep_to_an_address_of_another_key_is_a_deposit_there(bool isCustomers)
    {
        var other = await OpenAsync(site, KeyCustody.Copied, Sweeps);
        var customers = await other.AddressOfAsync("bob");
        var payee = isCustomers ? customers : other.Status.Address;
        var account = await OpenAsync(site, KeyCustody.Copied, $"permit transfer to {payee} from m/44'/60'/0'/0/* fee-total 1 ETH in 1d");
        account.Order = account.Order with { To = payee };
        await account.DepositAsync("alice", "1", isToken: false);
        await account.UntilFinalAsync(1);

        var transfer = Assert.Single(await account.SweepUntilAsync(Final)).Transfer!;

        // A later deposit shows that the watcher has passed the sweep.
        await account.DepositAsync("carol", "1", isToken: true);
        await account.UntilFinalAsync(2);
        var deposit = Assert.Single(await other.DepositsAsync());
        Assert.Equal((transfer.Hash, transfer.Amount, DepositStates.Final), (deposit.Hash, deposit.Amount, deposit.State));
    }

    // Only the loop kills the silo, and only PostgreSQL lets the sweepers' statements race.
    [Fact, OnLoop]
    public Task Killed_silo_and_rival_sweepers_top_up_and_sweep_nothing_twice() => Rival_sweepers_after_a_restart_sweep_nothing_twice();

    [Fact]
    public async Task Rival_sweepers_after_a_restart_sweep_nothing_twice()
    {
        var account = await OpenAsync(site, KeyCustody.Copied, Sweeps, TopUps);
        foreach (var customer in (string[])["alice", "bob", "carol"])
            await account.DepositAsync(customer, "10", isToken: true);
        await account.UntilFinalAsync(3);

        // A sweeper dies before it has signed, and then the silo.
        var begun = (await site.Wallet.SweepAsync(account.Status.Name, account.Order, Cancellation)).Value.Items;
        await site.Grid.RestartSiloAsync();
        await VaultSite.UntilAsync("the grid is back", async () =>
            (await site.Wallet.ListSweepsAsync(account.Status.Name, new PageQuery(), Cancellation)).Refusal is null
        );
        var rivals = await Task.WhenAll(account.SweepUntilAsync(Final, Final, Final), account.SweepUntilAsync(Final, Final, Final));

        Assert.Equal(begun.Select(sweep => sweep.Id), rivals[0].Select(sweep => sweep.Id));
        Assert.Equal(3UL, (await site.Chain.Client.NonceAsync(AddressOf(account.Gas.Address))).Value);
        Assert.Equal("30", await account.BalanceAsync(account.Status.Address, site.Gold));
    }

    [Fact]
    public async Task Failed_sweep_gives_its_deposits_back_and_gets_no_second_top_up_without_a_retry()
    {
        var account = await OpenAsync(site, KeyCustody.Copied, Sweeps, TopUps);
        var address = await account.DepositAsync("alice", "10", isToken: true);
        await account.UntilFinalAsync(1);
        await account.PassAsync();
        PaymentStatus? transfer = null;
        await account.UntilAsync("its transfer is ordered", async () =>
            (transfer = (await site.Wallet.SweepAsync(account.Status.Name, account.Order, Cancellation)).Value.Items[0].Transfer)
                is not null
        );

        // The transfer is dropped, and the gas is gone.
        Assert.Null((await site.Wallet.CancelAsync(transfer!.Account, transfer.Id, new(), Cancellation)).Refusal);
        await site.Chain.FundAsync(AddressOf(address), UInt256.Zero, Cancellation);
        var sweeps = await account.SweepUntilAsync(Failed, SweepStates.Gas);
        Assert.Equal(sweeps[0].Deposits, sweeps[1].Deposits);
        Assert.Contains("has had its top-up", (await account.PassAsync()).Single().Detail, StringComparison.Ordinal);
        Assert.Equal(1UL, (await site.Chain.Client.NonceAsync(AddressOf(account.Gas.Address))).Value);

        await account.PassAsync(account.Order with { Retry = true });
        await account.SweepUntilAsync(Failed, Failed, Final);
        Assert.Equal("10", await account.BalanceAsync(account.Status.Address, site.Gold));
    }

    [Fact, OnLoop]
    public async Task Sweep_that_would_revert_is_not_tried_again_without_a_retry()
    {
        var account = await OpenAsync(site, KeyCustody.Copied, "permit transfer fee-total 1 ETH in 1d");
        await account.DepositAsync("alice", "1", isToken: false);
        await account.UntilFinalAsync(1);

        // A token's contract takes no coins.
        var failed = Assert.Single(await account.PassAsync(account.Order with { To = site.Gold.Contract.ToString() }));
        Assert.Equal((Failed, null), (failed.State, failed.Transfer));
        Assert.Empty(await account.PassAsync());

        await account.PassAsync(account.Order with { Retry = true });
        await account.SweepUntilAsync(Failed, Final);
    }

    [Fact, OnLoop]
    public async Task Enclaves_sign_no_sweep_beyond_the_fee_total()
    {
        var account = await OpenAsync(site, KeyCustody.Copied, Sweeps.Replace("1 ETH", "0.000000000001 ETH", StringComparison.Ordinal));
        var address = await account.DepositAsync("alice", "1", isToken: false);
        await account.UntilFinalAsync(1);

        var first = Assert.Single(await account.PassAsync());
        var paused = Assert.Single(await account.PassAsync());
        var again = Assert.Single(await account.PassAsync(account.Order with { Retry = true }));

        Assert.Contains("a minute", paused.Detail, StringComparison.Ordinal);
        Assert.Null(paused.Transfer);
        Assert.Contains("do not permit this", again.Detail, StringComparison.Ordinal);
        Assert.Equal((first.Id, "1"), (again.Id, await account.BalanceAsync(address)));
    }

    [Fact]
    public async Task Sweeper_signs_nothing_that_its_order_does_not_say_even_where_the_rules_would_allow_it()
    {
        var account = await OpenAsync(site, KeyCustody.Copied, "permit transfer fee-total 1 ETH in 1d");
        var address = await account.DepositAsync("alice", "1", isToken: false);
        await account.UntilFinalAsync(1);

        // What a hostile silo would build.
        await site.Wallet.SweepAsync(account.Status.Name, account.Order with { To = Stranger }, Cancellation);

        Assert.Contains("another transaction than was ordered", Assert.Single(await account.PassAsync()).Detail, StringComparison.Ordinal);
        Assert.Equal("1", await account.BalanceAsync(address));
        await account.PassAsync(account.Order with { Retry = true });
        await account.SweepUntilAsync(Final);
        Assert.StartsWith("0.99", await account.BalanceAsync(account.Status.Address), StringComparison.Ordinal);
    }

    [Fact, OnLoop]
    public async Task Order_that_makes_no_sense_is_refused()
    {
        var (account, other) = (await OpenAsync(site, KeyCustody.Copied, Sweeps), await OpenAsync(site, KeyCustody.Copied, Sweeps));
        (SweepOrder Order, string Why)[] wrong =
        [
            (new() { GasAccount = other.Gas.Name }, "another account of the key"),
            (new() { GasAccount = account.Status.Name }, "another account of the key"),
            (new() { FeeMultiple = 2 }, "at least 3"),
            (new() { To = "acme" }, "whole address"),
            (new() { Thresholds = [new("SILVER", "1")] }, "no such asset"),
            (new() { Thresholds = [new("GOLD", "1"), new("gold", "2")] }, "two thresholds"),
        ];

        foreach (var (order, why) in wrong)
            Assert.Contains(
                why,
                (await site.Wallet.SweepAsync(account.Status.Name, order, Cancellation)).Refusal?.Detail,
                StringComparison.Ordinal
            );
    }

    [Fact]
    public async Task Bitcoin_deposits_are_gathered_in_as_few_transactions_as_their_bytes_allow()
    {
        const ulong Coin = BitcoinAmount.SatoshiPerBitcoin / 10;
        site.Bitcoin.Need();
        var key = await site.MakeKeyAsync(KeyCustody.Copied, "permit transfer to self fee-total 0.1 BTC in 1d");
        var account = await OfAsync(site, await site.OpenAsync(key, "main", "regtest", "m/84'/1'/0'"), gas: null);
        await site.Bitcoin.FundAsync(BitcoinFaucet.Stranger, Coin);
        var alice = BitcoinAddress.Parse(await account.AddressOfAsync("alice")).Value.Script;
        var bob = BitcoinAddress.Parse(await account.AddressOfAsync("bob")).Value.Script;
        await site.Bitcoin.FundAsync(alice, Coin, Coin, 6000);

        // Two of these fill a PSBT.
        TransactionOutput[] large = [new(Coin, bob.Bytes), BitcoinFaucet.Padding(200_000)];
        await site.Bitcoin.Faucet.MineTransactionsAsync([large, large, large]);
        await account.UntilFinalAsync(6);

        var sweeps = await account.SweepUntilAsync(Final, Final);

        Assert.Equal(5, sweeps.SelectMany(sweep => sweep.Deposits).Distinct().Count());
        var balance = Assert.Single((await site.Wallet.GetBalancesAsync(account.Status.Name, Cancellation)).Value.Items);
        var fees = sweeps.Sum(sweep => decimal.Parse(sweep.Transfer!.Fee!, CultureInfo.InvariantCulture));
        Assert.Equal(0.5m - fees, decimal.Parse(balance.Available, CultureInfo.InvariantCulture));
        Assert.Empty(await account.PassAsync());
        Assert.Equal(6, (await account.DepositsAsync()).Count);
    }
}
