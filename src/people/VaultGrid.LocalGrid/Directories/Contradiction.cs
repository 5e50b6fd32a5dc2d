namespace VaultGrid.LocalGrid;

/// <summary>What is asked of a grid that was left, against what it is.</summary>
internal static class Contradiction
{
    /// <exception cref="LocalGridException">They differ; the message names both.</exception>
    public static void Check(LocalGridOptions asked, LocalGridOptions left)
    {
        var (now, then) = (Traits(asked), Traits(left));
        var at = now.Zip(then).ToList().FindIndex(pair => pair.First != pair.Second);
        if (at >= 0)
            throw new LocalGridException(
                $"the grid in {left.Directory} was made with {then[at]}, not with {now[at]}: leave that out, or name another directory"
            );
    }

    private static string[] Traits(LocalGridOptions grid) =>
        [
            grid is { Silos: 1, Database: null, Postgres: false } ? "one silo and its files" : "a PostgreSQL",
            $"--clusters {grid.Clusters}",
            $"--nodes {grid.Nodes}",
            $"--adapter {grid.Adapter.ToString().ToLowerInvariant()}",
            grid.Image is null ? "no image" : "--image",
            $"{grid.SmallClusters} clusters of one node",
            $"{grid.Admins} administrators",
            $"a quorum of {grid.Quorum}",
        ];
}
