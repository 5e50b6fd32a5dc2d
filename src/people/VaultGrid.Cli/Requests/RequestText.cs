using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Threshold;
using VaultGrid.Client;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Dealing;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Json;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Requests;

/// <summary>
/// What a request asks, computed here from its own bytes and from documents that it names by hash. The requester's words and the grid's are
/// marked as such. Warnings stand last, next to the question that follows them; only that limits are undone stands first.
/// </summary>
internal static class RequestText
{
    public static Report Report(RequestFile file, DateTimeOffset now, RequestView view) =>
        new Report(Json(file, now, view)).AddAll(Lines(file, now, view));

    public static JsonObject Json(RequestFile file, DateTimeOffset now, RequestView? view = null)
    {
        var (request, context) = (file.Request.Request, view?.Context ?? new ReadingContext());
        List<SummaryLine> lines = [.. Subject(file, context), .. view?.Warnings ?? []];
        var brief = RequestBrief.Of(request, file.Document, context, lines);
        var json = new JsonObject
        {
            ["hash"] = file.Request.Hash.ToString(),
            ["request"] = JsonNode.Parse(file.Request.Utf8.Span),
            ["expired"] = now > request.Expires,
            ["summary"] = new JsonArray([.. lines.Select(line => new JsonObject { ["label"] = line.Label, ["value"] = line.Value })]),
            ["headline"] = brief.Headline,
        };
        if (brief.Changes.Count > 0)
            json["changes"] = new JsonArray([.. brief.Changes.Select(Json)]);
        if (view?.ComparedBy is [_, ..] clients)
            json["comparedBy"] = new JsonArray([.. clients.Select(client => (JsonNode)client)]);
        if (brief.Approvals is { } approvals)
            json["progress"] = Json(approvals);
        if (request is SignRequest { Subject: not SigningSubject.Batch } sign)
            SubjectText.AddTo(json, sign, file.Document, context.NamesFor(request));
        if (file.Policy is { } document)
            json["document"] = JsonNode.Parse(document);
        if (Manifest(file) is { } manifest)
            json["manifest"] = DealText.Json(manifest, KeyPolicy.Parse(file.Policy!).OrEnd());
        return json;
    }

    public static IReadOnlyList<Report.Part> Lines(RequestFile file, DateTimeOffset now, RequestView? view = null)
    {
        view ??= new RequestView(new ReadingContext());
        var request = file.Request.Request;
        var brief = RequestBrief.Of(request, file.Document, view.Context, [.. Subject(file, view.Context), .. view.Warnings]);
        var report = new Report(new JsonObject()).Field("summary", brief.Headline);
        foreach (var loophole in brief.Warnings.TakeWhile(RuleReview.IsLoophole))
            report.Field(SummaryLine.WarningLabel, loophole);
        foreach (var change in brief.Changes)
            report.Field($"{change.Kind} {change.Label}", change.Value);
        foreach (var fact in FeeLines.WithTotal(brief.Facts, file))
            report.Field(fact.Label, fact.Value);
        report.Field("requester's words", $"\"{request.Purpose}\" (nobody checked them)");
        if (view.ComparedBy.Count > 0)
            report.Field("compared", $"with its order by {string.Join(", ", view.ComparedBy)} (verified here)");
        if (brief.Approvals is { } approvals)
            report.Field("progress", $"{approvals.Text}, says the grid");
        report
            .AddAll(StatusText.Rejections(view.Context.Status))
            .Field(now > request.Expires ? "EXPIRED" : "expires", UtcTime.Format(request.Expires))
            .Field("request", request.Id)
            .Field("hash", file.Request.Hash);
        foreach (var warning in brief.Warnings.SkipWhile(RuleReview.IsLoophole))
            report.Field(SummaryLine.WarningLabel, warning);
        if (!view.ShowsDetails)
            return report.Line("(technical lines are folded: 'request show --details' prints them)").Parts;

        var clusters = request.Clusters is { } several ? $"clusters {several}" : $"cluster {request.Cluster}";
        report.Line("-- details --").Field("action", $"{request.Action} in {clusters}");
        foreach (var detail in brief.Details)
            report.Field(detail.Label, detail.Value);
        var list = request.Revocations.ToString(CultureInfo.InvariantCulture);
        return report.Field("approved under", $"policy {request.Policy}, revocation list {list}").Parts;
    }

