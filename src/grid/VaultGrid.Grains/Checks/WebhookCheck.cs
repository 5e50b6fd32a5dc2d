using VaultGrid.Grains.Webhooks;

namespace VaultGrid.Grains.Checks;

/// <summary>No webhook's oldest event stays undelivered. A finding names only the webhook: the rest is for its owner to see.</summary>
internal sealed class WebhookCheck(IWebhookStore store, TimeProvider time) : IGridCheck
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    public string Name => "webhooks";

    public async Task<IEnumerable<CheckFinding>> RunAsync(CheckRound round)
    {
        var overdue =
            from backlog in await store.ListBacklogsAsync(CancellationToken.None)
            let waited = time.GetUtcNow() - backlog.Oldest
            where waited > Patience
            select Findings.Warning(
                $"webhook {backlog.Name}",
                $"an event has waited for {waited.InWords()}",
                $"mend what 'vaultgrid webhook list' names, and run 'vaultgrid webhook resend {backlog.Name}'"
            );
        return overdue.DefaultIfEmpty(Findings.Ok(CheckFinding.Grid, "no event is overdue"));
    }
}
