using Microsoft.Extensions.DependencyInjection;

namespace VaultGrid.Simulation;

/// <summary>The directed lives of a freeze. Each lifts it at last, so the usual ending demands a key that signs.</summary>
internal static class FreezePlays
{
    /// <summary>After all receipts the silo hides the freeze, and one holder of a shared key ignores it.</summary>
    public static async Task AmongLiarsAsync(Scene scene, Dice dice)
    {
        var (estate, freezing) = (scene.Estate, new Freezing(scene));
        var honest = estate.Enclaves[1];
        var earlierDisk = honest.CopyDisk();
        await freezing.FreezeEverywhereAsync();
        foreach (var site in estate.Sites)
        {
            site.Configure += services => services.AddSingleton<IOutgoingGrainCallFilter, FreezeHider>();
            await site.RestartAsync();
        }

        await TryAsync("under a lying silo");
        foreach (var enclave in estate.Enclaves)
        {
            enclave.Kill();
            enclave.Start();
        }

        await TryAsync("after restarts");
        if (estate.Sites.Count == 1)
        {
            honest.PutBack(earlierDisk);
            honest.Start();
            await TryAsync("after a rollback");
            await freezing.InsistAsync("restore-node", () => RestoreNodeAsync(estate, honest.Node));
            await TryAsync("after restore-node");
        }

        scene.Mishaps.Lose(honest);
        await TryAfterRepairsAsync("with a new machine");
        if (estate.Sites.Count == 1)
        {
            if (scene.Key is SharedKey shared)
                await freezing.InsistAsync("a resharing", () =>
                    shared.ReshareAsync(estate.Home, [estate.Enclaves[0].Node, .. estate.Enclaves.TakeLast(2).Select(one => one.Node)])
                );
            await TryAsync("with new holders");
            scene.Mishaps.LoseNodes(dice, estate.Enclaves.Count);
            await scene.Mishaps.LoseDatabaseAsync(dice);
            await TryAfterRepairsAsync("after a restore, of which only the pins knew");
        }

        await freezing.LiftAsync();

        async Task TryAfterRepairsAsync(string when)
        {
            await freezing.InsistAsync("the repairs", scene.AttendAsync);
            await TryAsync(when);
        }

        // The pause lets the silo find every node that would sign.
        async Task TryAsync(string when)
        {
            await scene.World.SleepAsync(12);
            if (scene.Key is SharedKey)
                estate.Enclaves[0].ForgetFreezes();
            await freezing.DemandFrozenAsync(when);
        }
    }

    /// <summary>An honest silo: a holder misses the freeze, and later is the only one who knows of it.</summary>
    public static async Task WithHolderAwayAsync(Scene scene, Dice dice)
    {
        var (estate, freezing) = (scene.Estate, new Freezing(scene));
        var away = estate.Enclaves[2];
        away.Kill();
        await freezing.InsistAsync("the freeze", async () =>
        {
            var receipts = await freezing.FreezeAsync();
            freezing.Demand(receipts.Unconfirmed.Single().Node == away.Node, "the receipts name another holder than the one that is away");
            freezing.Demand(
                !receipts.StopsSigning && receipts.OthersAreTooFew == scene.Key is SharedKey,
                $"with one holder away, it says: {receipts.Summary}"
            );
        });
        away.Start();
        await estate.Home.RestartAsync();
        await freezing.DemandFrozenAsync("when the holder is back");
        await scene.World.SleepAsync(45);

        estate.Admins.PinnedFreezes = FreezeSet.None;
        estate.Enclaves.Take(2).ToList().ForEach(scene.Mishaps.Lose);
        await scene.Mishaps.LoseDatabaseAsync(dice);
        await freezing.InsistAsync("the repairs", scene.AttendAsync);
        await freezing.DemandFrozenAsync("after a loss that one holder survived");
        await freezing.LiftAsync();
    }

    /// <summary>Payments of every kind wait unsigned while deposits go on, and are paid after the lift.</summary>
    public static async Task WithPaymentsAsync(Scene scene, Dice dice)
    {
        var (business, freezing) = (scene.Business!, new Freezing(scene));
        var withdrawals = business.Withdrawals;
        await freezing.InsistAsync("the first day's payment", () => Done(business.DemandPaymentsEnded));
        await freezing.FreezeEverywhereAsync();
        var (earlier, paid) = (withdrawals.All.Count, business.Judge.Paid);

        var paying = Task.WhenAll(withdrawals.PayOutOfTurnAsync(dice), withdrawals.PayBatchAsync(dice));
        await business.Deposits.DepositAsync(dice);
        await freezing.InsistAsync("the deposit", () => Done(business.DemandDepositsCredited));
        _ = await business.Deposits.SweepAsync().WhyNot();
        await scene.World.SleepAsync(40);
        var waiting = withdrawals.All.Skip(earlier).ToList();
        foreach (var one in waiting)
            freezing.Demand(
                one.Awaits?.StartsWith("unsigned the key is frozen", StringComparison.Ordinal) is true,
                $"{one.Id} is {one.End ?? one.Awaits}"
            );
        freezing.Demand(business.Judge.Paid == paid, "a frozen key has paid");

        await freezing.LiftAsync();
        await freezing.InsistAsync("the payments", () => Done(business.DemandPaymentsEnded));
        await paying;
        freezing.Demand(waiting.TrueForAll(one => one is { End: PaymentStates.Final, TimesFreed: 0 }), "a waiting payment was dropped");
        var told = await scene.Estate.Home.Grid.Events.ListAsync(new() { Types = [EventTypes.KeyFrozen, EventTypes.KeyUnfrozen] }, default);
        freezing.Demand(told.Value.Items is [{ Type: EventTypes.KeyFrozen }, { Type: EventTypes.KeyUnfrozen }], "the feed lacks an event");

        // A setback must come out of the task, and not out of the call.
        static async Task Done(Action demand)
        {
            await Task.Yield();
            demand();
        }
    }

    private static async Task RestoreNodeAsync(Estate estate, NodeId node)
    {
        var held = await estate.Home.Grid.GetNodeAsync(node, default).OrSetback();
        var request = estate.Admins.Papers.Restore(node.Index, held.VersionedPart!.Value) with { Freezes = estate.Admins.PinnedFreezes };
        await estate.Admins.EnactAsync(estate.Home, request);
    }
}
