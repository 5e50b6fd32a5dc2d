using static VaultGrid.Grains.Tests.Wallets.SweptAccount;

namespace VaultGrid.Grains.Tests.Wallets;

/// <content>A grid that shows an account on a chain of no known family, or of another family than the account's.</content>
public sealed partial class SweepTests
{
    private const string UnknownChain = "cosmos:cosmoshub-4";

    [Theory, OnLoop]
    [InlineData(UnknownChain, "unknown chain")]
    [InlineData("bitcoin:mainnet", "doesn't fit its chain's family")]
    public async Task Account_of_one_address_is_not_verified_on_another_familys_chain(string chain, string why)
    {
        const string Own = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";
        var opening = new AccountOpening
        {
            Name = "savings",
            Chain = chain,
            OwnKey = Own,
        };
        var account = new WalletAccountStatus
        {
            Name = opening.Name,
            Chain = chain,
            Address = Own,
            Path = "m/44'/60'/0'/0/0",
            Clusters = [],
            Payments = 0,
        };
        var deposit = new DepositAddress
        {
            Account = account.Name,
            Reference = "alice",
            Address = Own,
            Path = account.Path,
            FirstBlock = 0,
        };
        var pins = site.NewPins();
        var verifier = site.NewVerifier(pins);

        AssertRefused((await verifier.VerifyOpenedAsync(opening, account, Cancellation)).Refusal);
        Assert.Empty(pins.Current.Accounts);

        pins.Update(set => set.With(new AccountPin(account.Name, chain, Own)));
        AssertRefused((await verifier.VerifyAccountAsync(account.Name, account, Cancellation)).Refusal);
        AssertRefused((await verifier.VerifyAddressesAsync(account.Name, account, [deposit], Cancellation)).Refusal);

        void AssertRefused(Refusal? refusal)
        {
            Assert.Equal(RefusalCode.GridUnverified, refusal?.Code);
            Assert.Contains(why, refusal!.Detail, StringComparison.Ordinal);
        }
    }

    [Fact, OnLoop]
    public async Task Account_of_an_unknown_family_gets_no_sweeper_and_no_payer()
    {
        var account = (await OpenAsync(site, KeyCustody.Copied, Sweeps)).Status;
        var shown = Task.FromResult<Outcome<WalletAccountStatus>>(account with { Chain = UnknownChain });
        var wallet = Liar.Of(site.Wallet, nameof(IWallet.GetAccountAsync), shown);
        var grid = Liar.Of<IVaultGrid>(site.Client, $"get_{nameof(IVaultGrid.Wallet)}", wallet);

        var sweeper = await Sweeper.OpenAsync(grid, site.Identity, account.Name, Cancellation);
        var payer = await OwnCallPayer.OpenAsync(grid, site.Identity, account.Name, Cancellation);

        Assert.Equal(RefusalCode.InputUnsupported, sweeper.Refusal?.Code);
        Assert.Equal(RefusalCode.InputUnsupported, payer.Refusal?.Code);
    }

    [Fact, OnLoop]
    public async Task Sweep_of_an_unknown_family_is_not_booked_in_a_statement()
    {
        var account = await DepositedAsync(isBitcoin: false);
        var transfer = Assert.Single(await account.PassAsync()).Transfer!;
        var page = Task.FromResult<Outcome<Page<PaymentStatus>>>(new Page<PaymentStatus>([transfer with { Chain = UnknownChain }], null));
        var wallet = Liar.Of(site.Wallet, nameof(IWallet.ListPaymentsAsync), page);

        var written = await wallet.WriteStatementAsync(account.Status.Name, TextWriter.Null, since: null, before: null, Cancellation);

        Assert.Equal(RefusalCode.InputUnsupported, written.Refusal?.Code);
    }
}
