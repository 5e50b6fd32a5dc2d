using System.CommandLine;

namespace VaultGrid.Cli.Keys;

internal static class KeyCommands
{
    public static Command Group() =>
        new GroupCommand(
            "key",
            "Cluster keys: creation, accounts, policies, deletion, backups",
            new CreateKeyCommand(
                "create",
                "vaultgrid key create treasury --cluster 1 --quorum 2 --admin admin-1.pem --admin admin-2.pem --purpose 'treasury of 2027' --out create.json"
            ),
            new KeyListCommand(),
            new KeyShowCommand(),
            new KeyPasskeysCommand(),
            new KeyAccountsCommand(),
            new KeyXpubCommand(),
            new ChangePolicyCommand(
                "policy",
                "vaultgrid key policy treasury --cluster 1 --quorum 3 --admin admin-1.pem --admin admin-2.pem --admin admin-3.pem --purpose 'three sign' --out policy.json"
            ),
            new DeleteKeyCommand("delete", "vaultgrid key delete treasury --cluster 1 --purpose 'moved to treasury-2' --out delete.json"),
            new KeyBackupCommand(),
            new KeyOpenCommand(),
            new KeyRestoreCommand(
                "restore",
                "vaultgrid key restore treasury.backup --node 1/1 --piece 1.piece --piece 2.piece --purpose 'all nodes were lost' --out restore.json"
            ),
            new KeyAuditCommand()
        );
}
