using VaultGrid.Cli.Approvers;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;

namespace VaultGrid.Cli.Approvals;

/// <summary>What the terminal shows of a filed change beside its own bytes, as its page does.</summary>
internal static class ChangeContext
{
    private const int MaxWaitingShown = 50;

    public static async Task AddAsync(Invocation run, Report report, PendingRequest request, KeyCheck check)
    {
        if (request.File.Request.Request is not ChangePolicyRequest change)
            return;
        foreach (var warning in check.IsVerified ? check.Warnings : [])
            report.Field("warning", warning);
        try
        {
            if (check.LiftedKey is { } key)
                await AddLiftAsync(run, report, change.Cluster, key);
        }
        catch (CommandEndedException untold)
        {
            report.Field("warning", $"the grid doesn't tell what will leave: {untold.Message}");
        }
    }

    private static async Task AddLiftAsync(Invocation run, Report report, ClusterId cluster, Hash256 key)
    {
        report.Line("-- what leaves after the lift, says the grid --");
        foreach (var freeze in (await run.Grid.GetFreezesAsync(cluster, key, run.Cancellation).OrEnd()).Items)
            report.Field("frozen", KnownFreezes.Describe(freeze));

        var open = await Listing
            .AllAsync(page => run.Grid.ListRequestsAsync(page, run.Cancellation), new RequestQuery { State = "open" })
            .OrEnd();
        var waiting = open.Where(listed => listed.Key == key && listed.Action == "sign")
            .OrderByDescending(listed => listed.Approvals)
            .ToList();
        foreach (var listed in waiting.Take(MaxWaitingShown))
            _ = await Inbox.AddAsync(run, report.Line($"{listed.RequestId}"), listed.RequestId);
        report.Line(
            $"waiting requests: {waiting.Count}; reject those that you doubt first. Clients' own calls go on too, within their permits"
        );
    }
}
