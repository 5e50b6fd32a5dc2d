namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    /// <summary>Adds this process as the relay.</summary>
    public static GridHosts ToStatus(HostsReport report) =>
        ToStatus(report, new HostStatus("relay") { Version = Version, Time = TimeProvider.System.GetUtcNow() });

    public static GridChecks ToStatus(ChecksReport report) => new([.. report.Findings.Select(ToStatus)]);

    private static partial GridHosts ToStatus(HostsReport report, HostStatus relay);

    [MapperIgnoreSource(nameof(HostReport.StalledJobs))]
    private static partial HostStatus ToStatus(HostReport report);

    private static CheckStatus ToStatus(CheckFinding finding) =>
        new(finding.Check, finding.Status.ToString().ToLowerInvariant(), finding.Subject, finding.Cause)
        {
            WayOut = finding.WayOut,
            Account = finding.Account,
            Chain = finding.Chain,
        };
}
