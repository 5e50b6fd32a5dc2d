using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Threshold;
using VaultGrid.Client;
using VaultGrid.Dealing;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Requests;

/// <summary>
/// What a request asks, computed here from its own bytes and never from what a silo or the requester says of it. The requester's words
/// stand last and are marked as such.
/// </summary>
internal static class RequestText
{
    public static JsonObject Json(RequestFile file, DateTimeOffset now, KnownNames? names = null)
    {
        var json = new JsonObject
        {
            ["hash"] = file.Request.Hash.ToString(),
            ["request"] = JsonNode.Parse(file.Request.Utf8.Span),
            ["expired"] = now > file.Request.Request.Expires,
            ["summary"] = new JsonArray([
                .. Subject(file, names).Select(line => (JsonNode)new JsonObject { ["label"] = line.Label, ["value"] = line.Value }),
            ]),
        };
        if (file.Request.Request is SignRequest { Subject: not SigningSubject.Batch } sign)
            SubjectText.AddTo(json, sign, file.Document, names ?? KnownNames.Usual);
        if (file.Policy is { } document)
            json["document"] = JsonNode.Parse(document);
        if (Manifest(file) is { } manifest)
            json["manifest"] = DealText.Json(manifest, KeyPolicy.Parse(file.Policy!).OrEnd());
        return json;
    }

    public static IReadOnlyList<Report.Part> Lines(RequestFile file, DateTimeOffset now, KnownNames? names = null)
    {
        var request = file.Request.Request;
        var lines = new List<Report.Part>
        {
            new Report.Part.Field("request", request.Id.ToString()),
            new Report.Part.Field("hash", file.Request.Hash.ToString()),
            new Report.Part.Field(
                "action",
                $"{request.Action} in {(request.Clusters is { } clusters ? $"clusters {clusters}" : $"cluster {request.Cluster}")}"
            ),
        };
        lines.AddRange(Subject(file, names).Select(line => new Report.Part.Field(line.Label, line.Value)));
        lines.Add(
            new Report.Part.Field(
                "approved under",
                $"policy {request.Policy}, revocation list {request.Revocations.ToString(CultureInfo.InvariantCulture)}"
            )
        );
        lines.Add(new Report.Part.Field(now > request.Expires ? "EXPIRED" : "expires", UtcTime.Format(request.Expires)));
        lines.Add(new Report.Part.Field("requester's words", $"\"{request.Purpose}\" (nobody checked them)"));
        return lines;
    }

    private static List<Report.Part.Field> Subject(RequestFile file, KnownNames? names)
    {
        var lines = new List<Report.Part.Field>();
        void Add(string label, object? value) => lines.Add(new Report.Part.Field(label, value?.ToString() ?? "none"));

        switch (file.Request.Request)
        {
            case DealKeyRequest deal:
                Add("new key", $"{deal.KeyId} ({deal.Kind.Name()}), dealt to clusters {deal.Clusters}");
                Add("manifest", deal.Manifest);
                lines.AddRange(DealText.Lines(Manifest(file)!, KeyPolicy.Parse(file.Policy!).OrEnd()).Cast<Report.Part.Field>());
                AddPolicy(file.Policy, lines);
                break;
            case RestoreKeyRequest restore:
                var backup = KeyBackupFile.InDocument(file.Document).OrEnd();
                Add("key", restore.Key);
                Add("node", $"{restore.Cluster}/{restore.Node}");
                Add("backup", $"{restore.Backup}, made by node {backup.Node} at {UtcTime.Format(backup.Time)}");
                AddPolicy(file.Policy, lines);
                Add("warning", "this policy is in force then, whatever came after the backup: approve only if all nodes have lost the key");
                break;
            default:
                foreach (var (label, value) in RequestSummary.Of(file.Request.Request, file.Document, names ?? KnownNames.Usual).OrEnd())
                    Add(label, value);
                break;
        }

        return lines;
    }

    private static ManifestCheck? Manifest(RequestFile file) =>
        file.Request.Request is DealKeyRequest deal
            ? ManifestCheck.Check(DealPackage.ParseFor(deal, file.Document).OrEnd().Manifest.Span, []).OrEnd("the manifest")
            : null;

    private static void AddPolicy(byte[]? document, List<Report.Part.Field> lines) =>
        lines.AddRange(PolicyText.Lines(KeyPolicy.Parse(document!).OrEnd()).Cast<Report.Part.Field>());
}
