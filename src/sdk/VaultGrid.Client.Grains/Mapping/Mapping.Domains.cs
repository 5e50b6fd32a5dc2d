namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    public static partial CallDomain ToCommand(DomainCall call);

    public static partial DomainListing ToQuery(DomainQuery query);

    public static partial DomainAnswer ToStatus(DomainResult result);

    public static partial SessionKeyStatus ToStatus(SessionKeyReport report);

    [MapProperty(nameof(DomainReport.Kind), nameof(DomainStatus.Kind), Use = nameof(MasterKeyKindName))]
    [MapperIgnoreSource(nameof(DomainReport.Keys)), MapperIgnoreSource(nameof(DomainReport.SealedKeys))]
    [MapperIgnoreTarget(nameof(DomainStatus.Document))]
    public static partial DomainStatus ToStatus(DomainReport report);

    public static DomainStatus ToStatus(WholeDomain domain) => ToStatus(domain.Report) with { Document = domain.Document };

    [MapProperty(nameof(DomainPage.Domains), nameof(Page<>.Items))]
    public static partial Page<DomainStatus> ToPage(DomainPage page);

    private static string MasterKeyKindName(byte kind) => MasterKeyKinds.Name((MasterKeyKind)kind);
}
