using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Client;

/// <summary>What approvers read about the sites of a request; nothing for a request of one site.</summary>
internal static class SiteSummary
{
    /// <summary>Each site, which of them must approve, and a warning for each that could use the key alone.</summary>
    public static IEnumerable<SummaryLine> Lines(Request request)
    {
        if (request.Policies is null)
            yield break;

        var holders = request.NewHolders();
        foreach (var site in SiteApprovals.SitesOf(request))
        {
            var shares = holders is null ? "" : $", {site.SharesOf(holders)} of {holders.Nodes.Length} shares";
            yield return new SummaryLine("site", $"{site}{shares}, administrators' policy {site.Policy}");
        }

        yield return new SummaryLine("to be approved by", WhoApproves(request));
        foreach (var site in holders is null ? [] : SiteApprovals.Crowded(request, holders))
            yield return new SummaryLine(
                SummaryLine.WarningLabel,
                $"the site of {site} would hold {site.SharesOf(holders!)} shares, more than f = {holders!.Faulty}: "
                    + "it can use the key alone, and stop it for all"
            );
        if (request.IsResharing() && holders!.Nodes.Length <= 3 * holders.Faulty)
            yield return new SummaryLine(
                SummaryLine.WarningLabel,
                $"with fewer than 3f + 1 = {(3 * holders.Faulty) + 1} holders, one faulty holder can stop a ceremony"
            );
    }

    /// <summary>A warning for each site whose administrators alone decide under a new key's policy, if its own policy is at hand.</summary>
    public static IEnumerable<string> Dominant(Request request, byte[]? document, ReadingContext context)
    {
        if (request is not GenerateKeyRequest { Policies: not null } || !KeyPolicy.Parse(document).Is(out var policy, out _))
            yield break;

        foreach (var site in SiteApprovals.SitesOf(request))
        {
            var own = context.Policy(site.Policy)?.Admins.Count(admin => policy.Admins.Contains(admin)) ?? 0;
            var has = $"the site of {site} has {own} of the key's {policy.Admins.Length} administrators, and {policy.Quorum} must approve";
            if (own >= policy.Quorum)
                yield return $"{has}: it can approve alone";
            else if (policy.Admins.Length - own < policy.Quorum)
                yield return $"{has}: it can stop all approvals";
        }
    }

    /// <summary>The administrators of each site whose policy is at hand, and who of them has approved.</summary>
    public static IEnumerable<SummaryLine> Administrators(Request request, ReadingContext context) =>
        from site in request.Policies is null ? [] : SiteApprovals.SitesOf(request)
        let policy = context.Policy(site.Policy)
        where policy is not null
        select new SummaryLine(
            $"admins of {site}",
            context.Status is { } status
                ? $"{RequestBrief.ProgressOf(request, default, policy, status).Text}, {RequestBrief.GridsWord}"
                : $"{policy.Quorum} of {string.Join(", ", policy.Admins.Select(admin => policy.Named(admin.Identity)))}"
        );

    private static string WhoApproves(Request request) =>
        request switch
        {
            ISharedKeyBirth => "every site",
            RestoreShareRequest restore => $"the site of {restore.Node}",
            RestoreSharedKeyRequest restore =>
                $"the sites of {SiteApprovals.HoldersNeeded(request, restore.Holders)} of the {restore.Holders.Nodes.Length} holders, "
                    + $"with those of {string.Join(", ", restore.Dealers)}",
            ReshareKeyRequest { Holders: var next } =>
                $"the sites of n − f of the old holders, and of {SiteApprovals.HoldersNeeded(request, next)} of the {next.Nodes.Length} new ones",
            _ => "the sites of n − f holders",
        };
}
