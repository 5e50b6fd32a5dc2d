using System.Text.Json;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Commands;

/// <summary>What people and scripts are told, through relay and silo, while a node lacks a policy.</summary>
public sealed class BehindNodeTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Change_names_the_node_that_lacks_it_and_sync_fails_until_that_node_is_back()
    {
        var options = new LocalGridOptions { Inside = new SiloInside(), Nodes = 3 };
        await using var grid = await LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, Cancel);
        await grid.CreateKeysAsync(KeyId.Parse("payouts"), Cancel);
        var files = Directory.CreateTempSubdirectory("vg-behind-").FullName;
        async Task<CommandRun> RunAsync(int exitCode, string command)
        {
            var run = await CommandRun.OfAsync(files, command, GridEnvironment.Of(grid));
            Assert.True(run.ExitCode == exitCode, $"$ {command}\nexit code {run.ExitCode}\n{run.Output}\n{run.Error}");
            return run;
        }

        await RunAsync(
            0,
            "vaultgrid key policy payouts --cluster 1 --quorum 1 --admin \"$C/admin-1.pem\" --purpose fewer --out change.json"
        );
        foreach (var n in (int[])[1, 2])
        {
            var admin = $"--admin-cert \"$C/admin-{n}.pem\" --admin-key \"$C/admin-{n}.key\" --admin-passphrase-file \"$C/passphrase\"";
            await RunAsync(0, $"vaultgrid approve change.json {admin} --out {n}.approval --yes");
        }

        await grid.Nodes[2].Process.KillAsync();
        const string Pinned = "vaultgrid request execute change.json --approval 1.approval --approval 2.approval";
        const string Execute = $"unset VAULTGRID_PINS; {Pinned}";
        Assert.Contains("done, but not yet on node 1/3", (await RunAsync(0, Execute)).Output, StringComparison.Ordinal);
        using var status = JsonDocument.Parse((await RunAsync(0, $"{Execute} --json")).Output);
        Assert.Equal("1/3", Assert.Single(status.RootElement.GetProperty("behind").EnumerateArray()).GetString());
        Assert.Contains("not confirmed by 1/3", (await RunAsync(4, Pinned)).Error, StringComparison.Ordinal);
        var failed = await RunAsync(1, "vaultgrid cluster sync 1");
        Assert.Contains("node 1/3 lacks policy 2 of 'payouts' (enclave.detached", failed.Error, StringComparison.Ordinal);

        await grid.RestartAsync(grid.Nodes[2].Id, Cancel);
        await RunAsync(0, "vaultgrid cluster sync 1");
        Assert.DoesNotContain("not yet", (await RunAsync(0, Pinned)).Output, StringComparison.Ordinal);
        Directory.Delete(files, recursive: true);
    }
}
