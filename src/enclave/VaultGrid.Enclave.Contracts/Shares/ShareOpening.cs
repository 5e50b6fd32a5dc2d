using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// A restore has given a device the backup of another node's share. That counts even if the restore never ended. Each device gets one
/// share of a version at most, so that no f devices have seen f + 1.
/// </summary>
/// <param name="Version">The hash of the version that was backed up.</param>
/// <param name="Share">The share's number.</param>
/// <param name="Opener">Who got it.</param>
public sealed record ShareOpening(Hash256 Version, byte Share, KeyHolder Opener)
{
    /// <summary>Those of a restore. A node's own share needs no record, since the version names it.</summary>
    public static IReadOnlyList<ShareOpening> In(SharedRestore restore)
    {
        ArgumentNullException.ThrowIfNull(restore);
        return [.. Dealt(restore.Request, restore.Backups).Where(each => restore.Version.Holders[each.Share - 1].Node != each.Opener.Node)];
    }

    /// <summary>Refuses a restore that, with earlier ones, shows a device or a site too many shares; <c>state.conflict</c>.</summary>
    public static Outcome<Done> Check(SharedRestore restore, IEnumerable<ShareOpening> earlier)
    {
        ArgumentNullException.ThrowIfNull(restore);
        return Excess(restore.Request, restore.Backups, [.. earlier.Where(each => each.Version == restore.Request.Backup)]) is { } why
            ? new Refusal(RefusalCode.StateConflict, $"an earlier restore has used this backup, and {why}: make a new request")
            : default(Done);
    }

    /// <summary>Writes it in VaultGrid's binary encoding.</summary>
    public static void Write(WireWriter writer, ShareOpening opening)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(opening);
        KeyHolder.Write(writer.Hash(opening.Version).U8(opening.Share), opening.Opener);
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static ShareOpening Read(ref WireReader reader) => new(reader.Hash(), reader.U8(), KeyHolder.Read(ref reader));

    /// <summary>The shares of a version that a device may have kept. Those of its node count, whichever device had them.</summary>
    internal static IEnumerable<byte> KnownTo(KeyHolder device, KeyVersion version, IEnumerable<ShareOpening> earlier) =>
        KnownAt(node => node == device.Node, version, []).Union(earlier.Where(each => each.Opener == device).Select(each => each.Share));

    /// <summary>The shares of a version that any device of some nodes has held or opened.</summary>
    internal static IEnumerable<byte> KnownAt(Func<NodeId, bool> isThere, KeyVersion version, IEnumerable<ShareOpening> openings)
    {
        var held = version.Holders.Index().Where(each => isThere(each.Item.Node)).Select(each => (byte)(each.Index + 1));
        return held.Union(openings.Where(each => isThere(each.Opener.Node)).Select(each => each.Share));
    }

    /// <summary>Who would know too many shares after a restore; null if nobody would.</summary>
    internal static string? Excess(RestoreSharedKeyRequest request, IReadOnlyList<ShareBackup> backups, IReadOnlyList<ShareOpening> earlier)
    {
        var version = backups[0].Certified.Version;
        var dealt = Dealt(request, backups).ToList();
        foreach (var (_, share, dealer) in dealt)
        {
            if (KnownTo(dealer, version, earlier).Except([share]).ToList() is [var other, ..])
                return $"node {dealer.Node} has had share {other} of version {version.Number}, so it opens no other";
        }

        return request.Policies is not null && SiteApprovals.SitesOf(request).FirstOrDefault(GetsTooMany) is { } greedy
            ? $"the site of {greedy} would know more than f shares of that version"
            : null;

        bool GetsTooMany(RequestSite site) => CountAt(site, [.. earlier, .. dealt]) > Math.Max(CountAt(site, earlier), version.Faulty);

        int CountAt(RequestSite site, IEnumerable<ShareOpening> openings) =>
            KnownAt(node => site.Clusters.Contains(node.Cluster), version, openings).Count();
    }

    private static IEnumerable<ShareOpening> Dealt(RestoreSharedKeyRequest request, IReadOnlyList<ShareBackup> backups) =>
        request.Dealers.Zip(backups, (node, backup) => new ShareOpening(request.Backup, backup.Share, new(node, request.DeviceOf(node))));
}
