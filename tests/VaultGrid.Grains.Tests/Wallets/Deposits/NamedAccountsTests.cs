namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>A reader names the accounts of its books, so that its cursor passes no deposit that it may not see.</summary>
[OnLoop]
public sealed class NamedAccountsTests(WalletSite site) : DepositTests(site)
{
    [Fact]
    public async Task A_reader_is_refused_until_it_sees_all_accounts_that_it_names_and_then_misses_nothing()
    {
        var policy = Site.Policy("second");
        await Site.MakeKeyAsync(policy);
        var (first, unnamed) = (await Site.OpenAsync(), await Site.OpenAsync());
        var second = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId });
        foreach (var account in new[] { first, unnamed, second })
            await Site.Chain.MintAsync(Site.Usdc, Evm(await AddressAsync(account, "alice")), 1, Cancellation);
        await SettleAsync(second);
        var query = new EventQuery { Account = $"{first.Name},{second.Name}", Types = [EventTypes.DepositFinal] };
        var reader = Site.Site.As("client/books");

        await Site.Site.ChangeRightsAsync("grant requester to client/books on key 1/treasury");
        var refusal = (await reader.Events.ListAsync(query, Cancellation)).Refusal;
        Assert.Equal(RefusalCode.CallerRefused, refusal?.Code);
        var webhook = new NewWebhook
        {
            Name = "books",
            Url = "https://books.example/",
            Account = query.Account,
        };
        Assert.Equal(RefusalCode.CallerRefused, (await reader.Webhooks.AddAsync(webhook, Cancellation)).Code());

        await Site.Site.ChangeRightsAsync("grant requester to client/books on key 1/treasury", "grant see to client/books on key 1/second");
        Assert.Equal(
            [first.Name, second.Name],
            (await reader.Events.ListAsync(query, Cancellation)).Value.Items.Select(news => news.Account)
        );
    }

    [Theory, InlineData("a,"), InlineData("a, b"), InlineData("")]
    public async Task A_list_with_a_malformed_name_is_refused(string accounts) =>
        Assert.Equal(
            RefusalCode.InputMalformed,
            (await Site.Site.Grid.Events.ListAsync(new EventQuery { Account = accounts }, Cancellation)).Code()
        );
}
