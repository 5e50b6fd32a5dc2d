using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Audit;

internal sealed class AuditVerifyCommand()
    : LeafCommand(
        "verify",
        "Verify a merged audit log: each node's entries, signatures, Merkle root, checkpoints, and the ends that enclaves sign",
        "vaultgrid audit verify 1 --authorities authorities.pem"
    )
{
    private readonly Argument<ClusterId?> _cluster = new("CLUSTER")
    {
        Description = "Number of the cluster (else --export)",
        Arity = ArgumentArity.ZeroOrOne,
        CustomParser = result =>
        {
            if (result.Tokens is not [var token])
                return null;
            if (ClusterId.TryParse(token.Value, out var id))
                return id;
            result.AddError($"'{token.Value}' is not a cluster's number, such as 1");
            return null;
        },
    };

    private readonly Option<string?> _export = Inputs.Optional("--export FILE", "Verify an exported log instead");
    private readonly Option<string?> _after = Inputs.Optional(
        "--after FILE",
        "Verify only the entries that follow this earlier export, and that they continue it"
    );

    private readonly Option<string?> _authorities = Inputs.Optional(
        "--authorities FILE",
        "CA bundle that the nodes' certificates are verified by (else --grid-authorities)"
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (cluster, export) = (run.Get(_cluster), run.Get(_export));
        if ((cluster is null) == (export is null))
            throw CommandEndedException.Usage("give a cluster's number, or --export FILE");
        var bundle = run.Get(_authorities)
            ?? Grids.GridSettings.Of(run).Authorities
            ?? throw CommandEndedException.Usage("the CA bundle is not given", "give it by --authorities or --grid-authorities");
        var exported = export is null ? null : AuditFile.Read(export);
        var start = run.Get(_after) is { } earlier
            ? await AuditFile.EndOfAsync(earlier, cluster ?? exported!.Log.Cluster, Trusted())
            : AuditStart.Beginning;
        if (exported is not null)
            DemandStart(exported, start, export!, run.Get(_after));
        var source = exported ?? await CoverageText.AskAsync(run, cluster!.Value, start);
        var report = Told(await source.VerifyAsync(Trusted()).OrEnd(), start.Size);
        if (run.Pins is { } pins)
            NameFormerDevices(report, source, pins.Current);
        return export is not null ? CoverageText.OfExport(run, source, report) : CoverageText.OfGrid(run, source, report);

        // Read anew each time, since the grid may have brought newer CAs.
        TrustedAuthorities Trusted() => run.ReadTrusted(bundle, run.IsGiven(_authorities));
    }

    // An export's own word on where it starts would let anybody cut its first entries off.
    private static void DemandStart(AuditSource source, AuditStart start, string export, string? earlier)
    {
        if (JsonNode.DeepEquals(AuditStartJson.Write(start), AuditStartJson.Write(source.Start)))
            return;
        var why =
            earlier is null ? $"{export} lacks the log's first {source.Start.Size} entries"
            : start.Size == source.Start.Size ? $"{export} doesn't continue {earlier}: it starts from other entries"
            : $"{export} doesn't continue {earlier}, which ends at position {start.Size}: it starts at {source.Start.Size}";
        const string Hint = "give --export the newer file, and --after the export just before it";
        throw new CommandEndedException(ExitCode.Refused, RefusalCode.AuditTruncated.Name(), why, Hint);
    }

    // A replaced node's chain stays unconfirmed for good, under the number that its successor has now.
    private static void NameFormerDevices(Report report, AuditSource source, PinSet pins)
    {
        foreach (var device in pins.For(source.Log.Cluster).Devices.Where(device => !device.Member))
        {
            if (source.Log.Chains.Any(chain => chain.Chain == device.Key) && source.Ends.All(end => end.Chain != device.Key))
                report.Line($"{device.Key} is a former device key of node {device.Node}, so its end stays unconfirmed");
        }
    }

    private static Report Told(AuditVerdict verdict, ulong from)
    {
        var (found, open) = (verdict.Findings, verdict.Unconfirmed);
        var verified =
            from == 0 ? $"{verdict.Entries} entries verified" : $"{verdict.Entries - from} entries verified from position {from} on";
        var report = new Report(
            new JsonObject
            {
                ["valid"] = found.Count == 0,
                ["entries"] = verdict.Entries,
                ["from"] = from,
                ["root"] = verdict.Root.ToString(),
                ["checkpoints"] = verdict.Checkpoints,
                ["unconfirmed"] = new JsonArray([.. open.Select(node => (JsonNode)node.ToString())]),
                ["findings"] = new JsonArray([.. found.Select(finding => (JsonNode)finding)]),
            }
        )
        {
            Exit = found.Count == 0 ? ExitCode.Done : ExitCode.Refused,
        };
        report
            .Line(found.Count == 0 ? verified : $"{verified}, but the grid could not follow every enclave:")
            .Field("root", verdict.Root)
            .Field("checkpoints that enclaves noted", verdict.Checkpoints);
        foreach (var finding in found)
            report.Line(finding);
        if (open.Count > 0)
            report.Line($"ends that no enclave confirmed now: {string.Join(", ", open)}");
        return report;
    }
}
