namespace VaultGrid.Enclave.Tests;

/// <summary>
/// The witness rule in whatever order everything happens: a disk that is put back alone never serves, and everybody else always comes back.
/// </summary>
[Long]
public sealed class ExploredWitnessTests
{
    private static readonly int Walks = Soak.Rounds(usually: 6);

    public static TheoryData<int, int> Clusters => new(new[] { (3, 1), (4, 1), (4, 2) }.Take(Soak.IsOn ? 3 : 1));

    [Theory, MemberData(nameof(Clusters))]
    public async Task Of_all_that_can_happen_in_a_few_steps_nothing_lets_an_older_store_serve_or_keeps_a_newest_from_it(
        int nodes,
        int writers
    )
    {
        using var enclaves = new WitnessReplay(nodes);
        var graph = new WitnessGraph(
            await enclaves.BeginAsync(writers),
            steps: !Soak.IsOn ? 3
                : nodes == 3 ? 5
                : 4
        );
        var wrong = graph.Explore();
        Assert.True(wrong is null, wrong);
        var ways = graph.Ways(isFine: Soak.IsOn && nodes == 3).ToList();
        foreach (var way in ways)
            await enclaves.FollowAsync(way);
        TestContext.Current.SendDiagnosticMessage(
            $"{nodes} nodes, w = {writers}: {graph.Count} states, {ways.Count} ways of {ways.Sum(way => way.Count)} events"
        );
    }

    [Fact, ByChance]
    public async Task A_disk_that_is_put_back_never_serves_and_time_is_what_a_CA_has_signed()
    {
        var random = Seeded.New(out var seed);
        for (var i = 0; i < Walks; i++)
        {
            using var walk = new WitnessWalk(random, seed);
            await walk.BeginAsync();
            await walk.RunAsync(acts: 60);
        }
    }
}
