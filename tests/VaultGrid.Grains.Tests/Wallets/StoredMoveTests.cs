using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The moves that earlier releases stored with a payment.</summary>
[OnLoop]
public sealed class StoredMoveTests(WalletSite site) : WalletTests(site)
{
    [Fact]
    public async Task A_log_of_the_coin_that_was_stored_as_a_token_gets_no_line_of_the_statement()
    {
        const string Logger = "0xffffFFFfFFffffffffffffffFfFFFfffFFFfFFfE";
        var account = await Site.OpenAsync();
        await account.PayAsync(account.Order("old"), PaymentStates.Final);
        var store = Site.Site.Service<IWalletStore>();
        var paid = (await store.FindPaymentAsync(account.Name, "old", Cancellation))!;
        var move = new AssetMove(new AssetUnit(Logger, 0, Logger), paid.To, paid.Amount, IsIncoming: false);
        await store.ChangeAsync(account.Name, stored => stored, paid with { Moves = [move] });

        Assert.Single(await account.StatementAsync());
    }
}
