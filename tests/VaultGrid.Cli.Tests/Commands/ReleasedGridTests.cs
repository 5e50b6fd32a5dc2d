using System.Diagnostics;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Commands;

public sealed class ReleasedGridTests
{
    /// <summary>
    /// The stored grid is in the file that VAULTGRID_RELEASED_GRID names, or beside the checkout. VAULTGRID_RELEASED_CLI may name the
    /// released command line, which then has to sign there too.
    /// </summary>
    [Fact, Slow]
    public async Task Stored_grid_is_pinned_and_rotated_twice_and_loses_nothing()
    {
        var stored = Environment.GetEnvironmentVariable("VAULTGRID_RELEASED_GRID")
            ?? Repository.PathOf("..", "shared", "released", "8b38fcb6", "grid.tgz");
        Assert.SkipUnless(File.Exists(stored), $"There is no stored grid of version 0.2.0 in {stored}.");

        using var warm = WarmProgram.Start([]);
        var released = Environment.GetEnvironmentVariable("VAULTGRID_RELEASED_CLI") ?? "";
        var path = Repository.PathOf("tests", "released", "rotate-twice.sh");
        var start = new ProcessStartInfo("bash", ["-c", $"{WarmProgram.Function}\n. \"$0\"", path, stored, released])
        {
            RedirectStandardError = true,
        };
        CommandRun.ForgetSettings(start);
        start.Environment["WARM"] = warm.Pipes;
        start.Environment["PATH"] = $"{Path.GetDirectoryName(LocalProgram.Find("vaultgrid"))}:{start.Environment["PATH"]}";
        using var script = Process.Start(start)!;
        var errors = await script.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        await script.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.True(script.ExitCode == 0, errors);
    }
}
