using System.Text.Json.Nodes;
using VaultGrid.Client;

namespace VaultGrid.Cli.Events;

internal sealed class EventsCommand : LeafCommand
{
    private readonly PageOptions _page = new();
    private readonly EventFilterOptions _filter = new();
    private readonly Option<bool> _follow = Inputs.Flag("--follow", "Go on as events come, until Ctrl-C; with --json, each is a line");

    public EventsCommand()
        : base(
            "events",
            "List the events of deposits, payments, requests and alarms, oldest first",
            "vaultgrid events --type deposit.final --after now --follow"
        )
    {
        _page.After.Description = "A cursor, or 'now'; without this option, the oldest event is first";
        _page.After.HelpName = "CURSOR";
    }

    protected override Task<Report> RunAsync(Invocation run)
    {
        var query = _page.Read(run, new EventQuery { Types = _filter.Types(run), Account = run.Get(_filter.Account) });
        return run.Get(_follow) ? FollowAsync(run, query) : ListAsync(run, query);
    }

    private static async Task<Report> ListAsync(Invocation run, EventQuery query)
    {
        var page = await run.Grid.Events.ListAsync(query, run.Cancellation).OrEnd();
        while (page is { Items: [], More: true })
            page = await run.Grid.Events.ListAsync(query with { After = page.Next }, run.Cancellation).OrEnd();

        var json = new JsonObject
        {
            ["events"] = new JsonArray([.. page.Items.Select(EventText.Json)]),
            ["next"] = page.Next,
            ["more"] = page.More,
        };
        return new Report(json)
            .Table(EventText.Headings, page.Items.Select(EventText.Row))
            .Line($"{(page.More ? "more" : "later events")}: --after {page.Next}");
    }

    private static async Task<Report> FollowAsync(Invocation run, EventQuery query)
    {
        // Outages are waited out only later: a wrong address must not look like a quiet grid.
        var first = await run.Grid.Events.ListAsync(query, run.Cancellation).OrEnd();
        foreach (var news in first.Items)
            Show(news);
        run.Screen.Progress($"following after {first.Next}");
        try
        {
            await foreach (var news in run.Grid.Events.FollowAsync(query with { After = first.Next }, run.Cancellation))
                Show(news);
        }
        catch (EventFeedException ended)
        {
            throw CommandEndedException.Refused(ended.Refusal);
        }
        catch (OperationCanceledException) when (run.Cancellation.IsCancellationRequested)
        {
            // Ctrl-C is how it ends.
        }

        return Report.ShownAlready;

        void Show(GridEvent news) => run.Screen.ShowLine(EventText.Json(news), string.Join("  ", EventText.Row(news)));
    }
}
