using VaultGrid.Model.Rules;
using static VaultGrid.Client.EventTypes;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The events of payments, and their listing by state.</summary>
[OnLoop]
public sealed class PaymentEventTests(WalletSite site) : WalletTests(site)
{
    [Fact]
    public async Task Payment_has_one_final_event_although_commits_and_their_answers_are_lost()
    {
        var account = await Site.OpenAsync();
        await Site.Chain.AutomineAsync(false);
        await account.PayAsync(account.Order("rent", "1.5"), PaymentStates.Sent);
        Site.Tables.IsFlaky = true;
        try
        {
            await account.UntilAsync("rent", PaymentStates.Final);
        }
        finally
        {
            Site.Tables.IsFlaky = false;
        }

        await account.RepairAsync();
        var events = await account.EventsAsync();
        Assert.Equal(
            [PaymentUnsigned, PaymentSigned, PaymentSent, PaymentFinal],
            events.Select(news => news.Type).Where(type => type != PaymentIncluded)
        );
        Assert.Equal(events.Select(news => news.Version).Distinct().Order(), events.Select(news => news.Version));
        Assert.Equal(
            ("rent", "1.5", PaymentStates.Final),
            (events[^1].Data.Payment!.Id, events[^1].Data.Payment!.Amount, events[^1].Data.Payment!.State)
        );
    }

    [Fact]
    public async Task Request_is_complete_with_the_approvals_that_its_permit_asks_for()
    {
        Assert.True(ApproverGroup.TryParse("desk 1 2", out var desk));
        string[] lines = ["permit transfer to self with 1 of desk", "permit transfer"];
        var rules = PolicyRules.Create([.. lines.Select(line => PolicyRule.Understand(line).Value)], [], [], [desk]).Value;
        await Site.MakeKeyAsync(Site.Policy("tallied", rules: rules));
        var account = await Site.OpenAsync(opening => opening with { KeyId = KeyId.Parse("tallied") });
        var events = Site.Site.Grid.Events;
        foreach (var (to, needed) in ((string, int)[])[(account.Status.Address, 1), (account.Payee, 2)])
        {
            var start = (await events.ListAsync(new EventQuery { After = EventQuery.Now }, Cancellation)).Value.Next;
            var payment = (await account.TryAsync(account.Order($"needs-{needed}") with { To = to })).Value;
            await account.ApproveAsync(payment);

            var complete = (await events.ListAsync(new EventQuery { After = start, Types = [RequestComplete] }, Cancellation)).Value.Items;
            Assert.Equal(
                (payment.RequestId, needed),
                Assert.Single(complete.Select(news => ((RequestId?)news.Data.Request!.RequestId, news.Data.Request.Approvals)))
            );
        }
    }

    [Fact]
    public async Task Payments_are_listed_by_state()
    {
        var account = await Site.OpenAsync();
        foreach (var id in (string[])["a", "b", "c"])
            await account.SendAsync(id);
        await account.CancelAsync("b");

        var first = (await ListAsync(new() { State = PaymentStates.Unsigned, Limit = 1 })).Value;
        var second = (await ListAsync(new() { State = PaymentStates.Unsigned, After = first.Next })).Value;
        Assert.Equal(["c", "a"], first.Items.Concat(second.Items).Select(payment => payment.Id));
        Assert.Equal("b", Assert.Single((await ListAsync(new() { State = PaymentStates.Dropped })).Value.Items).Id);
        Assert.Equal(RefusalCode.PageInvalid, (await ListAsync(new() { State = "paid" })).Code());

        Task<Outcome<Page<PaymentStatus>>> ListAsync(PaymentQuery query) =>
            Site.Wallet.ListPaymentsAsync(account.Name, query, Cancellation);
    }
}
