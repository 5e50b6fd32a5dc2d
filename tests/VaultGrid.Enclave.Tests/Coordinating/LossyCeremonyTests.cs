using VaultGrid.Enclave.Contracts.Coordinating;

namespace VaultGrid.Enclave.Tests;

/// <summary>The silos' coordinator and real enclaves, without Orleans or a real clock.</summary>
[ByChance]
[Long]
public sealed class LossyCeremonyTests
{
    private static readonly string[] Holders = ["1/1", "1/2", "1/3", "1/4"];

    public static TheoryData<int> Seeds => new(Enumerable.Range(0, Soak.Rounds(usually: 6)));

    [Theory, MemberData(nameof(Seeds))]
    public async Task Lost_calls_and_restarts_only_delay_a_version_that_signs(int seed)
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 1, nodesPerCluster: 5);
        var ceremony = await PlanAsync(grid, seed);

        // With one holder away, nothing ends without proposals, or without any one of the others.
        if (seed % 2 == 1)
            ceremony.Silent.Add("1/2");
        var random = new Random(seed);
        var mishaps = Enum.GetValues<Mishap>();
        random.Shuffle(mishaps);
        var carrier = new LossyCarrier(grid, ceremony, random, [.. mishaps, .. mishaps]);

        var coordinator = await carrier.RunAsync();

        // The ordinary seeds must end at the first try.
        if (Soak.IsOn && coordinator.Members.All(member => member.Stage == CeremonyStage.Listing))
            coordinator = await BeginAnewAsync(grid, coordinator, random);

        var members = coordinator.Members.Select(member => $"{member.Node} {member.State} {member.Stage} {member.Refusal}");
        Assert.True(coordinator.IsOver(out var hasSucceeded) && hasSucceeded, string.Join('\n', members));

        // Among a soak's seeds, a few end before their mishaps.
        Assert.True(Soak.IsOn || carrier.Met.SetEquals(mishaps), $"it met only {string.Join(", ", carrier.Met)}");
        var version = coordinator.Certified!;
        Assert.DoesNotContain(carrier.Blames, blame => blame.IsProven);
        var holders = await HoldersOfAsync(
            grid,
            new LearnVersionCall(version, coordinator.Evidence, coordinator.Opening.Request, coordinator.Opening.Approvals)
        );
        Assert.True(holders.Count >= 3, $"only {string.Join(", ", holders)} have a share");
        Assert.True(await grid.SignsAsync(KeyKind.Ed25519, version, holders[0], holders[^1]));
    }

    private static async Task<TestCeremony> PlanAsync(SharedGrid grid, int seed)
    {
        var birth = grid.Generate(KeyKind.Ed25519, nodes: Holders);
        if (seed % 3 == 0)
            return birth;
        await birth.RunAsync();
        return seed % 3 == 1
            ? grid.Refresh(birth.Certified, grid.RefreshRequest(birth.Certified))
            : grid.Reshare(birth.Certified, birth.Evidence, ["1/2", "1/3", "1/4", "1/5"], 1);
    }

    // A coordinator can't know what one before it has carried, so the votes for a new key's list may split. Nobody has dealt by then.
    private static async Task<CeremonyCoordinator> BeginAnewAsync(SharedGrid grid, CeremonyCoordinator stalled, Random random)
    {
        var closed = await Task.WhenAll(Holders.Select(node => grid[node].TryAsync(new CloseCeremonyCall(stalled.Plan.Id))));
        Assert.True(stalled.IsKeyFree(closed));
        return await new LossyCarrier(grid, grid.Generate(KeyKind.Ed25519, nodes: Holders), random, []).RunAsync();
    }

    // As in a grid, whoever missed the last votes is brought the certificate.
    private static async Task<List<string>> HoldersOfAsync(SharedGrid grid, LearnVersionCall learn)
    {
        var version = learn.Certified.Version;
        var holders = new List<string>();
        foreach (var node in version.Holders.Select(holder => holder.Node.ToString()))
        {
            await grid[node].AskAsync(learn);
            if ((await grid.ShareAsync(node, version.Key)).State == ShareState.Held)
                holders.Add(node);
        }

        return holders;
    }
}
