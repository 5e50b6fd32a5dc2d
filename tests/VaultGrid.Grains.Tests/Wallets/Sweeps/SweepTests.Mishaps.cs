using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using static VaultGrid.Client.SweepStates;
using static VaultGrid.Grains.Tests.Wallets.SweptAccount;

namespace VaultGrid.Grains.Tests.Wallets;

/// <content>Dust, fees that move, wrong orders, and a silo that passes other payments off as sweeps.</content>
public sealed partial class SweepTests
{
    private const ulong Tenth = BitcoinAmount.SatoshiPerBitcoin / 10;

    [Fact]
    public async Task Dust_that_fills_a_page_hides_no_later_deposit_of_its_address()
    {
        var (account, alice) = await OpenBitcoinAsync();
        await site.Bitcoin.FundAsync(alice, [.. Enumerable.Repeat(6000UL, 256)]);
        await site.Bitcoin.FundAsync(alice, Tenth);

        Assert.Equal("0.1", Assert.Single(await account.SweepUntilAsync(Final)).Amount);
    }

    [Theory, OnLoop, InlineData(false), InlineData(true)]
    public async Task Sweep_that_has_waited_is_not_ordered_once_it_is_no_longer_worth_its_fee(bool isBitcoin)
    {
        var account = await DepositedAsync(isBitcoin);
        var transfer = Assert.Single((await site.Wallet.SweepAsync(account.Status.Name, account.Order, Cancellation)).Value.Items).Transfer;

        // What the sweeper does with a transfer that the rules refuse for now. A higher multiple is the same as a higher fee.
        Assert.Null((await site.Wallet.CancelAsync(transfer!.Account, transfer.Id, new() { FreeId = true }, Cancellation)).Refusal);
        var dear = Assert.Single(await account.PassAsync(account.Order with { FeeMultiple = int.MaxValue, Retry = true }));

        Assert.Equal((Failed, null), (dear.State, dear.Transfer));
        await account.SweepUntilAsync(Failed, Final);
    }

    [Theory, OnLoop, InlineData(false), InlineData(true)]
    public async Task Sweeper_signs_a_higher_fee_for_its_transfer(bool isBitcoin)
    {
        var account = await DepositedAsync(isBitcoin);
        await site.Chain.AutomineAsync(false, Cancellation);
        try
        {
            var transfer = Assert.Single(await account.PassAsync()).Transfer!;
            Assert.Null((await site.Wallet.SpeedUpAsync(transfer.Account, transfer.Id, new(), Cancellation)).Refusal);
            Assert.Null(Assert.Single(await account.PassAsync()).Detail);
        }
        finally
        {
            await site.Chain.AutomineAsync(true, Cancellation);
        }

        var paid = Assert.Single(await account.SweepUntilAsync(Final)).Transfer!;
        Assert.Equal(paid.Transactions[1].Hash, paid.Hash);
    }

    [Fact, OnLoop]
    public async Task Sweep_whose_gas_account_could_not_pay_takes_that_of_a_later_order()
    {
        var account = await OpenAsync(site, KeyCustody.Copied, Sweeps, TopUps);
        var empty = await site.OpenAsync(account.Status.KeyId!.Value, "empty", SweepSite.ChainName, "m/44'/60'/2'/0/0");
        await account.DepositAsync("alice", "10", isToken: true);
        await account.UntilFinalAsync(1);

        Assert.Null(Assert.Single(await account.PassAsync(account.Order with { GasAccount = empty.Name })).TopUp);

        Assert.Equal(account.Gas.Name, Assert.Single(await account.PassAsync()).TopUp?.Account);
    }

    [Fact, OnLoop]
    public async Task Gas_account_of_a_dealt_key_is_verified_at_whichever_cluster_it_is_opened()
    {
        var opening = new AccountOpening
        {
            Name = "at-the-last",
            Chain = SweepSite.ChainName,
            Cluster = SweepSite.Clusters.All[^1],
            KeyId = await site.MakeKeyAsync(KeyCustody.Dealt, Sweeps),
            Path = "m/44/60/1/0/0",
        };
        var account = (await site.Wallet.OpenAccountAsync(opening, Cancellation)).Value;
        var verifier = site.NewVerifier();

        var elsewhere = account with { Clusters = [VaultSite.Cluster] };
        Assert.NotNull((await verifier.VerifyOpenedAsync(opening, elsewhere, Cancellation)).Refusal);
        Assert.Equal(account, (await verifier.VerifyOpenedAsync(opening, account, Cancellation)).Value);
    }

