using System.Text.Json.Nodes;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Threshold;

/// <summary>The sessions that requests were held in, by way of the request history.</summary>
internal sealed class SessionListCommand()
    : LeafCommand(
        "sessions",
        "List requests that several clusters signed, or refused to, newest first",
        "vaultgrid threshold sessions --limit 200"
    )
{
    private readonly PageOptions _page = new("How many requests to look at");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var page = await run.Grid.ListRequestsAsync(_page.Read(run, new RequestQuery()), run.Cancellation).OrEnd();
        var held = page.Items.Where(item => item.Session is not null).ToList();
        var report = new Report(new JsonObject { ["requests"] = await ListedRequests.JsonAsync(run, held), ["next"] = page.Next }).Table(
            ["filed", "session", "state", "participants", "request"],
            held.Select(item =>
                new[]
                {
                    UtcTime.Format(item.Filed),
                    item.Session!.Value.ToString(),
                    item.Refusal is { } refusal ? refusal.Code : item.State,
                    item.Signature?.Participants is { } nodes ? string.Join(" ", nodes) : "-",
                    item.RequestId.ToString(),
                }
            )
        );
        return _page.More(report, page.Next);
    }
}
