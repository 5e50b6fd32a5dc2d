using System.Diagnostics;

namespace VaultGrid.Architecture.Tests;

internal static class TrackedFiles
{
    /// <summary>The files that git knows, relative to the repository's root; at least one.</summary>
    public static string[] Matching(params string[] patterns)
    {
        using var git = Process.Start(
            new ProcessStartInfo("git", ["ls-files", .. patterns]) { WorkingDirectory = Repository.Root, RedirectStandardOutput = true }
        )!;
        var files = git.StandardOutput.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries);
        git.WaitForExit();
        Assert.NotEmpty(files);
        return files;
    }
}
