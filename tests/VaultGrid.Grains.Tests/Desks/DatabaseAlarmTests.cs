using VaultGrid.Grains.Wallets;
using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Desks;

/// <summary>A backend hears when the database has gone back, and since when it must repeat its orders.</summary>
[OnLoop, Long]
public sealed class DatabaseAlarmTests : PayingDeskTests
{
    [Theory, InlineData(false), InlineData(true)]
    public async Task Running_silo_says_since_when_orders_may_be_forgotten(bool failsCommits)
    {
        var (kept, forgotten) = await OrderAroundCopyAsync();

        await Scene.Mishaps.FailOverAsync(World.Dice.For("failover"));
        Desk.Estate.Home.Database.IsFull = failsCommits;
        await World.SleepAsync(120);
        Desk.Estate.Home.Database.IsFull = false;

        await DemandAlarmAsync(kept, forgotten);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Restarted_silo_says_so_too_even_if_only_unsigned_orders_are_forgotten(bool hasSigned)
    {
        var (kept, forgotten) = await OrderAroundCopyAsync();
        await (hasSigned ? PayByOwnCallAsync("signed") : World.SleepAsync(60));

        await Desk.Estate.Home.RestartAsync();
        await Scene.Mishaps.FailOverAsync(World.Dice.For("failover"));

        await DemandAlarmAsync(kept, forgotten);
    }

    [Fact]
    public async Task Alarm_says_the_time_of_the_copy_although_the_account_was_saved_before_a_majority_came_back()
    {
        var (kept, forgotten) = await OrderAroundCopyAsync();
        await World.SleepAsync(60);
        var away = Desk.Estate.Enclaves.Skip(1).ToList();
        away.ForEach(enclave => enclave.Stop());
        await Desk.Estate.Home.RestartAsync();
        await Scene.Mishaps.FailOverAsync(World.Dice.For("failover"));
        await World.SleepAsync(180);

        await Desk.Estate.Home.RestartAsync();
        away.ForEach(enclave => enclave.Start());

        await DemandAlarmAsync(kept, forgotten);
    }

    [Fact]
    public async Task Restart_after_a_checkpoint_raises_no_alarm()
    {
        await OrderAroundCopyAsync();
        var (database, holder) = (Desk.Estate.Home.Database, Desk.Estate.Enclaves[0]);
        holder.Intercept = (kind, answer) =>
        {
            database.IsFull |= kind == EnclaveCallKind.AppendLedger;
            return answer;
        };
        await World.SleepAsync(60);
        Assert.True(database.IsFull, "no checkpoint was appended");

        holder.Intercept = null;
        await Desk.Estate.Home.RestartAsync(() => database.IsFull = false);
        await PayByOwnCallAsync("later");
        await World.SleepAsync(60);

        Assert.Null(await FindAlarmAsync());
    }

    [Fact]
    public async Task Replay_announces_an_id_as_freed_only_if_no_later_page_of_the_ledger_shows_it_paid()
    {
        await OpenPayingDeskAsync("evm+each+slow-polls");
        await Scene.Mishaps.CopyAsync();
        Assert.NotNull(await PayByOwnCallAsync("still-free", "2").WhyNot());
        Assert.NotNull(await PayByOwnCallAsync("paid-later", "2").WhyNot());
        var page = new AddressOrder { References = [.. Enumerable.Range(0, LogEntryTree.PageLength).Select(n => $"customer-{n}")] };
        await Wallet.IssueAddressesAsync(Hot, page, Cancellation).OrSetback();
        await PayByOwnCallAsync("paid-later");

        await Scene.Mishaps.FailOverAsync(World.Dice.For("failover"));
        await UntilAsync("paid-later", PaymentStates.Final);
        await World.SleepAsync(20);

        var freed = await Desk.Grid.Events.ListAsync(new() { Types = [EventTypes.PaymentFreed] }, Cancellation).OrSetback();
        Assert.Equal("still-free", Assert.Single(freed.Items).Data.Payment!.Id);
    }

    [Fact]
    public async Task Replay_announces_more_than_a_page_of_freed_ids_once_each_and_the_account_pays_on()
    {
        await OpenPayingDeskAsync("evm+each+slow-polls");
        await Scene.Mishaps.CopyAsync();
        var ids = Enumerable.Range(0, LogEntryTree.PageLength + 1).Select(number => $"refused-{number}").ToList();
        await Task.WhenAll(ids.Chunk(32).Select(RefuseAsync));

        await Scene.Mishaps.FailOverAsync(World.Dice.For("failover"));
        await InsistAsync("a payment", () => PayByOwnCallAsync("later"));
        await World.SleepAsync(20);

        var query = new EventQuery { Types = [EventTypes.PaymentFreed], Limit = PageQuery.LimitMax };
        var freed = await Desk.Grid.Events.ListAsync(query, Cancellation).OrSetback();
        Assert.Equivalent(ids, freed.Items.Select(news => news.Data.Payment!.Id), strict: true);

        async Task RefuseAsync(string[] own)
        {
            foreach (var id in own)
                Assert.StartsWith("policy.rules", await PayByOwnCallAsync(id, "2").WhyNot(), StringComparison.Ordinal);
        }
    }

    private async Task<(PaymentStatus Kept, PaymentStatus Forgotten)> OrderAroundCopyAsync()
    {
        await OpenPayingDeskAsync("evm+slow-polls");
        var kept = await AskAsync("kept");
        await World.SleepAsync(60);
        await Scene.Mishaps.CopyAsync();
        await World.SleepAsync(10);
        return (kept, await AskAsync("forgotten", "2"));
    }

    private async Task<GridEvent?> FindAlarmAsync()
    {
        var raised = await Desk.Grid.Events.ListAsync(new() { Types = [EventTypes.AlarmRaised] }, Cancellation).OrSetback();
        return raised.Items.FirstOrDefault(news => (news.Account, news.Data.Alarm!.Kind) == (Hot, "database"));
    }

    private Task DemandAlarmAsync(PaymentStatus kept, PaymentStatus forgotten) => InsistAsync("the alarm", async () =>
        {
            var alarm = (await FindAlarmAsync())?.Data.Alarm;
            Setbacks.Unless(alarm is not null, "the feed has none");
            Assert.InRange(alarm!.Since!.Value, kept.Ordered.AddSeconds(-1), forgotten.Ordered);
        });
}
