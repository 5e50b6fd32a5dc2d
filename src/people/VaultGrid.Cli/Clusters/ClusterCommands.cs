namespace VaultGrid.Cli.Clusters;

internal static class ClusterCommands
{
    public static Command Group() =>
        new GroupCommand(
            "cluster",
            "Vault clusters: members, keys, synchronisation",
            new ClusterCreateCommand(),
            new ClusterPinCommand(),
            new ClusterMembershipCommand(),
            new ClusterStatusCommand(),
            new ClusterKeysCommand { Hidden = true },
            new ClusterSyncCommand(),
            new ClusterAuditCommand(),
            new ClusterAssignCommand()
        );
}
