using System.Globalization;
using VaultGrid.Cli.Tests.Pages;

namespace VaultGrid.Cli.Tests.Scripts;

/// <summary>Puts the wall clock of processes ahead, with <c>clock.c</c>.</summary>
internal static class MovedClock
{
    /// <summary>The environment of such processes. Whoever rewrites the file <c>$MOVED_CLOCK</c> moves their clock on.</summary>
    public static async Task<Dictionary<string, string>> EnvironmentAsync(string folder, int days = 0)
    {
        var (library, file) = (Path.Combine(folder, "clock.so"), Path.Combine(folder, "days"));
        var compiled = await Command.RunAsync("gcc", ["-shared", "-fPIC", "-o", library, Shell.Source("clock.c")]);
        Assert.True(compiled.ExitCode == 0, compiled.Error);
        await File.WriteAllTextAsync(file, days.ToString("0000", CultureInfo.InvariantCulture));
        return new() { ["LD_PRELOAD"] = library, ["MOVED_CLOCK"] = file };
    }
}
