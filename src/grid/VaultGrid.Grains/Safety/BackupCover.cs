using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Safety;

/// <summary>Whether a key has a tested backup for its policy in force. Pure.</summary>
/// <param name="State"><see cref="KeySafety.Tested"/> and so on.</param>
/// <param name="Summary">That in words.</param>
/// <param name="Remedy">What to do; null where all is well.</param>
internal sealed record BackupCover(string State, string Summary, string? Remedy)
{
    private const string Test = "open it with 'vaultgrid key open', and test it with 'vaultgrid key backup verify'";
    private const string Make = "run 'vaultgrid key backup', and test it with 'vaultgrid key backup verify'";
    private const string Renew = $"{Make}; then destroy the old one";

    private static readonly TimeSpan Year = TimeSpan.FromDays(365);
    private static readonly BackupCover NoRecord = new(KeySafety.None, "no backup", Make);

    /// <summary>Of a key whose policy in force nobody can tell.</summary>
    public static BackupCover OfUnknownPolicy(BackupRecords records) =>
        IsEmpty(records)
            ? NoRecord
            : new(
                KeySafety.Untested,
                "there is a backup, but the policy in force is unknown",
                "restore the key from it (docs/operate/recovery.md)"
            );

    /// <summary>Of a copied or dealt key. No cluster can make up for another's part, so each needs its backup.</summary>
    /// <param name="records">What the grid remembers.</param>
    /// <param name="policy">The hash of the policy in force.</param>
    /// <param name="number">Its number, if a node tells it: earlier silos remembered no more of a backup's policy.</param>
    /// <param name="clusters">This grid's clusters that hold the key.</param>
    /// <param name="now">The time.</param>
    public static BackupCover OfClusters(
        BackupRecords records,
        Hash256 policy,
        ulong? number,
        IReadOnlyList<ClusterId> clusters,
        DateTimeOffset now
    )
    {
        IEnumerable<BoundBackup> Earlier(IEnumerable<BackupEventReport> events, bool isTested) =>
            events.Where(last => last.Version == number).Select(last => new BoundBackup(last.Part, policy, null, last.Time, isTested));

        var parts = clusters.Select(cluster => cluster.ToString()).ToHashSet();
        var current = records
            .Bound.Concat(Earlier(records.Last.Made, isTested: false))
            .Concat(Earlier(records.Last.Tested, isTested: true));
        return Judge(records, [.. current.Where(backup => backup.Policy == policy && parts.Contains(backup.Part))], parts.Count, now);
    }

    /// <summary>Of a shared key: 2f + 1 shares of one version whose holders have all stayed. Each site answers for its own.</summary>
    /// <param name="records">What the grid remembers.</param>
    /// <param name="shares">The key's policy and holders.</param>
    /// <param name="own">How many of the holders are at this site.</param>
    /// <param name="now">The time.</param>
    /// <param name="earlier">Earlier policies with the same administrators and quorum. A restore carries the changes since.</param>
    public static BackupCover OfShares(BackupRecords records, SharesReport shares, int own, DateTimeOffset now, params Hash256[] earlier)
    {
        var bound = records.Bound.Where(backup => backup.Policy == shares.Policy || earlier.Contains(backup.Policy)).ToList();
        var current = bound.FindAll(backup => !IsOutdated(backup, records, shares));
        if (current.Count == 0 && bound.Count > 0)
            return new(KeySafety.Outdated, "the holders have changed, so the backup can't be tested; it still restores", Renew);

        // A backup from before f was lowered takes more files.
        var faulty = current.Select(backup => VersionOf(backup, records)?.Faulty).Max() ?? shares.Faulty;
        var needed = BackupLife.SharesToTest(faulty);
        var cover = Judge(records, current, Math.Min(needed, own), now);
        return own >= needed
            ? cover
            : cover with
            {
                Summary = $"{cover.Summary}, at this site; it takes {needed} shares of one version from all sites",
            };
    }

    private static BackedUpVersion? VersionOf(BoundBackup backup, BackupRecords records) =>
        records.Versions?.FirstOrDefault(version => version.Hash == backup.Version);

    // Of a backup that an older silo has noted, only the key's last versions tell the holders.
    private static bool IsOutdated(BoundBackup backup, BackupRecords records, SharesReport shares)
    {
        if (VersionOf(backup, records) is not { } version)
            return shares.Outdated?.Any(outdated => outdated == backup.Version) is true;
        var then = version.Nodes.Zip(version.Devices, (node, device) => new KeyHolder(node, device));
        var now = shares.Holders.Select(holder => new KeyHolder(holder.Node, holder.Device));
        return BackupLife.IsOutdated(then, version.Faulty, now, shares.Faulty);
    }

    private static bool IsEmpty(BackupRecords records) => records.Last is { Made.IsEmpty: true, Tested.IsEmpty: true };

    private static BackupCover Judge(BackupRecords records, List<BoundBackup> current, int needed, DateTimeOffset now)
    {
        if (current.Count == 0)
            return IsEmpty(records) ? NoRecord : new(KeySafety.Outdated, "no backup is bound to the policy in force", Renew);

        // For each version, when each of its parts was last tested, the latest first. Other versions or policies don't add up.
        var versions = current
            .Where(backup => backup.IsTested)
            .GroupBy(backup => (backup.Version, backup.Policy))
            .Select(same => same.GroupBy(test => test.Part, (_, tests) => tests.Max(test => test.Time)).OrderDescending().ToList())
            .ToList();
        if (versions.Where(times => times.Count >= needed).Max(times => (DateTimeOffset?)times[needed - 1]) is { } tested)
            return now - tested > Year
                ? new(KeySafety.Overdue, "the last test of the backup is more than a year old", Test)
                : new(KeySafety.Tested, "backed up, and tested within the year", null);
        return versions is []
            ? new(KeySafety.Untested, "the backup is untested", Test)
            : new(
                KeySafety.Untested,
                $"the backup is tested in part: {versions.Max(times => times.Count)} of the {needed} files that it takes",
                Test
            );
    }
}
