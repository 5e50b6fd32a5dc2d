namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    public static partial ProvisionNode ToCommand(NodeProvisioning provisioning);

    public static partial CertificateRequest ToStatus(ProvisionedNode provisioned);

    public static partial DeviceStatement ToStatus(NodeStatement statement);

    [UserMapping(Default = true)]
    public static NodeStatus ToStatus(NodeReport report) =>
        Copy(report) with
        {
            StoreVersion = report.LastSeen is null ? null : report.StoreVersion,
            MembershipNumber = report.Membership is null ? null : report.MembershipNumber,
        };

    [MapperIgnoreSource(nameof(NodeReport.AdminsNumber)), MapperIgnoreSource(nameof(NodeReport.RootChanges))]
    private static partial NodeStatus Copy(NodeReport report);

    [MapperIgnoreSource(nameof(HeldKeyReport.Kind))]
    private static partial NodeKey ToStatus(HeldKeyReport key);
}
