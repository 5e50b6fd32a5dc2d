using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Routine;

/// <summary>Adds to an answer all that is due, and the first of what isn't.</summary>
internal static class ExpiryText
{
    private const int MostShown = 10;

    public static async Task AddNextAsync(Invocation run, Report report)
    {
        var answer = await run.Grid.ListExpiriesAsync(new PageQuery { Limit = PageQuery.LimitMax }, run.Cancellation);
        if (!answer.Is(out var page, out var refusal))
        {
            // Earlier grids have no such listing, and a caller without rights sees none.
            if (refusal.Code.IsRetriable())
                run.Screen.Progress($"warning: the grid didn't say what expires: {refusal.Detail}");
            return;
        }

        var due = page.Items.Where(expiry => expiry.Stage != ExpiryStages.Later).ToList();
        var next = page.Items.Where(expiry => expiry.Stage == ExpiryStages.Later).Take(1).ToList();
        report.Json["expiries"] = new JsonArray([
            .. due.Concat(next).Select(expiry => JsonSerializer.SerializeToNode(expiry, VaultGridJson.Answers.ExpiryStatus)),
        ]);
        foreach (var alike in due.GroupBy(expiry => expiry.Remedy))
        {
            foreach (var expiry in alike.Take(MostShown))
                report.Field(expiry.Stage, expiry.Summary);
            if (alike.Count() > MostShown)
                report.Field("and", $"{alike.Count() - MostShown} more, which --json lists");
            report.Field("to do", alike.Key);
        }

        foreach (var expiry in next)
            report.Field("next", expiry.Summary);
    }
}
