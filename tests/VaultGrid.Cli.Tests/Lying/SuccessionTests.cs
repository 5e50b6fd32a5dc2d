using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary><c>grid replace-admin</c> while the grid's keys change. The manual's page on the routine has its usual course.</summary>
public sealed class SuccessionTests
{
    private const string NeedsTheLeaver = "--cluster 1 --quorum 2 --admin \"$C/admin-1.pem\" --admin \"$C/admin-3.pem\"";

    [Fact]
    public async Task Leaver_is_not_revoked_while_a_key_that_was_made_meanwhile_needs_them()
    {
        await using var grid = await LyingGrid.StartAsync(new LocalGridOptions());
        using var user = new GridUser(grid);
        await user.RunAsync("mkdir succession; touch told.txt; ln -s \"$C/ca\" ca; cp \"$C/authorities.pem\" \"$C\"/admin-[123].* .");
        await TakeTurnsAsync("operator admin/4");
        await user.EnactAsync($"vaultgrid key create early {NeedsTheLeaver}");
        await TakeTurnsAsync("officer operator admin/1 admin/2 admin/3 admin/1 operator");
        await user.EnactAsync($"vaultgrid key create late {NeedsTheLeaver}");
        await TakeTurnsAsync("officer admin/4");

        // In a process of its own, which the list of mistakes can switch.
        var stopped = await TakeTurnsAsync("operator", "command vaultgrid");

        Assert.Contains("key late still lists", stopped, StringComparison.Ordinal);
        Assert.Empty((await grid.Real.Client.ListRevokedAdminsAsync(TestContext.Current.CancellationToken)).Value.Items);
        Assert.Contains("admin/4", (await user.RunAsync("vaultgrid key show early --cluster 1")).Output, StringComparison.Ordinal);

        async Task<string> TakeTurnsAsync(string people, string program = "vaultgrid")
        {
            const string Turn = "grid replace-admin 3 4 succession --as $who --yes --told told.txt 2>&1 | tee -a told.txt";
            return (await user.RunAsync($"for who in {people}; do {program} {Turn}; done")).Output;
        }
    }
}
