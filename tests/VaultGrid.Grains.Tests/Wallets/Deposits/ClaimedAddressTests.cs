using VaultGrid.Crypto.Ethereum;
using static VaultGrid.Client.EventTypes;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Anybody can open an account of any address as their own. Its deposits are listed, and have no events.</summary>
[OnLoop]
public sealed class ClaimedAddressTests(WalletSite site) : DepositTests(site)
{
    [Theory, InlineData(true), InlineData(false)]
    public async Task A_transfer_to_a_claimed_address_of_the_grid_is_announced_once(bool isCustomers)
    {
        var account = await Site.OpenAsync();
        var alice = await AddressAsync(account, "alice");
        var claim = await ClaimAsync(isCustomers ? alice.Address : account.Status.Address);

        Assert.Empty(await AnnouncedAsync(claim));
        Assert.Equal([DepositSeen, DepositFinal], await EventsAsync(account, Assert.Single(await DepositsAsync(account))));
    }

    [Fact]
    public async Task An_own_key_announces_deposits_once_it_has_signed_a_payment()
    {
        using var key = PrivateKey.Generate();
        var own = await ClaimAsync(EthereumAddress.Of(key.PublicKey).ToString());
        Assert.Empty(await AnnouncedAsync(own));
        Assert.True((await WatchOfAsync(own)).IsOnlyClaimed);

        var transaction = EthereumTransaction.DecodeUnsigned((await own.SendAsync("proof")).Unsigned!.Value.Span).Value;
        Assert.Null((await own.SubmitAsync("proof", transaction.EncodeSigned(key.Sign(transaction.SigningHash.ToArray())))).Refusal);
        await own.UntilAsync("proof", PaymentStates.Final);

        Assert.Equal([DepositSeen, DepositFinal], await AnnouncedAsync(own));
        Assert.Null((await WatchOfAsync(own)).IsOnlyClaimed);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task An_own_key_that_an_earlier_release_watched_announces_unless_the_address_is_the_grids(bool isGrids)
    {
        var account = await Site.OpenAsync();
        var alice = await AddressAsync(account, "alice");
        var address = isGrids ? alice.Address : account.Payee;
        var own = await Site.OpenAsync(opening => opening with { KeyId = null, OwnKey = address });
        await Store.AddAddressesAsync([new WatchedAddress(own.Name, own.Status.Chain, address, null, own.Status.Path, 0)]);

        Assert.Equal(isGrids ? [] : [DepositSeen, DepositFinal], await AnnouncedAsync(own));
    }

    private async Task<TestAccount> ClaimAsync(string address)
    {
        var claim = await Site.OpenAsync(opening => opening with { KeyId = null, OwnKey = address });
        Assert.Null((await Site.Wallet.WatchAsync(claim.Name, new WatchOrder(), Cancellation)).Refusal);
        return claim;
    }

    // Pays the account's address, and gives the events of the deposit that it lists.
    private async Task<List<string>> AnnouncedAsync(TestAccount account)
    {
        var receipt = await Site.Chain.MintAsync(Site.Usdc, account.Address, 1_000_000, Cancellation);
        var deposit = Assert.Single(await SettleAsync(account), listed => listed.Hash == receipt.Transaction.ToString());
        Assert.Equal(DepositStates.Final, deposit.State);
        return await EventsAsync(account, deposit);
    }
}
