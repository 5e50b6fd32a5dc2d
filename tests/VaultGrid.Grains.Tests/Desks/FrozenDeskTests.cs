using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Desks;

[OnLoop, Long]
public sealed class FrozenDeskTests : SimulatedDeskTests
{
    private World World => Scene.World;

    [Fact]
    public async Task Deposits_are_credited_while_payments_wait_and_the_lift_drops_none()
    {
        await OpenAsync("evm+treasury");
        await Scene.Freezing.BeginAsync(client: null);

        var waiting = Business.Orders.Small(Desk.Accounts[1]);
        Business.Withdrawals.Follow(waiting);
        await Business.Deposits.DepositAsync(World.Dice.For("deposit"));
        await World.SleepAsync(40);
        Assert.Equal((Cause.Freeze, 0), (waiting.Told, waiting.TimesPaid));
        Business.DepositJudge.DemandCredited();

        await Scene.Freezing.LiftAsync();
        await World.SleepAsync(90);
        Assert.Equal((PaymentStates.Final, 0), (waiting.End, waiting.TimesFreed));
        string[] types = [EventTypes.KeyFrozen, EventTypes.KeyUnfrozen];
        var told = await Desk.Grid.Events.ListAsync(new() { Types = types }, VaultSite.Cancellation);
        Assert.Equal(types, told.Value.Items.Select(news => news.Type));
    }

    [Fact]
    public async Task Holder_that_was_away_gets_the_freeze_and_alone_carries_it_through_a_restore()
    {
        await OpenAsync("schnorr");
        var estate = Scene.Estate;
        var away = estate.Enclaves[2];
        away.Kill();

        var receipts = await Scene.Freezing.BeginAsync(client: null);
        Assert.Equal((away.Node, false, true), (receipts.Unconfirmed.Single().Node, receipts.StopsSigning, receipts.OthersAreTooFew));
        away.Start();
        await estate.Home.RestartAsync();
        await World.SleepAsync(60);

        estate.Admins.PinnedFreezes = FreezeSet.None;
        estate.Enclaves.Take(2).ToList().ForEach(Scene.Mishaps.Lose);
        await Scene.Mishaps.LoseDatabaseAsync(World.Dice.For("loss"));
        await InsistAsync("the repairs", Scene.AttendAsync);
        await World.SleepAsync(12);
        Assert.Contains("key.frozen", await Scene.SignAsync(estate.Home).WhyNot(), StringComparison.Ordinal);
    }
}
