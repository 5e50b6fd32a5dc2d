using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Requests;

internal sealed class RequestListCommand()
    : LeafCommand("list", "List filed requests by page, newest first", "vaultgrid request list --cluster 1 --state done --limit 20")
{
    private readonly Option<uint?> _cluster = Inputs.Optional<uint?>("--cluster N", "Only this cluster's");
    private readonly Option<string> _state = Inputs
        .Optional<string>("--state STATE", "Only those in this state: open, done, refused or expired")
        .Among("open", "done", "refused", "expired");

    private readonly Option<string?> _caller = Inputs.Optional("--caller URI", "Only those filed by this identity");
    private readonly Option<string?> _customer = Inputs.Optional(
        "--customer NAME",
        "Only those of clusters that were assigned to this customer when they were filed"
    );
    private readonly PageOptions _page = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (run.Get(_cluster) is 0)
            throw CommandEndedException.Usage("--cluster is a cluster's number, such as 1");
        var query = _page.Read(
            run,
            new RequestQuery
            {
                Cluster = run.Get(_cluster) is { } cluster ? new ClusterId(cluster) : null,
                State = run.Get(_state),
                Caller = run.Get(_caller),
                Customer = run.Get(_customer),
            }
        );
        var page = await run.Grid.ListRequestsAsync(query, run.Cancellation).OrEnd();
        var waiting = await WaitingAsync(run, page.Items);
        var report = new Report(
            new JsonObject { ["requests"] = await ListedRequests.JsonAsync(run, page.Items), ["next"] = page.Next }
        ).Table(
            ["filed", "request", "action", "cluster", "state", "approvals", "by", "waits for", "summary"],
            page.Items.Select(
                (item, place) =>
                    new[]
                    {
                        UtcTime.Format(item.Filed),
                        item.RequestId.ToString(),
                        item.Action,
                        item.Cluster.ToString(),
                        item.State,
                        item.Approvals.ToString(CultureInfo.InvariantCulture),
                        item.Caller,
                        waiting[place].For,
                        waiting[place].Headline,
                    }
            )
        );
        return _page.More(report, page.Next);
    }

    private static async Task<List<(string For, string Headline)>> WaitingAsync(Invocation run, IEnumerable<RequestStatus> requests)
    {
        var (text, cells) = (new OpenRequestText(run), new List<(string, string)>());
        foreach (var request in requests)
        {
            var open = run.Screen.Json ? null : await text.OfAsync(request);
            var missing = open?.Progress switch
            {
                { Missing: > 0 and var count, Waiting: var admins } => $"{count} of {string.Join(", ", admins)}",
                { MissingBeyondTotal: > 0 and var count, Waiting: var admins } => $"beyond a total, {count} of {string.Join(", ", admins)}",
                _ => "-",
            };
            cells.Add((missing, open?.Headline ?? "-"));
        }

        return cells;
    }
}
