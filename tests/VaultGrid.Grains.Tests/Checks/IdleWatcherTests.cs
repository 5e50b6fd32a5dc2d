using VaultGrid.Grains.Tests.Desks;
using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Checks;

/// <summary>A watcher with nothing to wait for, on a chain with Ethereum's twelve seconds between blocks.</summary>
[OnLoop, Long]
public sealed class IdleWatcherTests : PayingDeskTests
{
    private const int BlockSeconds = 12;

    [Fact]
    public async Task Empty_block_costs_each_node_at_most_eight_calls()
    {
        const int Blocks = 20;
        await OpenIdleDeskAsync();
        var calls = 0;
        Chain.Ledger.Nodes[0].Called += _ => calls++;

        await MineAsync(Blocks);

        Assert.InRange(calls, Blocks, 8 * Blocks);
    }

    [Fact]
    public async Task Deposit_is_seen_within_a_quarter_of_a_block_and_is_final_as_soon_as_its_block()
    {
        var address = await OpenIdleDeskAsync();
        for (var deposits = 1; deposits <= 4; deposits++)
        {
            // Each round meets the polls at another moment.
            await MineAsync(6);
            await World.SleepAsync(0.7 * deposits);
            Chain.Ledger.Pay(address, Chain.Coin.Units(1));
            Chain.Ledger.Mine();
            await World.SleepAsync((BlockSeconds / 4) + 0.5);
            Assert.Equal(deposits, (await DepositsAsync()).Count);

            await MineAsync(SimulatedChain.Finality);
            await World.SleepAsync(5);
            Assert.All(await DepositsAsync(), deposit => Assert.Equal("final", deposit.State));
        }
    }

    [Fact]
    public async Task Deposit_in_a_reorganisation_is_found()
    {
        var address = await OpenIdleDeskAsync();
        await World.SleepAsync(BlockSeconds / 2);

        Chain.Ledger.Pay(address, Chain.Coin.Units(1));
        Chain.Ledger.Reorganise(2);
        await MineAsync(1);
        await World.SleepAsync(BlockSeconds / 2);

        Assert.Single(await DepositsAsync());
    }

    private async Task<string> OpenIdleDeskAsync()
    {
        await OpenPayingDeskAsync("evm");
        await PayByOwnCallAsync("watched-for-a-day");
        var address = (await Business.Deposits.AddressAsync(Desk.Hot, World.Dice.For("customer"))).Address;
        Chain.IsHalted = true;
        await MineAsync(8);
        return address;
    }

    private async Task MineAsync(int blocks)
    {
        for (var mined = 0; mined < blocks; mined++)
        {
            await World.SleepAsync(BlockSeconds);
            Chain.Ledger.Mine();
        }
    }

    private async Task<List<DepositStatus>> DepositsAsync() =>
        [.. (await Wallet.ListDepositsAsync(Hot, new(), Cancellation).OrSetback()).Items.Where(deposit => deposit.Reference is not null)];
}
