using VaultGrid.Grains.Tests.Wallets;

namespace VaultGrid.Grains.Tests.Reasons;

/// <summary>A backend is told to wait only where waiting can help.</summary>
[OnLoop]
public sealed class RemedyTests
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    [Fact]
    public async Task Ledger_asks_for_time_while_its_voters_are_away_and_for_a_person_once_they_have_lost_their_logs()
    {
        await using var wallet = new WalletSite();
        await wallet.InitializeAsync();
        var account = await wallet.OpenAsync();
        var (one, two) = (wallet.Site.Enclave("1/1"), wallet.Site.Enclave("1/2"));
        await Task.WhenAll(one.KillAsync(), two.KillAsync());
        var (first, second) = (one.Copy(), two.Copy());
        await Task.WhenAll(one.StartAsync(), two.StartAsync());
        await account.PayAsync(account.Order("paid"), PaymentStates.Final);
        await Task.WhenAll(one.KillAsync(), two.KillAsync());
        await wallet.RestartSiloAsync();
        Assert.Equal(Remedies.Time, await RemedyAsync());

        one.PutBack(first);
        two.PutBack(second);
        await Task.WhenAll(one.StartAsync(), two.StartAsync());
        await Task.Delay(TimeSpan.FromSeconds(100), TestClock.Current, Cancellation);

        Assert.Equal(Remedies.Person, await RemedyAsync());

        async Task<string?> RemedyAsync() => (await account.TryAsync(account.Order("next"))).Refusal?.Reason?.Remedy;
    }

    [Fact]
    public async Task Speed_up_that_only_earlier_offers_make_too_dear_asks_for_a_person()
    {
        await using var wallet = new WalletSite();
        await wallet.InitializeAsync();
        var account = await wallet.OpenAsync();
        await wallet.Chain.AutomineAsync(false, Cancellation);
        await account.PayAsync(account.Order("sent"), PaymentStates.Sent);

        Refusal? refusal = null;
        while (refusal is null)
            refusal = (await account.SpeedUpAsync("sent")).Refusal;

        Assert.Equal((RefusalCode.ChainFee, Remedies.Person), (refusal.Code, refusal.Reason?.Remedy));
        Assert.DoesNotContain("wait", refusal.Detail, StringComparison.Ordinal);
    }
}
