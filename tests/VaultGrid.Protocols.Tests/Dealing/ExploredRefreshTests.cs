namespace VaultGrid.Protocols.Tests.Dealing;

/// <summary>
/// No order of events, loss or restart leaves a refresh where it can't reach its end: that would hold its members to it for ever.
/// </summary>
[Long]
public sealed class ExploredRefreshTests
{
    // Late shares (dealer and receiver), restarts, whether somebody may fall silent. The first takes seconds, all of them minutes: with
    // VAULTGRID_LONG.
    private static readonly (string, int, bool)[] All =
    [
        ("43", 0, false),
        ("43", 0, true),
        ("43 42", 0, false),
        ("43 34", 0, false),
        ("43", 1, false),
    ];

    public static TheoryData<string, int, bool> Cases =>
        new(All.Take(Environment.GetEnvironmentVariable("VAULTGRID_LONG") is { Length: > 0 } ? All.Length : 1));

    [Theory, MemberData(nameof(Cases))]
    public void From_every_state_a_refresh_can_reach_its_end(string late, int restarts, bool mayDie)
    {
        using var graph = new RefreshGraph();
        Assert.True(
            graph.Explore(late.Split(' ').Select(share => (share[0] - '0', share[1] - '0')), restarts, mayDie, limit: 10_000_000),
            $"more than {graph.Count} states"
        );
        var dead = graph.DeadEnd();
        Assert.True(dead is null, dead);
    }
}
