using VaultGrid.Cli.Wallets;
using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Each watched chain is followed, has a profile, and has no block left to read. Each screened account is watched.</summary>
internal static class DepositCheck
{
    public static async Task<IEnumerable<Finding>> ExamineAsync(SiteSurvey site)
    {
        var (wallet, cancellation) = (site.Grid.Wallet, site.Run.Cancellation);
        var listed = await Listing.AllAsync(page => wallet.ListAccountsAsync(page, cancellation), new PageQuery());
        if (!listed.Is(out var accounts, out var refusal))
            return [Finding.Unchecked("the wallet", refusal)];

        // A chain has one watcher, and any of its accounts tells of it.
        var findings = new List<Finding>();
        foreach (var account in accounts.DistinctBy(account => account.Chain))
        {
            var subject = $"chain {account.Chain}";
            findings.AddRange(Finding.Of(subject, await wallet.GetWatchAsync(account.Name, cancellation), watch => Judge(subject, watch)));
        }

        var screened = ScreenedKeys(site);
        foreach (var account in accounts.Where(account => account.Key is { } key && screened.Contains(key)))
        {
            var subject = $"account {account.Name}";
            var asked = await wallet.GetWatchAsync(account.Name, cancellation);
            findings.AddRange(Finding.Of(subject, asked, watch => Unwatched(subject, watch)));
        }

        return findings;
    }

    private static HashSet<Hash256> ScreenedKeys(SiteSurvey site)
    {
        var shared = site.SharedKeys.Is(out var all, out _) ? all : [];
        var policies = site
            .Clusters.SelectMany(cluster => cluster.Keys.Is(out var keys, out _) ? keys : [])
            .Select(key => (key.Key, key.PolicyDocument))
            .Concat(shared.Select(key => (key.Key, key.PolicyDocument)));
        return [.. policies.Where(one => Screens(one.PolicyDocument)).Select(one => one.Key)];

        static bool Screens(ReadOnlyMemory<byte> document) =>
            KeyPolicy.Parse(document.Span).Is(out var policy, out _) && policy.Rules?.DepositScreener is not null;
    }

    private static IEnumerable<Finding> Unwatched(string subject, WatchStatus watch)
    {
        if (!watch.IsWatched)
            yield return Finding.Failed(
                subject,
                "its deposits are screened and nobody watches it, so it pays nothing",
                $"run 'vaultgrid wallet watch {watch.Account} --rescan-from BLOCK' with a block before its first deposit"
            );
    }

    private static IEnumerable<Finding> Judge(string subject, WatchStatus watch) =>
        watch.Block is null ? [] : Faults(subject, watch).DefaultIfEmpty(Finding.Ok(subject, "its watcher has no block left to read"));

    private static IEnumerable<Finding> Faults(string subject, WatchStatus watch)
    {
        var command = $"vaultgrid wallet watch {watch.Account}";
        if (watch.Alarm is { } alarm)
            yield return Finding.Failed(subject, alarm, $"check the blockchain nodes, and run '{command} --resume'");
        if (watch.Problem is { } problem)
            yield return Finding.Warning(subject, $"its watcher waits: {problem}", "it goes on by itself when the cause is gone");
        if (watch.Warning is { } warning)
            yield return Finding.Warning(subject, "it is read like Ethereum", warning);

        // What a hiccup has left is read in a moment.
        var unread = (watch.Unread ?? []).Where(entry => entry.IsOverdue || entry.Lacks == "blocks").ToList();
        if (unread is [var first, .. var others])
        {
            var wayOut = watch.UntracedFrom is null
                ? $"the watcher is reading them; '{command}' shows how far it is"
                : DepositText.WayOut(watch);
            yield return Finding.Warning(
                subject,
                $"unread: {DepositText.Words(first)}{(others.Count > 0 ? $", and {others.Count} more" : "")}",
                wayOut
            );
        }
    }
}
