namespace VaultGrid.Grains.Grid;

/// <summary>Remembers which silo said it has which enclaves, as long as it is heard of.</summary>
internal sealed partial class GridGrain(
    [Kept("grid")] Kept<GridState> kept,
    [Kept("grid-heard")] Kept<HeardState> heard,
    TimeProvider time,
    ILogger<GridGrain> logger
) : Grain, IGridGrain
{
    public Task<GridNodes> GetNodesAsync(CancellationToken cancellationToken) =>
        Task.FromResult(
            new GridNodes([
                .. kept
                    .State.Silos.Values.SelectMany(nodes => nodes)
                    .Distinct()
                    .OrderBy(node => node.Cluster.Number)
                    .ThenBy(node => node.Index),
            ])
        );

    public async Task AttachAsync(AttachSilo command, CancellationToken cancellationToken)
    {
        if (!kept.State.Silos.TryGetValue(command.Silo, out var before) || !before.SequenceEqual(command.Nodes))
        {
            await kept.WriteAsync(state => state with { Silos = state.Silos.SetItem(command.Silo, command.Nodes) }, cancellationToken);
            LogAttached(logger, command.Silo, command.Nodes.Length);
        }

        await HearAsync(command.Silo, cancellationToken);
        foreach (var cluster in command.Nodes.Select(node => node.Cluster).Distinct())
            await GrainFactory.GetGrain<ISynchronisationGrain>(cluster.ToString()).WatchAsync(cancellationToken);
    }

    // A silo that was renamed or taken away never says so, and its nodes would be asked how they are for ever.
    private async Task HearAsync(string silo, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (heard.State.IsFresh(silo, now))
            return;
        await heard.WriteAsync(state => state.With(silo, kept.State.Silos.Keys, now), cancellationToken);
        var gone = heard.State.Gone(now);
        if (gone.IsEmpty)
            return;
        await kept.WriteAsync(state => state with { Silos = state.Silos.RemoveRange(gone) }, cancellationToken);
        foreach (var name in gone)
            LogGone(logger, name, HeardState.GoneAfter.Days);
    }
}
