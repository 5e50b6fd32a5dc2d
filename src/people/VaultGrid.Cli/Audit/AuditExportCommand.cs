using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Audit;

internal sealed class AuditExportCommand()
    : LeafCommand(
        "export",
        "Write a cluster's merged audit log as JSON lines, with the ends that the enclaves sign",
        "vaultgrid audit export 1 --out audit-1.jsonl\nvaultgrid audit export 1 --after audit-1.jsonl --out audit-2.jsonl"
    )
{
    private readonly Argument<ClusterId> _cluster = Inputs.ClusterArgument();
    private readonly Option<string> _out = Inputs.Required("--out FILE", "The file to write");
    private readonly Option<string?> _after = Inputs.Optional("--after FILE", "Write only the entries that follow this earlier export");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var path = OutputFiles.Check(run.Get(_out));
        var start = run.Get(_after) is { } earlier
            ? await AuditFile.EndOfAsync(earlier, run.Get(_cluster), run.GridAuthorities.Current)
            : AuditStart.Beginning;
        var source = await CoverageText.AskAsync(run, run.Get(_cluster), start);
        var entries = await AuditFile.WriteAsync(path, source, run.Cancellation);
        var report = new Report(
            new JsonObject
            {
                ["file"] = path,
                ["entries"] = entries,
                ["from"] = start.Size,
                ["root"] = source.Log.Root.ToString(),
            }
        ).Line($"{entries} entries{(start.Size > 0 ? $" from position {start.Size} on" : "")} in {path}").Field("root", source.Log.Root);
        return CoverageText.OfGrid(run, source, report);
    }
}
