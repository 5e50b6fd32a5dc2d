using System.CommandLine;
using VaultGrid.Client.Device;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceAddressCommand : UnlockedCommand
{
    private const int AddressDepth = 5;

    private readonly Argument<string> _key = DeviceCommands.Key();
    private readonly Option<DerivationPath?> _path = Inputs.Path("The account [default: m/44'/60'/0'/0/0; of a key in shares m]");

    public DeviceAddressCommand()
        : base("address", "Show the address and public keys of an account of your key", "vaultgrid device address savings") => Takes(_key, _path, Node);

    public static DerivationPath UsualPath(RemoteKey key) => key.View.IsShared ? DerivationPath.Master : DerivationPath.Parse("m/44'/60'/0'/0/0").Value;

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var key = await FindAsync(run, device, _key);
        var path = run.Get(_path) ?? UsualPath(key);
        var account = key.View.Algorithm == SigningAlgorithm.Ed25519 ? null : await device.DeriveAsync(key, path, run.Cancellation).OrEnd();
        if (account is null) await device.ConfirmAsync(key, run.Cancellation).OrEnd();
        return DeviceText.Fields(new()
        {
            ["path"] = path.ToString(),
            ["address"] = account is null ? null : AddressOf(key, path, account.PublicKey),
            ["publicKey"] = Hex.Encode(account is null ? key.AccountAt(path).OrEnd().Encoded : account.PublicKey.Compressed),
            ["xpub"] = account?.ToString(),
        });
    }

    // A Bitcoin account as a whole has an xpub and no address.
    private static string? AddressOf(RemoteKey key, DerivationPath path, PublicKey account) =>
        key.View.IsShared ? BitcoinAccountType.P2tr.AddressOf(account, BitcoinNetwork.Mainnet).ToString()
        : BitcoinAccount.TypeOf(path) is not { } type ? EthereumAddress.Of(account).ToString()
        : path.Depth == AddressDepth ? type.AddressOf(account, BitcoinAccount.NetworkOf(path)).ToString()
        : null;
}
