using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Hsm;

internal static class HsmCommands
{
    public static Command Group() =>
        new GroupCommand(
            "hsm",
            "What only shared keys have: refreshing, resharing, repair and encryption; 'key' has the rest",
            new HsmValsignCommand(),
            new HsmEncCommand(),
            new HsmDecCommand(),
            new HsmGetpkCommand(),
            new HsmRefreshCommand("refresh"),
            new HsmReshareCommand("reshare"),
            new HsmRepairCommand(),
            new HsmReplaceCommand("vaultgrid hsm replace"),
            new HsmCeremonyCommand(),
            new HsmBenchCommand(),
            new KeyCreateCommand(
                "keygen",
                "vaultgrid hsm keygen vault --scheme taproot --holders 1/1,1/2,1/3 --quorum 2 --admin admin-1.pem --admin admin-2.pem --purpose 'vault of 2027' --out keygen.json",
                KeyCustody.Shared
            ),
            new HsmKeysCommand(),
            new HsmSignCommand { Hidden = true },
            new KeyPolicyCommand(
                "policy",
                "vaultgrid hsm policy vault --permit desk.pem --purpose 'a desk' --out policy.json",
                KeyCustody.Shared
            ),
            new KeyBackupCommand("vaultgrid hsm backup vault --admin admin-1.pem --admin admin-2.pem --out backups", KeyCustody.Shared),
            new KeyOpenCommand(
                "vaultgrid hsm open vault-v2-share-3.backup --admin-cert admin-1.pem --admin-key admin-1.key --out 1.piece",
                KeyCustody.Shared
            ),
            new KeyRestoreCommand(
                "restore",
                "vaultgrid hsm restore vault-v2-share-3.backup --piece 1.piece --piece 2.piece --purpose 'replaced' --out restore.json",
                KeyCustody.Shared
            ),
            new KeyDeleteCommand("delete", "vaultgrid hsm delete vault --purpose 'moved to vault-2' --out delete.json", KeyCustody.Shared)
        );
}
