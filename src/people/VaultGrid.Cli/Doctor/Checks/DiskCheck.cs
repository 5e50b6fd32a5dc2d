using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>The volumes of the nodes' stores and of a silo's SQLite files have room.</summary>
internal static class DiskCheck
{
    private const long Least = 1L << 30;

    public static IEnumerable<Finding> Examine(SiteSurvey site) => site.EachSilo(OfSilo).Concat(site.EachNode(OfNode));

    private static Finding OfSilo(string subject, HostStatus silo) =>
        silo.Disk is { } disk
            ? Judge(subject, disk, "enlarge the volume, or keep less history")
            : Finding.Ok(subject, "no files of its own; PostgreSQL's disk isn't part of this check");

    private static Finding OfNode(string subject, HostStatus node) =>
        node.Disk is { } disk
            ? Judge(subject, disk, "enlarge the volume, or give the enclave --audit-limit: it stops when the volume is full")
            : Finding.Unchecked(subject, "its enclave can't measure the volume", "watch the volume on its host");

    private static Finding Judge(string subject, DiskStatus disk, string wayOut)
    {
        if (!HostFacts.IsLow(disk.FreeBytes, disk.TotalBytes))
            return Finding.Ok(subject, "enough room");
        var cause = $"{disk.FreeBytes >> 20} MiB left of {disk.TotalBytes >> 20}";
        return disk.FreeBytes < Math.Min(disk.TotalBytes / 20, Least)
            ? Finding.Failed(subject, cause, wayOut)
            : Finding.Warning(subject, cause, wayOut);
    }
}
