using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Requests;

/// <summary>
/// What was signed in the place of a request's transaction. Each is filed under an id of its own, with the approved request's hash.
/// </summary>
internal static class FiledReplacements
{
    public const string Member = "replacements";

    // The history has no index by hash, so the search ends somewhere, and then says so.
    private const int MaxPages = 50;

    /// <summary>Adds them to the report of a request with a fee ceiling, oldest first, each verified as by its own status.</summary>
    public static async Task AddAsync(Invocation run, RequestStatus approved, Report report)
    {
        if (
            !RequestDocument.Parse((approved.Request ?? default).Span).Is(out var document, out _)
            || document.Request is not SignRequest { FeeCeiling: not null }
        )
            return;

        var (ids, whyIncomplete) = await FindAsync(run, approved);
        var shown = new JsonArray();
        foreach (var id in ids)
        {
            var status = await run.Grid.GetRequestAsync(id, run.Cancellation).OrEnd();
            if (!ReplacementDocument.Parse((status.Request ?? default).Span).Is(out var replacement, out _) || replacement.FillsGap)
                continue;
            var json = (await RequestResult.FiledAsync(run, id, document.Hash, status)).Json;
            shown.Add(json);
            var transaction = json["transactionId"] is { } named ? $", transaction id {named}" : "";
            report.Field("replacement", $"request {id}, signed {UtcTime.Format(status.Changed)}{transaction}");
        }

        report.Json[Member] = shown;
        if (whyIncomplete is null)
            return;
        report.Json["replacementsIncomplete"] = whyIncomplete;
        report.Field("replacements", $"some may be missing: {whyIncomplete}");
    }

    private static async Task<(Stack<RequestId> Ids, string? WhyIncomplete)> FindAsync(Invocation run, RequestStatus approved)
    {
        var ids = new Stack<RequestId>();
        var query = new RequestQuery { Cluster = approved.Cluster, Limit = PageQuery.LimitMax };
        for (var pages = 0; pages < MaxPages; pages++)
        {
            if (!(await run.Grid.ListRequestsAsync(query, run.Cancellation)).Is(out var page, out var refusal))
                return (ids, refusal.Detail);
            var versions = page.Items.Where(item => item.Hash == approved.Hash).ToList();
            foreach (var other in versions.Where(item => item.State == "done" && item.RequestId != approved.RequestId))
                ids.Push(other.RequestId);
            if (page.Next is null || versions.Exists(item => item.RequestId == approved.RequestId))
                return (ids, null);
            query = query with { After = page.Next };
        }

        return (
            ids,
            $"only the newest {MaxPages * PageQuery.LimitMax} requests were searched; 'vaultgrid request list --json' has older ones with this hash"
        );
    }
}
