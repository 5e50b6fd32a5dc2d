using VaultGrid.Grains.Webhooks;

namespace VaultGrid.Grains.Checks;

/// <summary>No webhook's oldest event stays undelivered. A finding names only the webhook: the rest is for its owner to see.</summary>
internal sealed class WebhookCheck(IWebhookStore store, TimeProvider time) : IGridCheck
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly Standstills<string> _backlogs = new(time);

    public string Name => "webhooks";

    public async Task<IEnumerable<CheckFinding>> RunAsync(CheckRound round)
    {
        var backlogs = await store.ListBacklogsAsync(CancellationToken.None);
        _backlogs.ForgetAllExcept(backlogs.Select(backlog => backlog.Name));
        List<CheckFinding> findings =
        [
            .. from backlog in backlogs
            let stood = _backlogs.Observe(backlog.Name, backlog.Oldest)
            where stood > Patience
            select Findings.Warning(
                $"webhook {backlog.Name}",
                $"an event has waited for {stood.InWords()} or more",
                $"mend what 'vaultgrid webhook list' names, and run 'vaultgrid webhook resend {backlog.Name}'"
            ),
        ];
        return findings.DefaultIfEmpty(Findings.Ok(CheckFinding.Grid, "no event is overdue"));
    }
}
