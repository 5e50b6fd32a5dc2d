namespace VaultGrid.Client.Operations;

/// <summary>Every operation that a relay serves, in the order of the OpenAPI document.</summary>
internal static class OperationTable
{
    private static readonly OperationGroup[] Groups =
    [
        GridOperations.Group,
        ClusterOperations.Group,
        NodeOperations.Group,
        AuthorityOperations.Group,
        RequestOperations.Group,
        ClusterKeyOperations.Group,
        DoorOperations.Group,
        SessionOperations.Group,
        TrustOperations.Group,
        ChainOperations.Group,
        OperatorOperations.Group,
        DeviceOperations.Group,
        DomainOperations.Group,
        AuditOperations.Group,
        StatementOperations.Group,
        SharedKeyOperations.Group,
        EventOperations.Group,
        WebhookOperations.Group,
        WalletOperations.Group,
        DepositOperations.Group,
        SweepOperations.Group,
        ScreeningOperations.Group,
        BatchOperations.Group,
        ReconciliationOperations.Group,
        ExpiryOperations.Group,
        FreezeOperations.Group,
        SafetyOperations.Group,
    ];

    public static IEnumerable<IOperation> All => Groups.SelectMany(group => group.Operations);
}
