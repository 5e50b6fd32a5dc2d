namespace VaultGrid.Enclave.Tests;

/// <summary>
/// A step that witnesses have not recorded yet is on disk and has not taken effect: in between no ceremony begins for what it ends, and
/// nothing of one is left behind it.
/// </summary>
public sealed class WitnessedCeremonyTests
{
    [Fact]
    public async Task Whoever_waits_for_the_witnesses_of_a_version_votes_for_no_other()
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 1, nodesPerCluster: 4, witnesses: true);
        var first = await grid.Generate(KeyKind.Ed25519).RunAsync();
        var refresh = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        grid.Enclaves.CarryWords(false);
        await refresh.RunAsync();

        // What a step that waits has said is said again.
        await refresh.RecoverAsync();
        await refresh.CarryAsync();
        Assert.Equal(grid.All, refresh.Done);

        var voters = new HashSet<byte>();
        var other = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        other.Tamper = (message, _) =>
        {
            if (message.Kind == CeremonyMessageKind.Vote)
                voters.Add(message.From);
            return [message];
        };
        await other.RunAsync();
        Assert.Empty(voters);
        var settle = new SettleCeremonyCall(await other.OpeningAsync(), []);
        await grid["1/1"].RefusesAsync(RefusalCode.WitnessPending, settle, "what ends this ceremony");

        grid.Enclaves.CarryWords(true);
        foreach (var id in grid.All)
        {
            await grid[id].AskAsync(new LearnVersionCall(refresh.Certified, null, default, []));
            var share = await grid.ShareAsync(id, first.Key);
            Assert.Equal((ShareState.Held, refresh.Certified.Version.Hash()), (share.State, share.Certified.Version.Hash()));
        }
    }

    [Fact]
    public async Task A_deletion_that_waits_for_witnesses_leaves_nothing_of_a_ceremony_that_began_meanwhile()
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 1, nodesPerCluster: 4, witnesses: true);
        var policy = grid.Policy(KeyKind.Ed25519);
        var first = await grid.Generate(KeyKind.Ed25519, policy: policy).RunAsync();
        var delete = grid.DeleteRequest(first.Key, policy);
        grid.Enclaves.CarryWords(false);
        foreach (var id in grid.All)
            Assert.Equal(RefusalCode.WitnessPending, (await grid[id].TryAsync(delete)).Refusal?.Code);
        var refresh = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        refresh.Tamper = (message, _) => message.Kind == CeremonyMessageKind.Vote ? [] : [message];
        await refresh.RunAsync();

        grid.Enclaves.CarryWords(true);
        foreach (var id in grid.All)
            await grid[id].AskAsync(delete);
        NothingLeft(grid, grid.All);
    }

    [Fact]
    public async Task A_node_whose_retirement_waited_for_witnesses_keeps_no_sealed_share()
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 1, nodesPerCluster: 4, witnesses: true);
        var first = await grid.Generate(KeyKind.Ed25519).RunAsync();
        var refresh = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        refresh.Tamper = (message, _) => message.Kind == CeremonyMessageKind.Vote ? [] : [message];
        await refresh.RunAsync();
        await grid["1/4"].AskAsync(grid.Grid.Approved(grid.Grid.Retire(4, grid.Holder("1/4").Device)));
        Assert.Equal(EnclavePhase.Retired, (await grid["1/4"].StatusAsync()).Phase);
        NothingLeft(grid, ["1/4"]);
    }

    // A while later, on disk.
    private static void NothingLeft(SharedGrid grid, IEnumerable<string> nodes)
    {
        grid.Enclaves.Time.Advance(TimeSpan.FromMinutes(1));
        foreach (var id in nodes)
        {
            grid.Enclaves.Store(id).Stop();
            Assert.Equal(0, grid.Enclaves.Store(id).CountJournals());
        }
    }
}
