using System.Text.Json.Nodes;

namespace VaultGrid.Cli.Help;

internal sealed class ManCommand() : LeafCommand("man", "Install the man pages", "vaultgrid man ~/.local/share/man")
{
    private readonly Argument<string> _directory = Inputs.Argument(
        "DIR",
        "A directory that man searches; earlier pages of VaultGrid in that directory are replaced"
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var files = new JsonArray();
        foreach (var (file, text) in ManPages.Of(CommandLine.Root()).Concat(ServerPages()))
        {
            var path = Path.Combine(run.Get(_directory), file);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            await File.WriteAllTextAsync(path, text, run.Cancellation);
            files.Add((JsonNode)path);
        }

        return new Report(new JsonObject { ["files"] = files }).Line($"wrote {files.Count} man pages to {run.Get(_directory)}");
    }

    // Installed, the command line brings the servers, and each of them its page.
    private static IEnumerable<(string File, string Text)> ServerPages() =>
        new DirectoryInfo(Path.Combine(AppContext.BaseDirectory, "programs")) is { Exists: true } programs
            ? programs
                .EnumerateFiles("vaultgrid-*.8", SearchOption.AllDirectories)
                .Select(page => (Path.Combine("man8", page.Name), File.ReadAllText(page.FullName)))
            : [];
}
