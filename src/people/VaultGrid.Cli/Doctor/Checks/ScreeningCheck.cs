using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Each screened key's screeners answer, and no case is left lying.</summary>
internal static class ScreeningCheck
{
    private static readonly TimeSpan SilentAfter = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan OverdueAfter = TimeSpan.FromHours(4);

    public static async Task<IEnumerable<Finding>> ExamineAsync(SiteSurvey site)
    {
        var findings = new List<Finding>();
        foreach (var cluster in site.Clusters)
        {
            if (!cluster.Keys.Is(out var keys, out var refusal))
                findings.Add(Finding.Unchecked(cluster.Name, refusal));
            foreach (var key in keys?.Where(key => !ClusterSurvey.IsShared(key.Kind)) ?? [])
                await AddAsync(ClusterSurvey.NameOf(key), cluster.Id, key.Key, key.PolicyDocument);
        }

        if (!site.SharedKeys.Is(out var shared, out var unlisted))
            return [.. findings, Finding.Unchecked("shared keys", unlisted)];
        foreach (var key in shared)
            await AddAsync(SiteSurvey.NameOf(key), key.Clusters.FirstOrDefault(site.Has, key.Clusters[0]), key.Key, key.PolicyDocument);
        return findings;

        async Task AddAsync(string subject, ClusterId cluster, Hash256 key, ReadOnlyMemory<byte> document)
        {
            if (!KeyPolicy.Parse(document.Span).Is(out var policy, out var unread))
                findings.Add(Finding.Unchecked(subject, unread));
            else if (policy.Rules is { Screeners.IsEmpty: false })
                findings.AddRange(Finding.Of(subject, await BacklogAsync(site, cluster, key), backlog => Judge(subject, backlog)));
        }
    }

    public static IEnumerable<Finding> Judge(string subject, ScreeningBacklog backlog) =>
        Faults(subject, backlog).DefaultIfEmpty(Finding.Ok(subject, backlog.Oldest is null ? "no case waits" : "no case has waited long"));

    private static IEnumerable<Finding> Faults(string subject, ScreeningBacklog backlog)
    {
        if (backlog.Unanswered is { } silence && silence >= SilentAfter)
            yield return Finding.Warning(
                subject,
                $"its screener is silent: a case has had no verdict for {(long)silence.TotalMinutes} min",
                "start the screener, or read in its log why it decides nothing"
            );
        if (backlog.Oldest is { } age && age >= OverdueAfter)
            yield return Finding.Warning(
                subject,
                $"its oldest case has waited for {(long)age.TotalHours} hours",
                "have a reviewer decide it; 'vaultgrid case list' shows what waits"
            );
    }

    private static async Task<Outcome<ScreeningBacklog>> BacklogAsync(SiteSurvey site, ClusterId cluster, Hash256 key)
    {
        var backlog = new ScreeningBacklog();
        var cleared = new ScreeningQuery { State = ScreeningStates.Cleared, Limit = ScreeningBacklog.LookAhead };
        await foreach (var listed in Listing.PagesAsync(ListAsync, new ScreeningQuery()))
        {
            if (!listed.Is(out var page, out var refusal))
                return refusal;
            foreach (var waiting in page.Items)
            {
                if (backlog.SeemsUnanswered(ViewOf(waiting)))
                {
                    if (!(await ListAsync(cleared with { After = waiting.Cursor })).Is(out var behind, out refusal))
                        return refusal;
                    backlog.NoteCleared(behind.Items.Select(ViewOf));
                }

                backlog.Add(ViewOf(waiting), site.Run.Now);
                if (backlog.Unanswered is not null)
                    return backlog;
            }
        }

        return backlog;

        Task<Outcome<Page<ScreeningStatus>>> ListAsync(ScreeningQuery query) =>
            site.Grid.Wallet.ListScreeningsAsync(cluster, key, query, site.Run.Cancellation);
    }

    private static BacklogCase ViewOf(ScreeningStatus one) =>
        new(one.Sheet, one.Asked, one.Screeners, one.Verdicts.Select(verdict => verdict.By).OfType<string>());
}
