using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Client.Json;
using VaultGrid.Model.Rights;

namespace VaultGrid.Cli.Rights;

internal sealed class RightsShowCommand()
    : LeafCommand("show", "Show your own rights, and everybody's if you see the whole grid", "vaultgrid rights show --out rights.txt")
{
    private readonly Option<string?> _out = Inputs.Optional("--out FILE", "Write them to a file that can be edited for 'rights change'");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var status = await run.Grid.GetRightsAsync(run.Cancellation).OrEnd();
        var json = JsonSerializer.SerializeToNode(status, VaultGridJson.Answers.RightsStatus)!;
        var report = new Report(json).Field("rights", RightsCommands.Words(status.State));
        if (status.Rights is { } hash)
            report.Field("document", $"number {status.Number}, {hash}");
        foreach (var grant in status.Grants.DefaultIfEmpty("none"))
            report.Field("yours", grant);
        if (status.Document is { } document)
        {
            foreach (var line in GridRights.Parse(document.Span).OrEnd("the grid's rights").Lines)
                report.Field("in force", line);
            json["document"] = JsonNode.Parse(document.Span);
        }

        if (run.Get(_out) is not { } path)
            return report;
        new OutputFiles().Add(path, string.Concat((await RightsFile.DraftAsync(run, status)).Select(line => $"{line}\n"))).Write();
        json["file"] = path;
        return report.Line($"wrote {path}");
    }
}
