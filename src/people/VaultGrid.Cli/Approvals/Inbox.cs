using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Approvals;

/// <summary>Lists what waits for an administrator. The grid chooses the requests; what each asks is decoded here from its bytes.</summary>
internal static class Inbox
{
    // Each is fetched with its document, and a hostile grid's pages need not end.
    private const int MostShown = 100;
    private const int MostPages = 100;

    public static async Task<Report> ListAsync(Invocation run, RoleCertificate admin)
    {
        if (admin.Role != CertificateRole.Admin)
            throw CommandEndedException.Refused(new Refusal(RefusalCode.CertificateRole, $"{admin.Identity} is no administrator"));

        var (ids, hasMore) = await WaitingAsync(run, admin.Identity.Uri);
        var requests = new JsonArray();
        var report = new Report(
            new JsonObject
            {
                ["admin"] = admin.Identity.Uri,
                ["requests"] = requests,
                ["more"] = hasMore,
            }
        );
        var where = run.Sites.AreSeveral ? $" at {FiledRequests.AddressOf(run, 0)}" : "";
        report.Line(
            ids.Count switch
            {
                0 => $"nothing waits for {admin.Identity}{where}",
                1 => $"1 request waits for {admin.Identity}{where}",
                _ => $"{ids.Count.ToString(CultureInfo.InvariantCulture)} requests wait for {admin.Identity}{where}, oldest first",
            }
        );
        if (run.Sites.AreSeveral)
            report.Line("--grid with another site's address lists what waits there");
        foreach (var id in ids)
            requests.Add(await AddAsync(run, report.Line("").Line(id.ToString()), id));
        if (hasMore)
            report.Line("").Line("older ones may wait too: they are listed once you have decided on these");
        return ids.Count == 0
            ? report
            : report.Line("").Line("read and decide: vaultgrid approve ID…, or vaultgrid reject ID --reason TEXT");
    }

    private static async Task<(List<RequestId> Ids, bool HasMore)> WaitingAsync(Invocation run, string admin)
    {
        var (listed, query) = (new List<RequestStatus>(), new RequestQuery { Awaits = admin, Limit = PageQuery.LimitMax });
        var pages = 0;
        do
        {
            var page = await run.Grid.ListRequestsAsync(query, run.Cancellation).OrEnd();
            listed.AddRange(page.Items);
            query = query with { After = page.Next };
        } while (query.After is not null && listed.Count < MostShown && ++pages < MostPages);

        var ids = listed.ConvertAll(item => item.RequestId);
        return ([.. ids.Distinct().Take(MostShown).Reverse()], query.After is not null || ids.Count > MostShown);
    }

    private static string? WorthOf(Request request, byte[]? document, KeyPolicy? policy) =>
        request is SignRequest sign && policy?.Rules is { } rules
            ? MoneyText.Of(RequestReadings.Of(sign, document, rules.Book).SelectMany(reading => reading.Effects), rules)
            : null;

    /// <summary>Adds a request in short. One that can't be read must not hide the others.</summary>
    public static async Task<JsonNode> AddAsync(Invocation run, Report report, RequestId id)
    {
        try
        {
            var (file, status) = await PendingRequest.FetchAsync(run, id);
            var request = file.Request.Request;
            var context =
                status!.InForce is { } inForce && run.Identity.Certificate.Role == CertificateRole.Admin
                    ? new ReadingContext { InForce = inForce }
                    : await ReadingContext.AskAsync(run.Grid, request, run.Cancellation);
            var policy = context.JudgeOf(request);
            var brief = RequestBrief.Of(request, file.Document, context, lines: []);
            var json = RequestText.Json(file, run.Now, new RequestView(context));
            json.Insert(0, "id", id.ToString());
            json["headline"] = brief.Headline;
            json["approvers"] = new JsonArray([.. status.Approvers.Select(approver => (JsonNode)approver)]);
            report.Field("  asks", brief.Headline);
            if (WorthOf(request, file.Document, context.PolicyOf(request)) is { } worth)
            {
                json["worth"] = worth;
                report.Field("  worth", worth);
            }

            foreach (var now in brief.Facts.Where(fact => fact.Label == "worth now"))
            {
                json["worthNow"] = now.Value;
                report.Field("  worth now", now.Value);
            }

            report
                .Field("  requester's words", $"\"{request.Purpose}\"")
                .Field(
                    "  approvals",
                    policy is null ? status.Approvals : RequestBrief.ProgressOf(request, file.Document, policy, status).Text
                )
                .AddAll(StatusText.Rejections(status))
                .Field("  expires", UtcTime.Format(request.Expires));
            return json;
        }
        catch (CommandEndedException unread) when (unread.Exit == ExitCode.Refused)
        {
            report.Field("  can't be read", unread.Message);
            return new JsonObject
            {
                ["id"] = id.ToString(),
                ["error"] = new JsonObject { ["code"] = unread.Code, ["detail"] = unread.Message },
            };
        }
    }
}
