using VaultGrid.Simulation;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Grains.Tests.Desks;

[OnLoop, Long]
public sealed class PartedPoolTests : SimulatedDeskTests
{
    [Fact]
    public async Task Payment_and_reconciliation_end_where_a_speed_up_reaches_one_pool_and_the_first_version_is_mined()
    {
        await OpenAsync("bitcoin");
        var (chain, world, token) = ((MemoryBitcoin)Chain.Ledger, Scene.World, VaultSite.Cancellation);
        await Business.Deposits.AddressAsync(Desk.Hot, world.Dice.For("starts the watcher"));
        await world.SleepAsync(30);
        var payout = Business.Orders.Small(Desk.Hot);
        Business.Withdrawals.Follow(payout);
        for (var tries = 0; chain.Waiting is [] && tries < 1000; tries++)
            await world.SleepAsync(0.01);
        var first = Assert.Single(chain.Waiting);
        chain.IsCongested = true;
        await world.SleepAsync(2);

        // More than the wallet sends before the next block.
        const int LostSendings = 20;
        chain.SetApart(chain.Nodes[0], true);
        foreach (var node in chain.Nodes.Skip(1).SelectMany(node => Enumerable.Repeat(node, LostSendings)))
            node.AnswerWronglyOnce(WrongAnswer.LostAfterAccepting);
        Scene.Estate.Troubles[Part.Chain].IsSet = true;
        await Business.Withdrawals.Replacements.SpeedUpAsync(payout);
        await world.SleepAsync(5);
        chain.IsCongested = false;
        await world.SleepAsync(60);
        chain.SetApart(chain.Nodes[0], false);

        Assert.Equal((PaymentStates.Final, first, 2), (payout.End, payout.Status!.Hash, payout.SentPlaces.Count));
        await Wallet.ReconcileAsync(Desk.Hot.Name, token).OrSetback();
        await world.SleepAsync(60);
        var books = await Wallet.ListReconciliationsAsync(Desk.Hot.Name, new(), token).OrSetback();
        Assert.Equal(ReconciliationStates.Balanced, books.Items[0].State);
    }
}
