namespace VaultGrid.Enclave.Tests;

/// <summary>A rejection keeps a ceremony from beginning, and never from ending.</summary>
public sealed class RejectedCeremonyTests
{
    [Fact]
    public async Task Rejected_ceremony_does_not_begin_even_after_a_restart()
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.Ed25519).RunAsync();
        var refresh = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        var birth = grid.Generate(KeyKind.Ed25519, policy: grid.Policy(KeyKind.Ed25519, "other"));
        var said = 0;
        refresh.Tamper = (message, _) =>
        {
            said++;
            return [message];
        };

        foreach (var node in grid.All)
        {
            await grid[node].AskAsync(grid.Grid.Rejected((await refresh.OpeningAsync()).Request, 1, 2));
            await grid[node].AskAsync(grid.Grid.Rejected((await birth.OpeningAsync()).Request, 1, 2));
        }

        await grid["1/1"].RefusesAsync(RefusalCode.RequestRejected, await birth.OpeningAsync());
        await refresh.RunAsync();
        Assert.Equal(0, said);
        grid.Enclaves.Restart("1/1");
        Assert.Equal(2, (await grid["1/1"].AskAsync(new RejectedCall())).Count);
    }

    [Fact]
    public async Task Ceremony_with_votes_ends_although_a_holder_that_was_away_took_its_rejection()
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.Ed25519).RunAsync();
        var approved = grid.RefreshRequest(first.Certified);
        var (refresh, rejected) = (grid.Refresh(first.Certified, approved), grid.Grid.Rejected(approved.Request, 1, 2));
        refresh.Silent.Add("2/2");
        refresh.Tamper = (message, _) => TestCeremony.IsVote(message) ? [] : [message];
        await refresh.RunAsync();
        Assert.Empty(refresh.Done);

        await grid["1/1"].RefusesAsync(RefusalCode.StateConflict, rejected, "voted");
        await grid["2/2"].AskAsync(rejected);
        await grid["2/2"].AskAsync(await refresh.OpeningAsync());
        refresh.Silent.Clear();
        refresh.Tamper = null;
        await refresh.RecoverAsync();
        await refresh.CarryAsync();

        Assert.Superset(new HashSet<string> { "1/1", "1/2", "2/1" }, refresh.Done.ToHashSet());
    }
}