    [Fact]
    public async Task Sweeper_does_not_empty_an_account_beside_the_deposit_addresses()
    {
        var account = await OpenAsync(site, KeyCustody.Copied, "permit transfer fee-total 1 ETH in 1d");
        var other = await site.OpenAsync(account.Status.KeyId!.Value, "other", SweepSite.ChainName, "m/44'/60'/0'/0/1");
        await site.Chain.FundAsync(AddressOf(other.Address), EtherAmount.WeiPerEther, Cancellation);

        Assert.Contains("no deposit address", await PassOffAsync(account.Status, other, "0.5"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sweeper_moves_no_bitcoin_but_deposits()
    {
        var (account, _) = await OpenBitcoinAsync();
        await site.Bitcoin.FundAsync(BitcoinAddress.Parse(account.Status.Address).Value.Script, Tenth);
        await account.UntilAsync("the node has searched the chain", async () =>
            await site.Wallet.GetBalancesAsync(account.Status.Name, Cancellation) is { Refusal: null, Value.Items: [{ Available: "0.1" }] }
        );

        Assert.Contains("no deposit address", await PassOffAsync(account.Status, account.Status, "0.05"), StringComparison.Ordinal);
    }

    // Has a sweeper make a pass in which an ordinary payment to the swept account stands as a sweep's transfer. Answers what it says.
    private async Task<string?> PassOffAsync(WalletAccountStatus swept, WalletAccountStatus payer, string amount)
    {
        var order = new PaymentOrder
        {
            Id = "passed-off",
            To = swept.Address,
            Amount = amount,
            CallerSigns = true,
        };
        var payment = (await site.Wallet.SendAsync(payer.Name, order, Cancellation)).Value;
        var sweep = new SweepStatus
        {
            Account = swept.Name,
            Id = payment.Id,
            State = Moving,
            Asset = payment.Asset,
            Amount = amount,
            Deposits = [],
            From = payer.Address,
            Path = payer.Path,
            Transfer = payment,
            Begun = TestClock.Now,
        };
        var page = Task.FromResult<Outcome<Page<SweepStatus>>>(new Page<SweepStatus>([sweep], null));
        var wallet = Liar.Of(site.Wallet, nameof(IWallet.SweepAsync), page);
        var grid = Liar.Of<IVaultGrid>(site.Client, $"get_{nameof(IVaultGrid.Wallet)}", wallet);
        var sweeper = (await Sweeper.OpenAsync(grid, site.Identity, swept.Name, Cancellation)).Value;
        return Assert.Single((await sweeper.SweepAsync(new SweepOrder(), Cancellation)).Value).Detail;
    }

    private async Task<(SweptAccount Account, LockingScript Alice)> OpenBitcoinAsync()
    {
        site.Bitcoin.Need();
        var key = await site.MakeKeyAsync(KeyCustody.Copied, "permit transfer to self fee-total 0.1 BTC in 1d");
        var account = await OfAsync(site, await site.OpenAsync(key, "main", "regtest", "m/84'/1'/0'"), gas: null);
        await site.Bitcoin.FundAsync(BitcoinFaucet.Stranger, Tenth);
        return (account, BitcoinAddress.Parse(await account.AddressOfAsync("alice")).Value.Script);
    }

    // An account with one final deposit of the coin, which is worth thousands of fees.
    private async Task<SweptAccount> DepositedAsync(bool isBitcoin)
    {
        SweptAccount account;
        if (isBitcoin)
        {
            (account, var alice) = await OpenBitcoinAsync();
            await site.Bitcoin.FundAsync(alice, Tenth);
        }
        else
        {
            account = await OpenAsync(site, KeyCustody.Copied, Sweeps);
            var price = (await site.Chain.Client.FeesAsync(cancellationToken: Cancellation)).Value.MaxFee;
            await account.DepositAsync("alice", EtherAmount.ToEther(price.Times(new Gas(21_000 * 2000))), isToken: false);
        }

        await account.UntilFinalAsync(1);
        return account;
    }
}
