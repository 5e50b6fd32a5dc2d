using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>A note may have been drafted from rows that the ledger has overruled since.</summary>
[OnLoop]
public sealed class LedgerEntryValidatorTests(WalletSite site) : WalletTests(site)
{
    [Fact]
    public async Task An_entry_is_written_only_if_the_database_still_says_the_same()
    {
        var account = await Site.OpenAsync();
        await account.SendAsync("WD-1");
        var waiting = await Site.Site.Service<IWalletStore>().FindPaymentAsync(account.Name, "WD-1", Cancellation);
        var drop = new PayoutNote { Account = account.Name, Payments = [waiting!.RecoveredAsDropped(PaymentFate.Dropped, "cancelled")] };
        var issued = (await Site.Wallet.GetAddressAsync(account.Name, "alice", null, Cancellation)).Value;
        var index = DerivationPath.Parse(issued.Path).Value.Steps[^1];
        var address = new AddressNote
        {
            Account = account.Name,
            Reference = "alice",
            Index = index,
            FirstBlock = 0,
        };

        Assert.False(await IsNotedAsync(address with { Reference = "bob" }));
        Assert.False(await IsNotedAsync(address with { Index = index + 1 }));
        Assert.True(await IsNotedAsync(address));
        Assert.False(await IsNotedAsync(drop));
        await account.CancelAsync("WD-1");
        Assert.True(await IsNotedAsync(drop));

        async Task<bool> IsNotedAsync(WalletNote entry) =>
            (await Site.Site.Grains.GetGrain<IWalletAccountGrain>(account.Name).NoteAsync([entry], Cancellation)).Refusal is null;
    }
}
