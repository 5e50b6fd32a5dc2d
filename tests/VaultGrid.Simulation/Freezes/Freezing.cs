using VaultGrid.Model.Certificates;

namespace VaultGrid.Simulation;

/// <summary>One freeze in a directed life: what its administrator does, and what must be true meanwhile.</summary>
internal sealed class Freezing(Scene scene)
{
    private const int Tries = 40;

    private Estate Estate => scene.Estate;

    public KeyFreeze Freeze { get; } = scene.Estate.Admins.Papers.Admins[2].Freeze(scene.Key.Key);

    /// <summary>As <c>key freeze</c>, under the administrator's own certificate.</summary>
    public async Task<FreezeReceipts> FreezeAsync()
    {
        var (site, clock) = (Estate.Home, scene.World.Clock);
        var grid = site.GridFor(Estate.Admins.Papers.Admins[2].Identity, clock);
        var told = (await grid.FreezeKeyAsync(site.Cluster, Freeze.Key, FreezeSubmission.Of(Freeze), default).OrSetback()).Items.Single();
        var authorities = new KnownAuthorities(TrustedAuthorities.Of(Estate.Admins.Authorities, clock.GetUtcNow()).Value);
        var pins = new GridPins(PinSet.Of(Estate.Admins.Papers.AdminPolicy.Hash()));
        var receipts =
            Estate.Sites.Count == 1
                ? await new GridVerifier(grid, pins, authorities, clock).ConfirmFreezeAsync(Freeze, [site.Cluster], holders: [], default)
                : await FreezeReceipts.AskAsync(grid, Freeze, told.Holders.Concat(told.Lacking), authorities, clock.GetUtcNow(), default);
        Estate.Admins.PinnedFreezes = pins.Current.KnownFreezes();
        scene.World.Trace.Tell($"receipts of {string.Join(", ", receipts.Confirmed)}: {receipts.Summary}");
        return receipts;
    }

    public Task FreezeEverywhereAsync() => InsistAsync("all receipts", async () =>
        {
            if (await FreezeAsync() is { Unconfirmed: [var lacking, ..] })
                throw new SetbackException(lacking.ToString());
        });

    public Task LiftAsync() => InsistAsync("the lift", () => scene.Key.LiftAsync(Estate.Home, Freeze));

    /// <summary>Asks for signatures until the freeze is named as the reason: a key that is merely broken proves nothing.</summary>
    public Task DemandFrozenAsync(string when) => InsistAsync($"a refusal {when}", async () =>
        {
            var why = await scene.Key.SignAsync(Estate.Sites[^1]).WhyNot();
            Demand(why is not null, $"the key has signed {when}");
            if (why?.Contains("frozen", StringComparison.Ordinal) is false)
                throw new SetbackException(why);
        });

    public void Demand(bool holds, string otherwise)
    {
        if (!holds)
            scene.World.Break(Promise.FreezeHolds, otherwise);
    }

    public async Task InsistAsync(string what, Func<Task> work)
    {
        for (var tries = 1; await work().WhyNot() is { } why; tries++)
        {
            Demand(tries < Tries, $"{what} didn't come about: {why}");
            await scene.World.SleepAsync(5);
        }

        scene.World.Trace.Tell($"done: {what}");
    }
}
