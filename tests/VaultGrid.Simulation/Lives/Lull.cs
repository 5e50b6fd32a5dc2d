namespace VaultGrid.Simulation;

/// <summary>The phase in which nobody comes. Mishaps end, but fees and freezes stay, and one node may stay dead or hung.</summary>
internal static class Lull
{
    // A node that has restarted needs its witnesses, so no other leaves before it has had them.
    private const int SecondsToRejoin = 45;

    public static async Task PassAsync(Scene scene, Dice dice)
    {
        var (estate, troubles) = (scene.Estate, scene.Estate.Troubles);
        await scene.CalmAsync();
        if (scene.Business is not { } business)
            return;
        scene.World.Trace.Tell("nobody comes");
        for (var waited = 0; waited < SecondsToRejoin && estate.Enclaves.Except(estate.Lost).Any(node => !node.IsMember); waited++)
            await scene.World.SleepAsync(1);

        var absent = estate.Enclaves.Count(node => !node.IsMember || troubles.Unmended.Contains(node.Node));

        // Ledgers don't cross sites, so the wallet needs the only node of its own.
        var dispensable = estate.Enclaves.Skip(estate.Setup.IsOneSite ? 0 : 1).ToList();
        var newest = estate.Judge.Order.OnlyNodeWithNewestPolicy;
        if (estate.Setup.Has(Feature.ClusterKey) && dispensable.RemoveAll(node => node.Node == newest) > 0)
            scene.World.Allow(Allowance.PolicyAtOneNode);
        var lacksLedger = business.Operator.HasLostLedger || troubles.Unmended.Except(dispensable.Select(node => node.Node)).Any();
        if (troubles.IsDatabaseEmpty || (absent > 1 && troubles.Unmended.Count > 0) || lacksLedger)
        {
            scene.World.Allow(Allowance.OperatorIsNeeded);
            return;
        }

        await business.Overdue.DemandForUnapprovedAsync();
        var judge = business.Progress;
        if (absent > 0 || dice.OneIn(2))
        {
            await judge.DemandAsync(isHolderAway: absent > 0);
            return;
        }

        var (away, hangs) = (dice.Of(dispensable), dice.OneIn(2));
        scene.World.Trace.Tell($"node {away.Node} {(hangs ? "hangs" : "dies")}, and stays so");
        (hangs ? (Action)away.Pause : away.Kill)();
        await troubles[Part.Grid].DuringAsync(() => judge.DemandAsync(isHolderAway: true));
        away.Resume();
        away.Start();
    }
}
