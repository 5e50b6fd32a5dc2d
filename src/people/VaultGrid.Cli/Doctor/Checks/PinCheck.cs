using VaultGrid.Cli.Clusters;
using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>This client has pins, the grid agrees with them, and each cluster names its members' device keys.</summary>
internal static class PinCheck
{
    private const string Agrees = "as pinned";
    private const string Missing = "pinned, but the grid doesn't show it";
    private const string GetPins = "get the file from your administrators, or write it with 'vaultgrid pins new', and give it as --pins";

    public static async Task<IEnumerable<Finding>> ExamineAsync(SiteSurvey site)
    {
        if (site.Pins is not { } file)
            return [Finding.Failed("this client", "no pins, so it believes whatever the grid says", GetPins).From(Source.Local)];
        if (!file.Is(out var pins, out var refusal))
            return [Finding.Failed("this client", refusal.Detail, GetPins).From(Source.Local)];

        var findings = new List<Finding>();
        foreach (var cluster in site.Clusters)
            findings.AddRange(await ClusterAsync(site, cluster, pins.For(cluster.Id)));
        return findings.Concat(site.Blindness is null ? Withheld(site, pins) : []).Concat(site.EachLineage(Lineage));

        Finding Lineage(string subject, ChainStatus lineage) =>
            pins.Chains.FirstOrDefault(pin => pin.Chain == lineage.Chain) switch
            {
                null => Finding.Warning(
                    subject,
                    "not pinned",
                    "pin its first Trust with 'vaultgrid pins add --trust' (docs/more/domains.md)"
                ),
                var pin when pin.First == lineage.First => Finding.Ok(subject, Agrees),
                _ => Finding.Failed(subject, "another first Trust than the pinned one", Hints.For(RefusalCode.GridUnverified.Name())!),
            };
    }

    public static IEnumerable<Finding> ExamineDeviceKeys(SiteSurvey site) => site.Clusters.Select(DeviceKeys);

    private static Finding DeviceKeys(ClusterSurvey cluster) =>
        cluster switch
        {
            { Membership.Devices: not null } => Finding.Ok(cluster.Name, "members are named by device key").From(cluster.Source),
            _ when MembershipInForce.IsUnpinned(cluster.Records) => Finding.Failed(
                cluster.Name,
                "no device keys are named, so any key that a CA certifies as a node gets its keys",
                "have 'vaultgrid cluster pin' approved"
            ),
            { Records.Refusal: { } refusal } => Finding.Unchecked(cluster.Name, refusal),
            _ => Finding.Unchecked(cluster.Name, "no members yet", "form it with 'vaultgrid cluster create' (docs/operate/first-day.md)"),
        };

    private static async Task<IEnumerable<Finding>> ClusterAsync(SiteSurvey site, ClusterSurvey cluster, ClusterPins pinned)
    {
        if (cluster.Verified!.Value.Refusal is { } refusal)
            return [Judge(cluster.Name, refusal)];
        if (!cluster.Keys.Is(out var keys, out refusal))
            return [Finding.Unchecked(cluster.Name, refusal)];

        var findings = new List<Finding>();
        foreach (var key in keys)
        {
            var stated = await site.Verifier!.VerifyKeyAsync(cluster.Id, key.KeyId, key, site.Run.Cancellation);
            findings.Add(Judge(ClusterSurvey.NameOf(key), stated.Refusal));
        }

        var now = site.Verifier!.Pins.Current.For(cluster.Id);
        var isCurrent = (now.Admins, now.Membership) == (pinned.Admins, pinned.Membership) && now.Keys.SequenceEqual(pinned.Keys);
        var own = isCurrent
            ? Finding.Ok(cluster.Name, Agrees)
            : Finding.Warning(cluster.Name, "newer than the pins, which would still take an older state", "run 'vaultgrid pins update'");
        return findings.Prepend(own.From(Source.Verified));
    }

    private static Finding Judge(string subject, Refusal? refusal) =>
        refusal switch
        {
            null => Finding.Ok(subject, Agrees).From(Source.Verified),
            { Code: RefusalCode.GridUnverified } => Finding.Failed(subject, refusal.Detail, Hints.For(refusal)!).From(Source.Verified),
            _ => Finding.Unchecked(subject, refusal),
        };

    // What the grid leaves out escapes every other check.
    private static IEnumerable<Finding> Withheld(SiteSurvey site, PinSet pins)
    {
        var elsewhere = (site.Status.Sites ?? []).SelectMany(other => other.Clusters).ToList();
        foreach (var cluster in pins.Clusters.Select(pinned => pinned.Cluster).Except(elsewhere).Where(cluster => !site.Has(cluster)))
            yield return Finding.Warning($"cluster {cluster}", Missing, "start its silos; if it is gone, run 'vaultgrid pins forget'");

        // A shared key may have moved to other clusters, or to another site.
        var shared = site.All.SelectMany(each => each.SharedHashes).ToList();
        var judged = site.Safety.Is(out var keys, out _) ? keys.Select(key => key.Key) : [];
        foreach (var pinned in pins.Clusters.ExceptBy(elsewhere, pinned => pinned.Cluster))
        {
            // A cluster whose nodes are all gone can't list its keys, and then the grid's judgement of them has to do.
            var cluster = site.Clusters.FirstOrDefault(own => own.Id == pinned.Cluster);
            if (cluster?.Keys.Refusal is not null && site.Safety.Refusal is not null)
                continue;
            var listed = cluster is { Keys.Refusal: null } ? cluster.Keys.Value.Select(key => key.Key) : judged;
            var deleted = cluster is { Status.Refusal: null } ? cluster.Status.Value.DeletedKeys : null;
            foreach (var pin in pinned.Keys.Where(pin => !pin.Deleted).ExceptBy(listed.Concat(shared), pin => pin.Key))
                yield return Unlisted($"key {pinned.Cluster}/{pin.Name}", pin, deleted?.Contains(pin.Name) is true);
        }
    }

    private static Finding Unlisted(string subject, KeyPin pin, bool isCalledDeleted)
    {
        const string Restore = "restore it if it is lost (docs/operate/recovery.md)";
        const string Forget = "if you know it to be gone, run 'vaultgrid pins forget --key-hash'";
        if (isCalledDeleted)
            return Finding.Warning(subject, "pinned, but the grid calls it deleted", Forget);
        return ClusterSurvey.IsShared(pin.Kind)
            ? Finding.Failed(subject, Missing, $"publish the authorities, run 'vaultgrid cluster sync', and {Restore}; {Forget}")
            : Finding.Failed(subject, Missing, $"find out why, and {Restore}");
    }
}
