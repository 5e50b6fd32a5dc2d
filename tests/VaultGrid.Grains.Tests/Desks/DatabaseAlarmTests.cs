using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Desks;

/// <summary>A backend hears when the database has gone back, and since when it must repeat its orders.</summary>
[OnLoop, Long]
public sealed class DatabaseAlarmTests : PayingDeskTests
{
    [Theory, InlineData(false, false), InlineData(false, true), InlineData(true, false)]
    public async Task Feed_says_since_when_orders_may_be_forgotten(bool restarts, bool failsCommits)
    {
        await OpenPayingDeskAsync("evm+slow-polls");
        var before = World.Clock.GetUtcNow();
        await AskAsync("kept");
        await Scene.Mishaps.CopyAsync();
        await World.SleepAsync(10);
        var forgotten = await AskAsync("forgotten", "2");

        if (restarts)
        {
            await PayByOwnCallAsync("signed");
            await Desk.Estate.Home.RestartAsync();
        }

        await Scene.Mishaps.FailOverAsync(World.Dice.For("failover"));
        Desk.Estate.Home.Database.IsFull = failsCommits;
        await World.SleepAsync(120);
        Desk.Estate.Home.Database.IsFull = false;

        await InsistAsync("the alarm", async () =>
        {
            var raised = await Desk.Grid.Events.ListAsync(new() { Types = [EventTypes.AlarmRaised] }, Cancellation).OrSetback();
            var alarm = raised.Items.FirstOrDefault(news => (news.Account, news.Data.Alarm!.Kind) == (Hot, "database"))?.Data.Alarm;
            Setbacks.Unless(alarm is not null, "the feed has none");
            Assert.InRange(alarm!.Since!.Value, before.AddSeconds(-1), forgotten.Ordered);
        });
    }
}
