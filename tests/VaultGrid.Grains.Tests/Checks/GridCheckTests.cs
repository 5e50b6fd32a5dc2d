using VaultGrid.Grains.Tests.Desks;
using VaultGrid.Silo.Wallets;
using VaultGrid.Simulation;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Checks;

/// <summary>What stands still or is gone shows in the grid's own checks, and what merely takes its time doesn't.</summary>
[OnLoop, Long]
public sealed class GridCheckTests : PayingDeskTests
{
    private const string Plain = "evm+slow-polls";

    [Fact]
    public async Task Underpriced_payment_fails_after_seven_minutes_until_it_is_mined()
    {
        await OpenPayingDeskAsync(Plain);
        await StickAsync("stuck");
        await World.SleepAsync(6 * 60);
        Assert.Empty(await FaultsAsync("payments"));

        await World.SleepAsync(90);
        Assert.Equal(["failed account hot: payment stuck is still sent (underpriced) after 7 min"], await FaultsAsync("payments"));

        await ChangeFeesAsync(1);
        await UntilAsync("stuck", Final);
        Assert.Empty(await FaultsAsync());
    }

    [Fact]
    public async Task Wait_for_approvers_warns_after_hours_and_does_not_count_against_the_payment_afterwards()
    {
        await OpenPayingDeskAsync(Plain);
        var asked = await AskAsync("slow");
        Scene.Leap(TimeSpan.FromHours(5));
        await World.SleepAsync(40);
        Assert.Empty(await FaultsAsync("payments"));

        Scene.Leap(TimeSpan.FromHours(2));
        await World.SleepAsync(40);
        Assert.Equal(
            ["warning account hot: payment slow is still unsigned (approvals-missing) after 7 hours"],
            await FaultsAsync("payments")
        );

        Chain.IsHalted = true;
        await ApproveAsync(asked);
        await UntilAsync("slow", Sent);
        Assert.Empty(await FaultsAsync("payments"));
    }

    [Fact]
    public async Task Wait_for_finality_warns_after_hours_whatever_hiccups_come_between()
    {
        await OpenPayingDeskAsync(Plain);
        await Business.Deposits.AddressAsync(Desk.Hot, World.Dice.For("customer"));
        Chain.IsHalted = true;
        await PayByOwnCallAsync("unfinal");
        await UntilAsync("unfinal", Sent);
        Chain.Ledger.Mine();
        for (var round = 0; round < 2; round++)
        {
            await World.SleepAsync(40);
            Scene.Leap(TimeSpan.FromHours(3.5));
            Chain.Ledger.Nodes.ToList().ForEach(node => node.IsDown = true);
            await World.SleepAsync(20);
            Chain.Ledger.Nodes.ToList().ForEach(node => node.IsDown = false);
        }

        await World.SleepAsync(40);
        Assert.Equal(["warning account hot: payment unfinal is still included after 7 hours"], await FaultsAsync("payments"));
        Assert.Contains($"warning chain {Chain.Id}: its newest block is 7 hours old", await FaultsAsync("deposits"));
    }

