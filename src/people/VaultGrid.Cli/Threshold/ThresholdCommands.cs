using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Threshold;

internal static class ThresholdCommands
{
    public static Command Group() =>
        new GroupCommand(
            "threshold",
            "What only dealt keys have: wrap keys, the dealer's manifest and signing sessions; 'key' has the rest",
            new WrapKeyCommand(),
            new KeyCreateCommand(
                "deal",
                "vaultgrid threshold deal cold --clusters 1,2,3 --threshold 2 --wrap-key wrap-1.json --wrap-key wrap-2.json --wrap-key wrap-3.json --quorum 2 --admin admin-1.pem --admin admin-2.pem --admins admins.json --authorities authorities.pem --purpose 'cold storage' --out deal.json",
                KeyCustody.Dealt
            ),
            new VerifyManifestCommand(),
            new SessionListCommand(),
            new SessionShowCommand()
        );
}
