namespace VaultGrid.Simulation;

/// <summary>Honest holders pay a total to the last unit: through restarts, a resharing and a new machine.</summary>
internal static class WholeTotal
{
    public static Task PlayAsync(Scene scene, Dice dice) => LimitedKey.PlayAsync(scene, key => SpendAsync(scene, key, dice));

    private static async Task SpendAsync(Scene scene, LimitedKey key, Dice dice)
    {
        await PayAtOnceAsync(dice.Between(1, 3), dice.Between(4, 40));
        foreach (var enclave in scene.Estate.Enclaves)
        {
            enclave.Stop();
            enclave.Start();
        }

        await scene.World.SleepAsync(20);
        if (scene.Key is SharedKey shared && scene.Estate.Sites.Count == 1)
        {
            await shared.ReshareAsync(scene.Estate.Home, dice);
            await PayAtOnceAsync(dice.Between(70, 90));
            var holder = (await ToldKey.AskAsync(scene.Estate.Home, shared.Key)).Nodes[0];
            scene.Mishaps.Lose(scene.Estate.Enclaves.Single(enclave => enclave.Node == holder));
            for (var round = 0; round < 10 && await scene.AttendAsync().WhyNot() is not null; round++)
                await scene.World.SleepAsync(10);
        }

        await PayAtOnceAsync(dice.Between(501, 600), dice.Between(1, 3), dice.Between(50, 100));
        await PayAtOnceAsync([.. Enumerable.Range(0, 5).Select(_ => dice.Between(1, (LimitedKey.Total - key.Paid) / 2))]);
        await PayAtOnceAsync(LimitedKey.Total - key.Paid + 1);
        await PayAtOnceAsync(LimitedKey.Total - key.Paid);

        async Task PayAtOnceAsync(params int[] amounts)
        {
            var site = dice.Of(scene.Estate.Sites);
            var refusals = await Task.WhenAll(amounts.Select(amount => key.PayAsync(amount, site)));
            var left = LimitedKey.Total - key.Paid;
            foreach (var (amount, refusal) in amounts.Zip(refusals))
            {
                if (refusal is not null && (amount <= left || !refusal.Detail.Contains("waiting helps", StringComparison.Ordinal)))
                    throw new SetbackException($"{amount} units are refused with {left} left: {refusal}");
            }

            var shown = await key.ShownAsync();
            if ((shown.Spent, shown.Available, shown.NearlyUsed) != ($"{key.Paid}", $"{left}", left <= LimitedKey.Total / 5))
                throw new SetbackException($"{key.Paid} units are paid, and the grid shows {shown}");
        }
    }
}