    [Fact]
    public async Task Order_that_its_caller_signs_late_is_no_failure()
    {
        await OpenPayingDeskAsync(Plain);
        var order = OrderOf("late", "0.1") with { CallerSigns = true, Expires = World.Clock.GetUtcNow().AddHours(1) };
        await Wallet.SendAsync(Hot, order, Cancellation).OrSetback();

        await World.SleepAsync(6 * 60);

        Assert.Equal(Unsigned, (await GetAsync("late")).State);
        Assert.Empty(await FaultsAsync("payments"));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Halted_chain_fails_unless_it_makes_blocks_on_demand(bool isOnDemand)
    {
        await OpenPayingDeskAsync(Plain);
        Desk.Estate.Home.Settings[$"{WalletComposition.Section}:{Chain.Name}:BlocksOnDemand"] = $"{isOnDemand}";
        await Desk.Estate.Home.RestartAsync();

        Chain.IsHalted = true;
        await World.SleepAsync(170);

        string[] faults = isOnDemand ? [] : [$"failed chain {Chain.Id}: no block after {Chain.Ledger.Height} for 2 min"];
        Assert.Equal(faults, await FaultsAsync());
    }

    [Fact]
    public async Task Chain_that_has_left_the_settings_fails()
    {
        await OpenPayingDeskAsync(Plain);
        var settings = Desk.Estate.Home.Settings;
        settings
            .Keys.Where(key => key.StartsWith(WalletComposition.Section, StringComparison.Ordinal))
            .ToList()
            .ForEach(key => settings.Remove(key));

        await Desk.Estate.Home.RestartAsync();

        Assert.Equal([$"failed chain {Chain.Id}: it has accounts, and no blockchain nodes"], await FaultsAsync("blocks"));
    }

    [Fact]
    public async Task Account_that_has_stopped_sweeping_warns_and_one_that_never_swept_does_not()
    {
        await OpenPayingDeskAsync("evm+treasury+slow-polls");
        await DepositAndWaitADayAsync();
        Assert.Empty(await FaultsAsync("sweeps"));
        await SweepAsync();

        await DepositAndWaitADayAsync();
        Assert.Matches("^warning account hot: deposit .* has waited for a sweep for 27 hours$", Assert.Single(await FaultsAsync("sweeps")));

        await Business.Deposits.SweepAsync(Desk.Hot);
        Chain.IsHalted = true;
        Scene.Leap(TimeSpan.FromHours(7));
        await World.SleepAsync(10);
        Assert.Matches("^warning account hot: sweep .* has not ended after 7 hours$", Assert.Single(await FaultsAsync("sweeps")));
        Chain.IsHalted = false;
        await SweepAsync();
        Assert.Empty(await FaultsAsync("sweeps"));

        async Task DepositAndWaitADayAsync()
        {
            Chain.Ledger.Pay((await Business.Deposits.AddressAsync(Desk.Hot, World.Dice.For("customer"))).Address, Chain.Coin.Units(1));
            await World.SleepAsync(40);
            Scene.Leap(TimeSpan.FromHours(27));
            await World.SleepAsync(40);
        }

        Task SweepAsync() =>
            InsistAsync("all is swept", async () => Setbacks.Unless(await Business.Deposits.SweepAsync(Desk.Hot) is [], "not yet"));
    }

    [Fact]
    public async Task Deposit_of_another_asset_than_was_swept_last_warns_too()
    {
        await OpenPayingDeskAsync("evm+treasury+token+slow-polls");
        var address = (await Business.Deposits.AddressAsync(Desk.Hot, World.Dice.For("customer"))).Address;
        Chain.Ledger.Pay(address, Chain.Coin.Units(1));
        await World.SleepAsync(40);
        await InsistAsync("all is swept", async () => Setbacks.Unless(await Business.Deposits.SweepAsync(Desk.Hot) is [], "not yet"));

        Chain.Assets[1].PayIn(address, 1000, Payer.Customer);
        await World.SleepAsync(40);
        Scene.Leap(TimeSpan.FromHours(27));
        await World.SleepAsync(40);

        Assert.Matches("deposit .* has waited for a sweep for 27 hours$", Assert.Single(await FaultsAsync("sweeps")));
    }

    [Fact]
    public async Task Webhook_whose_receiver_is_away_warns_until_its_events_have_arrived()
    {
        await OpenPayingDeskAsync("evm+webhook+slow-polls");
        Business.Intake.IsAway = true;
        await PayByOwnCallAsync("unheard");
        await World.SleepAsync(170);
        Assert.Matches("^warning webhook .*: an event has waited for 2 min$", Assert.Single(await FaultsAsync()));

        Business.Intake.IsAway = false;
        await Business.Intake.AskForBacklogAsync();
        await World.SleepAsync(5);
        Assert.Empty(await FaultsAsync());
    }

    [Fact]
    public async Task Full_disk_of_the_database_holds_the_watcher_up_and_shows()
    {
        await OpenPayingDeskAsync(Plain);
        await Business.Deposits.AddressAsync(Desk.Hot, World.Dice.For("customer"));

        Desk.Estate.Home.Database.IsFull = true;
        await World.SleepAsync(20);
        Assert.StartsWith(
            $"warning chain {Chain.Id}: its watcher waits",
            Assert.Single(await FaultsAsync("deposits")),
            StringComparison.Ordinal
        );

        Desk.Estate.Home.Database.IsFull = false;
        await World.SleepAsync(20);
        Assert.Empty(await FaultsAsync());
    }

    // The disks are this machine's.
    private async Task<List<string>> FaultsAsync(string? check = null) =>
        [
            .. from finding in (await Desk.Grid.GetChecksAsync(Cancellation).OrSetback()).Findings
            where finding.Status != "ok" && finding.Check != "disks" && finding.Check == (check ?? finding.Check)
            select $"{finding.Status} {finding.Subject}: {finding.Cause}",
        ];
}
