using System.Text.Json;
using VaultGrid.Client.Json;
using VaultGrid.Grains.Tests.Wallets;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Tests.Reasons;

/// <summary>A caller who may pay with a key, but may not see it, learns nothing of its totals: from no sentence and no reason.</summary>
[OnLoop]
public sealed class HiddenTotalTests
{
    // The sentence, the reason's name and its facts each have this word.
    private const string TellsOfTotal = @"\btotal\b";

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    [Fact]
    public async Task A_full_total_shows_only_to_callers_who_see_the_key()
    {
        await using var site = new WalletSite();
        await site.InitializeAsync();
        var account = await OpenWithTotalAsync(site);
        var (blind, seeing) = (site.Site.As("client/blind"), site.Site.As("client/desk"));

        // Both are ordered while the total has room, and approved once another payment has taken it.
        var first = (await account.TryAsync(account.Order("first", "2") with { GivesWay = false })).Value;
        var order = account.Order("single", "2") with { GivesWay = false };
        var batch = TestBatches.Order("batch", account.Payout("payout", "2"));
        var single = (await blind.Wallet.SendAsync(account.Name, order, Cancellation)).Value;
        var request = single.RequestId!.Value;
        Assert.Null((await blind.Wallet.SendBatchAsync(account.Name, batch, Cancellation)).Refusal);
        await account.ApproveAsync(first);
        await account.UntilAsync(first.Id, PaymentStates.Final);
        foreach (var id in new[] { "single", "payout" })
        {
            await account.ApproveAsync(await account.GetAsync(id));
            await account.UntilAsync(id, payment => payment.Reason?.Kind == ReasonKind.TotalExhausted);
        }

        // A further approval makes an event that shows the request's last refusal.
        await account.ApproveAsync(single, 2);
        var events = new EventQuery { Limit = PageQuery.LimitMax };
        var feed = (await seeing.Events.ListAsync(events, Cancellation)).Value.Items;
        var approved = feed.Last(news => news.Data.Request?.RequestId == request);

        await AssertHiddenAsync(grid => grid.Wallet.SendAsync(account.Name, order, Cancellation));
        await AssertHiddenAsync(grid => grid.Wallet.SendBatchAsync(account.Name, batch, Cancellation));
        await AssertHiddenAsync(grid => grid.ExecuteAsync(request, Cancellation));
        await AssertHiddenAsync(grid => grid.GetRequestAsync(request, Cancellation));
        await AssertHiddenAsync(grid => grid.ListRequestsAsync(new RequestQuery(), Cancellation));
        await AssertHiddenAsync(grid => grid.Events.ListAsync(events, Cancellation));
        await AssertHiddenAsync(grid => grid.Events.GetAsync(approved.Cursor, Cancellation));

        async Task AssertHiddenAsync<T>(Func<IVaultGrid, Task<Outcome<T>>> call)
            where T : notnull
        {
            var shown = JsonOf(await call(seeing));
            Assert.True(shown.Contains("total-exhausted", StringComparison.Ordinal), shown);
            var hidden = JsonOf(await call(blind));
            Assert.Contains("not-permitted", hidden, StringComparison.Ordinal);
            Assert.DoesNotMatch(TellsOfTotal, hidden);
        }
    }

    private static string JsonOf<T>(Outcome<T> outcome)
        where T : notnull =>
        outcome.Is(out var answer, out var refusal)
            ? JsonSerializer.Serialize(answer, VaultGridJson.Answers.GetTypeInfo(typeof(T))!)
            : JsonSerializer.Serialize(Problem.Of(refusal), VaultGridJson.Answers.Problem);

    private static async Task<TestAccount> OpenWithTotalAsync(WalletSite site)
    {
        var permit = PolicyRule.Understand("permit transfer total 3 ETH in 1h").Value;
        var policy = site.Policy("limited", rules: PolicyRules.Create([permit], [new("eip155:31337", "coin", "ETH", 18)], [], []).Value);
        await site.MakeKeyAsync(policy);
        await site.Site.ChangeRightsAsync(
            "grant see, file, execute to client/desk on cluster 1",
            "grant file, execute to client/blind on cluster 1",
            "grant see to client/blind on key 1/treasury"
        );
        return await site.OpenAsync(opening => opening with { KeyId = policy.KeyId });
    }
}
