using VaultGrid.Client.Device;

namespace VaultGrid.Cli.UserDevices;

/// <summary>Which account of a user's key is meant.</summary>
internal static class DevicePaths
{
    public const int AccountDepth = 3;

    public static Option<DerivationPath?> Option() =>
        Inputs.Path(
            "The account [default: m/44'/60'/0'/0/0, for a PSBT m/84'/0'/0'; in shares m/44/60/0/0/0 for ecdsa, "
                + "m/86/0/0/0/0 for taproot, for a PSBT m/86/0/0]"
        );

    public static DerivationPath Of(RemoteKey key, DerivationPath? given, bool isPsbt = false)
    {
        if (given is null)
        {
            return DerivationPath
                .Parse(
                    key.View.Algorithm switch
                    {
                        SigningAlgorithm.Ed25519 => "m",
                        SigningAlgorithm.Taproot => isPsbt ? "m/86/0/0" : "m/86/0/0/0/0",
                        _ when key.View.IsShared => $"{EvmPaths.FirstNonHardened}",
                        _ => isPsbt ? "m/84'/0'/0'" : $"{EvmPaths.FirstHardened}",
                    }
                )
                .Value;
        }

        return key.View.IsShared && given.Steps.ContainsAnyInRange(DerivationPath.Hardened, uint.MaxValue)
            ? throw CommandEndedException.Usage(
                $"'{key.View.Name}' is a key in shares, which has no hardened paths",
                $"leave out the apostrophes, as in {Of(key, null, isPsbt)}"
            )
            : given;
    }
}
