using System.Diagnostics;

namespace VaultGrid.Architecture.Tests;

internal static class TrackedFiles
{
    /// <summary>The files that git knows, relative to the repository's root; at least one.</summary>
    public static string[] Matching(params string[] patterns)
    {
        var files = Git(["ls-files", .. patterns]).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.NotEmpty(files);
        return files;
    }

    /// <summary>A file's text in git's index.</summary>
    public static string Staged(string file) => Git(["show", $":{file}"]);

    private static string Git(string[] arguments)
    {
        using var git = Process.Start(
            new ProcessStartInfo("git", arguments) { WorkingDirectory = Repository.Root, RedirectStandardOutput = true }
        )!;
        var output = git.StandardOutput.ReadToEnd();
        git.WaitForExit();
        return output;
    }
}
