using System.ComponentModel;
using System.Diagnostics;
using System.Reflection;
using System.Runtime.Versioning;
using System.Text.Json.Nodes;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceInstallCommand() : InstallingCommand("install", "Install or upgrade this program; it needs no root")
{
    // Only an assembly inside a single file has no location.
    private static string Itself =>
        Assembly.GetEntryAssembly()?.Location is "" && Environment.ProcessPath is { } file
            ? file
            : throw CommandEndedException.Usage(
                "only the single file vaultgrid-device installs itself",
                "'make device' builds it; 'make install' installs the whole command line"
            );

    [SupportedOSPlatform("linux")]
    public static Report Install(Installation installation, string program, string? searchPath)
    {
        var wasThere = installation.Current is not null;
        var state =
            !installation.Install(program, Starts) ? "unchanged"
            : wasThere ? "replaced"
            : "installed";
        var path = (searchPath ?? "").Split(':').Select(Path.TrimEndingDirectorySeparator).Where(Path.IsPathRooted).ToList();
        var isOnPath = path.Contains(installation.Bin);

        // The whole command line has these commands too, and must not be hidden.
        if (!path.Any(directory => File.Exists(Path.Combine(directory, Installation.ShortName))))
            installation.AddShortLink();

        var json = new JsonObject
        {
            ["state"] = state,
            ["program"] = installation.Link,
            ["alias"] = installation.HasShortLink ? installation.ShortLink : null,
            ["isOnPath"] = isOnPath,
        };
        var report = new Report(json).Field(state, installation.Link);
        if (installation.HasShortLink)
            report.Field("also as", installation.ShortLink);
        if (!isOnPath)
            return report
                .Line($"{installation.Bin} is not in your PATH; add this line to ~/.profile, and log in again:")
                .Line($"  export PATH='{installation.Bin.Replace("'", @"'\''", StringComparison.Ordinal)}':\"$PATH\"");
        var first = path.Select(directory => Path.Combine(directory, Installation.Name)).First(File.Exists);
        return first == installation.Link ? report : report.Line($"{first} comes first in your PATH, and hides it");
    }

    [SupportedOSPlatform("linux")]
    protected override Report Work(Invocation run, Installation installation) =>
        Install(installation, Itself, Environment.GetEnvironmentVariable("PATH"));

    private static bool Starts(string program)
    {
        try
        {
            using var trial = Process.Start(new ProcessStartInfo(program, ["--version"]) { RedirectStandardOutput = true })!;
            _ = trial.StandardOutput.ReadToEnd();
            trial.WaitForExit();
            return trial.ExitCode == 0;
        }
        catch (Win32Exception)
        {
            return false;
        }
    }
}
