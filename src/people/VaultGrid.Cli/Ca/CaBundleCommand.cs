using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Pins;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Ca;

internal sealed class CaBundleCommand()
    : LeafCommand(
        "bundle",
        "Write all CA certificates and newest revocation lists to a single file, or publish them",
        "vaultgrid ca bundle ca --out authorities.pem"
    )
{
    private readonly Argument<string> _source = Inputs.Argument("DIR", "Directory of the CAs, or a bundle that was written before");
    private readonly Option<string?> _out = Inputs.Optional("--out FILE", "Where the bundle goes (PEM)");
    private readonly Option<bool> _publish = Inputs.Flag("--publish", "Hand the bundle to the grid: relays and every node");
    private readonly Option<string?> _only = Inputs
        .Optional("--only", "Of each rotated CA only the old or the new CA, for programs of version 0.2.0 and before")
        .Among("old", "new");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (run.Get(_out) is null && !run.Get(_publish))
            throw CommandEndedException.Usage("give --out FILE or --publish");
        if (run.Get(_only) is not null && (run.Get(_publish) || File.Exists(run.Get(_source))))
            throw CommandEndedException.Usage("--only writes a file from the CAs' directory: the grid needs the whole bundle");
        var bundle = Read(run);
        if (run.Get(_publish))
            _ = bundle.CheckDates(run.Now + AuthorityBundle.LargestLead).OrEnd(run.Get(_source));
        var pem = bundle.ToPem();
        var report = new JsonObject();
        var lines = new Report(report);
        if (run.Get(_out) is { } path)
        {
            new OutputFiles().Add(path, pem).Write();
            report["file"] = path;
            lines.Line($"wrote {path}");
            if (bundle.Lists.Any(der => RevocationList.Parse(der.Span).Is(out var list, out _) && list.NextUpdate < run.Now))
                run.Screen.Progress($"warning: {path} has overdue lists: run 'vaultgrid ca refresh-lists DIR', and write it again");
        }

        if (!run.Get(_publish))
            return lines;
        var published = await run.Grid.PublishAuthoritiesAsync(new AuthorityFile(pem), run.Cancellation).OrEnd();
        report["nodes"] = new JsonArray([
            .. published.Nodes.Select(node =>
                (JsonNode)new JsonObject { ["node"] = node.Node.ToString(), ["refusal"] = Problems.Json(node.Refusal) }
            ),
        ]);
        if (published.Nodes.Count(node => node.Refusal is not null) is > 0 and var behind)
            run.Screen.Progress(
                $"warning: {behind} of {published.Nodes.Count} nodes have not taken the lists: until they have, what these revoke may still count there"
            );
        lines.Table(
            ["node", "bundle"],
            published.Nodes.Select(node =>
                new[] { node.Node.ToString(), node.Refusal is { } refusal ? $"{refusal.Code}: {refusal.Detail}" : "taken" }
            )
        );
        return await PublishedLists.ConfirmAsync(run, bundle, published, lines);
    }

    private AuthorityBundle Read(Invocation run)
    {
        if (File.Exists(run.Get(_source)))
            return CertificateFile.ReadBundle(run.Get(_source));
        using var authorities = CaDirectory.Open(run, _source);
        return run.Get(_only) is { } only ? authorities.BundleOfOneGeneration(newest: only == "new") : authorities.Bundle();
    }
}
