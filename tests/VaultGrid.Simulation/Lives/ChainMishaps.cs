using VaultGrid.Testing.Chains;

namespace VaultGrid.Simulation;

/// <summary>What befalls blockchain nodes.</summary>
internal static class ChainMishaps
{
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
