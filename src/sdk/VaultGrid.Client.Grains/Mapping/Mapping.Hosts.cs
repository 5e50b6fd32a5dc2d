namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    /// <summary>Adds this process as the relay.</summary>
    public static GridHosts ToStatus(HostsReport report) =>
        ToStatus(report, new HostStatus("relay") { Version = Version, Time = TimeProvider.System.GetUtcNow() });

    private static partial GridHosts ToStatus(HostsReport report, HostStatus relay);
}
