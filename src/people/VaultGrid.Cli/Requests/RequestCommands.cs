using VaultGrid.Cli.Clusters;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Rights;
using VaultGrid.Cli.Trusts;

namespace VaultGrid.Cli.Requests;

internal static class RequestCommands
{
    public static Command Group() =>
        new GroupCommand(
            "request",
            "Requests for approval: write, look at, file, carry out",
            New(),
            new RequestShowCommand(),
            new RequestSubmitCommand(),
            new RequestExecuteCommand(),
            new RequestStatusCommand(),
            new RequestFetchCommand(),
            new RequestListCommand()
        );

    private static GroupCommand New() =>
        new(
            "new",
            "Write a request",
            new SignEthereumCommand(),
            new SignTypedDataCommand(),
            new SignPersonalCommand(),
            new SignPsbtCommand(),
            new SignBitcoinMessageCommand(),
            new SignSolanaCommand(),
            new SignDigestCommand(),
            new SignTaprootCommand(),
            new SignMessageCommand(),
            new KeyCreateCommand(
                "create-key",
                "vaultgrid request new create-key treasury --cluster 1 --quorum 2 --admin admin-1.pem --admin admin-2.pem --purpose 'treasury' --out create.json",
                KeyCustody.Copied
            ),
            new KeyPolicyCommand(
                "change-policy",
                "vaultgrid request new change-policy treasury --cluster 1 --quorum 2 --admin admin-1.pem --admin admin-2.pem --purpose 'admin 3 left' --out policy.json"
            )
            {
                Hidden = true,
            },
            new KeyDeleteCommand(
                "delete-key",
                "vaultgrid request new delete-key treasury --cluster 1 --purpose 'moved to treasury-2' --out delete.json"
            )
            {
                Hidden = true,
                OnlyWrites = true,
            },
            new BackupKeyCommand(),
            new KeyRestoreCommand(
                "restore-key",
                "vaultgrid request new restore-key treasury.backup --node 1/1 --piece 1.piece --piece 2.piece --purpose 'all nodes were lost' --out restore.json",
                KeyCustody.Copied
            ),
            new ChangeAdminsCommand(),
            new ChangeRootCommand(),
            new ChangeMembershipCommand(),
            new ChangeRightsCommand("change-rights", "vaultgrid request new change-rights"),
            new RetireNodeCommand("retire-node", "vaultgrid request new retire-node 1/3 --purpose 'hardware replaced' --out retire.json"),
            new RestoreNodeCommand(
                "restore-node",
                "vaultgrid request new restore-node 1/3 --purpose 'restored from backup' --out restore.json"
            ),
            new HsmReplaceCommand("vaultgrid request new repair-share"),
            new ClearAlarmsCommand(),
            new BootstrapTrustCommand()
        );
}
