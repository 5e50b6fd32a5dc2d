using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Desks;

[OnLoop, Long]
public sealed class SecondFailoverTests : SimulatedDeskTests
{
    // More enclave calls and commits than an account needs to take one address back from its ledger.
    private const int ActsOfRecovery = 20;

    [Theory, InlineData(false), InlineData(true)]
    public async Task Deposit_is_found_again_wherever_a_second_failover_interrupts_the_recovery_of_its_address(bool losesOneAct)
    {
        await OpenAsync("evm+cluster-key+slow-polls");
        var (world, token) = (Scene.World, VaultSite.Cancellation);
        var dice = world.Dice.For("deposit");
        await world.SleepAsync(30);
        var address = await Business.Deposits.AddressAsync(Desk.Hot, dice);
        Business.Deposits.PayIn(address, dice);
        await world.SleepAsync(20);

        for (var acts = 1; acts <= ActsOfRecovery; acts++)
        {
            await Scene.Mishaps.FailOverAsync(dice);
            var recovering = RecoverAsync().WhyNot();
            await world.AwaitActsAsync(acts);
            await (losesOneAct ? LoseNextActAsync() : Scene.Mishaps.FailOverAsync(dice));
            await recovering;

            await InsistAsync($"the deposit, with a second failover after {acts} acts", async () =>
            {
                await RecoverAsync();
                var deposits = await Wallet.ListDepositsAsync(Desk.Hot.Name, new(), token).OrSetback();
                Setbacks.Unless(deposits.Items.Any(deposit => deposit.Address == address.Address), "it isn't listed");
            });
        }

        Task RecoverAsync() => Wallet.GetAddressAsync(Desk.Hot.Name, address.Customer, null, token).OrSetback();
    }

    private async Task LoseNextActAsync()
    {
        var database = Scene.Estate.Home.Database;
        var copy = database.Copy();
        await Scene.World.AwaitActsAsync(1);
        database.GoBackTo(copy);
    }
}
