using VaultGrid.Testing.Chains;

namespace VaultGrid.Simulation;

/// <summary>A speed-up reaches one blockchain node only, and the first version is mined. Payment and reconciliation must end.</summary>
internal static class FirstVersionMined
{
    // More than the wallet sends before the next block.
    private const int LostSendings = 20;

    public static async Task PlayAsync(Business business, MemoryBitcoin chain, Dice dice)
    {
        if (await TryAsync(business, chain, dice).WhyNot() is { } why)
            business.Desk.World.Break(Promise.PaymentsEnd, why);
    }

    private static async Task TryAsync(Business business, MemoryBitcoin chain, Dice dice)
    {
        if (chain.Nodes.Count != 2)
            throw new SetbackException("this step needs a seed with two blockchain nodes");
        var (world, wallet) = (business.Desk.World, business.Desk.Estate.Home.Grid.Wallet);
        await wallet.GetAddressAsync(Desk.Hot, "starts-the-watcher", null, default).OrSetback();
        await UntilAsync("earlier payments end", () => business.Withdrawals.All.All(one => one.End is not null));

        var payout = business.Withdrawals.AddPlain(Desk.Hot);
        _ = world.WatchAsync(() => business.Withdrawals.FollowAsync(payout));
        await UntilAsync("the payout is sent", () => chain.Waiting.Count > 0);
        chain.IsCongested = true;
        var first = chain.Waiting[0];
        await world.SleepAsync(2);

        chain.SetApart(chain.Nodes[0], true);
        foreach (var node in chain.Nodes.Skip(1).SelectMany(node => Enumerable.Repeat(node, LostSendings)))
            node.AnswerWronglyOnce(WrongAnswer.LostAfterAccepting);
        await business.Withdrawals.ReplaceAsync(dice, cancels: false);
        await world.SleepAsync(5);
        chain.IsCongested = false;
        await UntilAsync("the payout ends", () => payout.End is not null);
        chain.SetApart(chain.Nodes[0], false);

        var paid = await wallet.GetPaymentAsync(Desk.Hot, payout.Id, default).OrSetback();
        if (paid.Hash != first || paid.Transactions is not [_, { Hash: not null }])
            world.Break(Promise.EndIsTrue, $"{payout.Id} didn't end by the first of two versions");

        await wallet.ReconcileAsync(Desk.Hot, default).OrSetback();
        await world.SleepAsync(60);
        var books = (await wallet.ListReconciliationsAsync(Desk.Hot, new(), default).OrSetback()).Items[0];
        if (books.State != ReconciliationStates.Balanced)
            world.Break(Promise.BalanceIsTrue, $"the reconciliation is {books.State}: {books.Detail}");

        async Task UntilAsync(string what, Func<bool> isDone)
        {
            var end = world.Clock.Elapsed + TimeSpan.FromMinutes(2);
            while (!isDone() && world.Clock.Elapsed < end)
                await world.SleepAsync(0.1);
            if (!isDone())
                throw new SetbackException($"waited in vain until {what}");
        }
    }
}
