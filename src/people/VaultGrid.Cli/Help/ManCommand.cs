using System.CommandLine;
using System.Diagnostics;
using System.Text.Json.Nodes;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Help;

internal sealed class ManCommand : LeafCommand
{
    private static readonly (string Program, string Summary, string[] Help)[] Servers =
    [
        (LocalProgram.Enclave, "hold the keys of one VaultGrid node", ["--help"]),
        (LocalProgram.Silo, "route and store the requests of a VaultGrid", ["run", "--help"]),
        (LocalProgram.Relay, "serve the REST interface of a VaultGrid", ["run", "--help"]),
        (LocalProgram.Node, "hold users' own keys on an isolated node", ["--help"]),
    ];

    private readonly Argument<string> _directory = new("DIR") { Description = "A directory that man searches; earlier pages of VaultGrid in it are replaced" };

    public ManCommand()
        : base("man", "Install the man pages", "vaultgrid man ~/.local/share/man") => Arguments.Add(_directory);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var pages = ManPages.Of(CommandLine.Root()).ToList();
        foreach (var (program, summary, help) in OperatingSystem.IsLinux() ? Servers : [])
            pages.Add(ManPages.OfServer(program, summary, await OutputAsync(LocalProgram.Find(program), help, run.Cancellation)));

        var files = new JsonArray();
        foreach (var (file, text) in pages)
        {
            var path = Path.Combine(run.Get(_directory), file);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            await File.WriteAllTextAsync(path, text, run.Cancellation);
            files.Add((JsonNode)path);
        }

        return new Report(new JsonObject { ["files"] = files }).Line($"wrote {files.Count} man pages to {run.Get(_directory)}");
    }

    private static async Task<string> OutputAsync(string program, string[] arguments, CancellationToken cancellationToken)
    {
        var start = Path.GetExtension(program) == ".dll" ? new ProcessStartInfo("dotnet", [program, .. arguments]) : new ProcessStartInfo(program, arguments);
        start.RedirectStandardOutput = true;
        using var process = Process.Start(start)!;
        var output = await process.StandardOutput.ReadToEndAsync(cancellationToken);
        await process.WaitForExitAsync(cancellationToken);
        return process.ExitCode == 0 ? output : throw CommandEndedException.Usage($"{program} doesn't show its help", "install VaultGrid again");
    }
}
