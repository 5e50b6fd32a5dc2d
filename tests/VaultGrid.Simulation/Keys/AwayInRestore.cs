namespace VaultGrid.Simulation;

/// <summary>A holder is away while the key is restored without it and gets a new policy. It must find out by itself.</summary>
internal static class AwayInRestore
{
    public static async Task PlayAsync(Scene scene, Dice dice)
    {
        var (estate, key) = (scene.Estate, (SharedKey)scene.Key);
        var last = (await ToldKey.AskAsync(estate.Home, key.Key)).Nodes.MaxBy(node => (node.Cluster.Number, node.Index));
        var away = estate.Enclaves.Single(enclave => enclave.Node == last);
        estate.World.Trace.Tell($"node {last} is away");
        away.Kill();
        try
        {
            // So the site that was away knows none of the voters, and isn't asked for its approval either.
            foreach (var site in estate.Sites.Except([estate.SiteOf(last)]))
            {
                scene.Mishaps.Lose(site.Enclaves[0]);
                await new NodeReplacing(estate, site).RunAsync();
            }

            await key.RestoreWithoutAsync(last);

            // The backup after the change fails while a site is away.
            _ = await key.ChangePolicyAsync(estate.Home).WhyNot();
        }
        finally
        {
            if (!estate.Lost.Contains(away))
                away.Start();
        }

        // A site signs only while it is a holder, so it is taken back.
        await estate.World.SleepAsync(60);
        if (estate.Sites.Count > 1)
            await key.ReshareAsync(estate.Home, dice);
    }
}
