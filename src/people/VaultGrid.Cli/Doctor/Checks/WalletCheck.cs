using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>The wallet doesn't stand still for its database. Only the feed tells of that without an order.</summary>
internal static class WalletCheck
{
    private const string Subject = "the wallet";

    public static async Task<IEnumerable<Finding>> ExamineAsync(SiteSurvey site)
    {
        var query = new EventQuery { Types = [EventTypes.AlarmRaised, EventTypes.AlarmCleared] };
        GridEvent? last = null;
        EventPage? page = null;
        do
        {
            if (!(await site.Grid.Events.ListAsync(query with { After = page?.Next }, site.Run.Cancellation)).Is(out page, out var refusal))
                return [Finding.Unchecked(Subject, refusal)];
            last = page.Items.LastOrDefault(told => told.Data.Alarm?.Kind == "database") ?? last;
        } while (page.More);

        return last?.Type == EventTypes.AlarmRaised
            ? [Finding.Failed(Subject, "it stands still: its database may lack payments", "run 'vaultgrid wallet repair'")]
            : [Finding.Ok(Subject, "no alarm about its database")];
    }
}
