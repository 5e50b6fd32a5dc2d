using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Each account whose key has its deposits screened is watched.</summary>
internal static class DepositCheck
{
    public static async Task<IEnumerable<Finding>> ExamineAsync(SiteSurvey site)
    {
        var (wallet, cancellation) = (site.Grid.Wallet, site.Run.Cancellation);
        var listed = await Listing.AllAsync(page => wallet.ListAccountsAsync(page, cancellation), new PageQuery());
        if (!listed.Is(out var accounts, out var refusal))
            return [Finding.Unchecked("the wallet", refusal)];

        var findings = new List<Finding>();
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
}