    private static JsonObject Json(Difference change) =>
        new()
        {
            ["kind"] = change.Kind,
            ["label"] = change.Label,
            ["value"] = change.Value,
        };

    private static JsonObject Json(ApprovalProgress progress) =>
        new()
        {
            ["approved"] = new JsonArray([.. progress.Approved.Select(Json)]),
            ["waiting"] = new JsonArray([.. progress.Waiting.Select(Json)]),
            ["missing"] = progress.Missing,
            ["missingBeyondTotal"] = progress.MissingBeyondTotal,
            ["uncounted"] = new JsonArray([.. progress.Uncounted.Select(Json)]),
            ["ownKeysMissing"] = progress.OwnKeysMissing,
        };

    private static JsonObject Json(NamedAdmin admin) => new() { ["identity"] = admin.Identity, ["name"] = admin.Name };

    /// <summary>What the request and its document say, line by line. One that can't be read ends the command.</summary>
    public static List<SummaryLine> Subject(RequestFile file, ReadingContext context)
    {
        var lines = new List<SummaryLine>();
        void Add(string label, object? value) => lines.Add(new SummaryLine(label, value?.ToString() ?? "none"));

        switch (file.Request.Request)
        {
            case DealKeyRequest deal:
                Add("new key", $"{deal.KeyId} ({deal.Kind.Name()}), dealt to clusters {deal.Clusters}");
                Add("manifest", deal.Manifest);
                foreach (var field in DealText.Lines(Manifest(file)!, KeyPolicy.Parse(file.Policy!).OrEnd()).Cast<Report.Part.Field>())
                    Add(field.Label, field.Value);
                AddPolicy(file.Policy, lines);
                break;
            case RestoreKeyRequest restore:
                var backup = PackageReader.KeyBackupIn(file.Document).OrEnd();
                Add("key", restore.Key);
                Add("node", restore.NamedNode());
                Add("backup", $"{restore.Backup}, made by node {backup.Node} at {UtcTime.Format(backup.Time)}");
                AddPolicy(file.Policy, lines);
                Add("warning", "this policy is in force then, whatever came after the backup: approve only if all nodes have lost the key");
                break;
            case RestoreSharedKeyRequest shared:
                lines.AddRange(RequestSummary.Of(shared, file.Document, KnownNames.Usual, PackageReader.Instance).OrEnd());
                var backups = SharedRestore.Of(shared, file.Document).OrEnd().Backups;
                Add("opens", string.Join(", ", backups.Zip(shared.Dealers, (share, node) => $"share {share.Share} on {node}")));
                if (backups[0].Policy != shared.KeyPolicy)
                    Add("warning", "the backup doesn't name this policy: approve only if you know it to be the key's newest");
                AddPolicy(file.Policy, lines);
                break;
            case var request:
                lines.AddRange(RequestSummary.Of(request, file.Document, context.NamesFor(request), PackageReader.Instance).OrEnd());
                break;
        }

        return lines;
    }

    private static ManifestCheck? Manifest(RequestFile file) =>
        file.Request.Request is DealKeyRequest deal
            ? ManifestCheck.Check(DealPackage.ParseFor(deal, file.Document).OrEnd().Manifest.Span, []).OrEnd("the manifest")
            : null;

    private static void AddPolicy(byte[]? document, List<SummaryLine> lines) =>
        lines.AddRange(PolicySummary.Of(KeyPolicy.Parse(document!).OrEnd()));
}
