namespace VaultGrid.Enclave.Tests;

/// <summary>A node without the key keeps what it has sealed or promised in a resharing, whatever else it is brought.</summary>
[Long]
public sealed class NewHolderTests
{
    private static readonly string[] Old = ["1/1", "1/2", "2/1", "2/2"],
        Fresh = ["1/3", "1/4", "2/3", "2/4"];

    [Theory, InlineData(false), InlineData(true)]
    public async Task An_older_version_erases_no_sealed_share(bool isRestarted)
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 4);
        var first = await grid.Generate(KeyKind.Ed25519, nodes: Old).RunAsync();
        var refresh = await grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified)).RunAsync();
        var reshare = await SealAsync(grid.Reshare(refresh.Certified, first.Evidence, Fresh, 1));
        foreach (var id in Fresh)
        {
            if (isRestarted)
                grid.Enclaves.Restart(id);
            await grid[id].RefusesAsync(RefusalCode.StateConflict, new LearnVersionCall(first.Certified, first.Evidence, default, []));
            await grid[id].AskAsync(new LearnVersionCall(refresh.Certified, first.Evidence, default, []));
        }

        await FinishAsync(grid, reshare);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task An_older_version_ends_no_settlement(bool isRestarted)
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 4);
        var first = await grid.Generate(KeyKind.Ed25519, nodes: Old).RunAsync();
        var refresh = await grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified)).RunAsync();
        var opening = await grid.Reshare(refresh.Certified, first.Evidence, Fresh, 1).OpeningAsync();
        await grid["1/3"].AskAsync(new SettleCeremonyCall(opening, []));
        if (isRestarted)
            grid.Enclaves.Restart("1/3");

        _ = await grid["1/3"].TryAsync(new LearnVersionCall(first.Certified, first.Evidence, default, []));
        await grid["1/3"].AskAsync(new LearnVersionCall(refresh.Certified, first.Evidence, default, []));
        await grid["1/3"].RefusesAsync(RefusalCode.StateConflict, opening, "settling");
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task No_other_key_takes_the_name_of_a_sealed_share(bool isRestarted)
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 5);
        var first = await grid.Generate(KeyKind.Ed25519, nodes: Old).RunAsync();
        var namesake = await grid.Generate(KeyKind.Ed25519, nodes: ["1/5", "2/3", "2/4", "2/5"]).RunAsync();
        var reshare = await SealAsync(grid.Reshare(first.Certified, first.Evidence, ["1/1", "1/2", "1/3", "1/4"], 1));
        if (isRestarted)
            grid.Enclaves.Restart("1/3");

        await grid["1/3"].RefusesAsync(RefusalCode.KeyExists, new LearnVersionCall(namesake.Certified, namesake.Evidence, default, []));
        await FinishAsync(grid, reshare);
    }

    private static Task<TestCeremony> SealAsync(TestCeremony reshare)
    {
        reshare.Tamper = (message, _) => message.Kind == CeremonyMessageKind.Vote ? [] : [message];
        return reshare.RunAsync();
    }

    private static async Task FinishAsync(SharedGrid grid, TestCeremony reshare)
    {
        reshare.Tamper = null;
        await reshare.RecoverAsync();
        await reshare.CarryAsync();
        foreach (var holder in reshare.Certified.Version.Holders)
            Assert.Equal(ShareState.Held, (await grid.ShareAsync(holder.Node.ToString(), reshare.Key)).State);
    }
}
