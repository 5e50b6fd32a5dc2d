namespace VaultGrid.Cli.Keys;

internal static class KeyCommands
{
    public static Command Group() =>
        new GroupCommand(
            "key",
            "Keys of every custody: create, move, list, show, sign, change the policy, back up, restore, recover, delete",
            new KeyCreateCommand(
                "create",
                """
                vaultgrid key create treasury --cluster 1 --quorum 2 --admin admin-1.pem --admin admin-2.pem --purpose 'treasury of 2027' --out create.json
                vaultgrid key create vault --custody shared --holders 1/1,1/2,1/3 --faulty 1 --quorum 2 --admin admin-1.pem --admin admin-2.pem --purpose 'vault of 2027' --out create.json
                vaultgrid key create cold --custody dealt --clusters 1,2,3 --threshold 2 --wrap-key wrap-1.json --wrap-key wrap-2.json --wrap-key wrap-3.json --quorum 2 --admin admin-1.pem --admin admin-2.pem --admins admins.json --authorities authorities.pem --purpose 'cold storage' --out deal.json
                vaultgrid key create 7d9b1c4e-… --custody domain --chain 3f0c… --kind ed25519 --out domain.json
                """
            ),
            new KeyMoveCommand(),
            new KeyListCommand(),
            new KeyShowCommand("vaultgrid key show 1/treasury"),
            new KeySignCommand(),
            new KeyPolicyCommand("policy", "vaultgrid key policy 1/treasury --quorum 3 --purpose 'three sign' --out policy.json"),
            new GroupCommand("payee", "Change a key's payees; open requests stay open", new PayeeAddCommand(), new PayeeRemoveCommand()),
            new KeyPriceCommand(),
            new KeyFreezeCommand(),
            new KeyUnfreezeCommand(),
            new KeyChangesCommand(),
            new KeyBackupCommand(
                """
                vaultgrid key backup 1/treasury --request backup.json --approval 1.approval --approval 2.approval --admin admin-1.pem --admin admin-2.pem --out treasury.backup
                vaultgrid key backup vault --admin admin-1.pem --admin admin-2.pem --out shares
                """
            ),
            new KeyOpenCommand(
                "vaultgrid key open treasury.backup --node 1/1 --admin-cert admin-1.pem --admin-key admin-1.key --out 1.piece"
            ),
            new KeyRestoreCommand(
                "restore",
                """
                vaultgrid key restore treasury.backup --node 1/1 --piece 1.piece --piece 2.piece --purpose 'all nodes were lost' --out restore.json
                vaultgrid key restore vault-v1-share-1.backup vault-v1-share-2.backup --purpose 'two nodes were lost' --out restore.json
                """
            ),
            new Recovering.KeyRecoverCommand(),
            new KeyDeleteCommand("delete", "vaultgrid key delete 1/treasury --purpose 'moved to treasury-2' --out delete.json"),
            new KeyAccountsCommand(),
            new KeyXpubCommand(),
            new KeyLimitsCommand(),
            new KeyPasskeysCommand(),
            new Approvers.KeyEnrolCommand(),
            new KeyAuditCommand()
        );
}
