using VaultGrid.Testing.Chains;

namespace VaultGrid.Simulation;

/// <summary>What befalls blockchain nodes.</summary>
internal static class ChainMishaps
{
    private const int OutageSeconds = 8 * 60;

    public static Task AtNodeAsync(Scene scene, MemoryChain chain, Dice dice, string what, Action<MemoryNode, bool> set)
    {
        var node = dice.Of(chain.Nodes);
        return scene.Mishaps.LastAsync($"{node.Url.Host} {what}", dice, on => set(node, on));
    }

    public static void AnswerWrongly(Scene scene, MemoryChain chain, Dice dice) =>
        Mislead(scene, dice.Of(chain.Nodes), dice.Of(chain.WrongAnswers), after: dice.OneIn(2) ? 0 : dice.Below(8));

    /// <summary>Few answers about balances can be wrong, so the mistake comes with three deposits and their rescan.</summary>
    public static async Task MisreadDepositsAsync(Scene scene, Dice dice)
    {
        var (desk, deposits) = (scene.Business!.Desk, scene.Business.Deposits);
        var address = await deposits.AddressAsync(desk.Hot, dice);
        var chain = desk.Hot.Chain.Ledger;
        var first = (long)chain.Height;
        var mistake = dice.Of(WrongAnswer.NextBalance, WrongAnswer.StaleBalance, WrongAnswer.EmptyBalance);
        Mislead(scene, dice.Of(chain.Nodes), mistake, after: dice.Below(12));
        for (var blocks = 0; blocks < 3; blocks++)
        {
            deposits.PayIn(address, dice);
            chain.Mine();
        }

        await scene.World.SleepAsync(dice.Between(4, 20));
        await desk.Grid.Wallet.WatchAsync(desk.Hot.Name, new() { RescanFrom = first }, default).OrSetback();
    }

    /// <summary>The chain halts, or all its nodes stall or are down, until a payment and a deposit are overdue.</summary>
    public static async Task LongOutageAsync(Scene scene, Dice dice)
    {
        var (world, business) = (scene.World, scene.Business!);
        var (account, chain) = (business.Desk.Hot, business.Desk.Hot.Chain);
        var address = await business.Deposits.AddressAsync(account, dice);
        var (what, set) = dice.Of<(string, Action<bool>)>(
            ("nobody mines", on => chain.IsHalted = on),
            ("all blockchain nodes stall", on => chain.Ledger.Nodes.ToList().ForEach(node => node.IsStalled = on)),
            ("all blockchain nodes are down", on => chain.Ledger.Nodes.ToList().ForEach(node => node.IsDown = on))
        );
        var (payment, taken) = (business.Orders.Small(account), world.Now + TimeSpan.FromSeconds(30));
        business.Withdrawals.Follow(payment);
        await world.AwaitActsAsync(dice.Between(1, 120));
        world.Trace.Tell($"{what}, for long");
        business.Deposits.PayIn(address, dice);

        // The end of an earlier, shorter mishap mends no node.
        for (var seconds = 0; seconds < OutageSeconds; seconds++)
        {
            set(true);
            await world.SleepAsync(1);
        }

        var before = world.Now;
        if (chain.IsBitcoin)
            await scene.IdleAsync(TimeSpan.FromHours(2));
        if (!chain.IsBitcoin || world.Now - before >= TimeSpan.FromHours(2))
        {
            await business.Overdue.DemandForAsync(payment, since: taken);
            await business.Overdue.DemandForAsync(address);
        }

        set(false);
    }

    // The same mistake twice in a row is a node that lies, which only a quorum stands.
    private static void Mislead(Scene scene, MemoryNode node, WrongAnswer mistake, int after)
    {
        if (node.IsDue(mistake))
            return;
        scene.World.Trace.Tell($"{node.Url.Host} will answer wrongly once, after {after} right answers: {mistake}");
        scene.Estate.Troubles[Part.Chain].IsSet = true;
        node.AnswerWronglyOnce(mistake, after);
    }
}
