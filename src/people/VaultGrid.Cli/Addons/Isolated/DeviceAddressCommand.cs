using VaultGrid.Cli.Keys;
using VaultGrid.Client.Device;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceAddressCommand : NodesCommand
{
    private readonly Argument<string> _key = DeviceCommands.Key();
    private readonly Option<DerivationPath?> _path = DevicePaths.Option();

    public DeviceAddressCommand()
        : base("address", "Show the address and public keys of an account of your key", "vaultgrid device address savings") =>
        ListLast(Node);

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var key = await FindAsync(run, device, _key);
        var path = DevicePaths.Of(key, run.Get(_path));
        var account = key.View.Algorithm == SigningAlgorithm.Ed25519 ? null : await device.DeriveAsync(key, path, run.Cancellation).OrEnd();
        if (account is null)
            await device.ConfirmAsync(key, run.Cancellation).OrEnd();
        var wallet =
            account is not null && path.Depth == DevicePaths.AccountDepth && TypeOf(key, path) is { } type
                ? new WalletAccount(
                    path,
                    type,
                    BitcoinAccount.NetworkOf(path),
                    account,
                    (await device.DeriveAsync(key, DerivationPath.Master, run.Cancellation).OrEnd()).Fingerprint,
                    HasChange: true
                )
                : null;
        return DeviceText.Fields(
            new()
            {
                ["path"] = path.ToString(),
                ["address"] = account is null ? null : AddressOf(key, path, account.PublicKey),
                ["publicKey"] = Hex.Encode(account is null ? key.AccountAt(path).OrEnd().Encoded : account.PublicKey.Compressed),
                ["xpub"] = account?.ToString(),
                ["receivingDescriptor"] = wallet?.Receiving,
                ["changeDescriptor"] = wallet?.Change,
            }
        );
    }

    private static BitcoinAccountType? TypeOf(RemoteKey key, DerivationPath path) =>
        BitcoinAccount.TypeOf(path) is { } type
        && (!key.View.IsShared || (key.View.Algorithm, type) is (SigningAlgorithm.Taproot, BitcoinAccountType.P2tr))
            ? type
            : null;

    // Only an address from which the key can pay is shown.
    private static string? AddressOf(RemoteKey key, DerivationPath path, PublicKey account) =>
        TypeOf(key, path) switch
        {
            { } type when path.Steps is [_, _, _, 0 or 1, < DerivationPath.Hardened] => type.AddressOf(
                    account,
                    BitcoinAccount.NetworkOf(path)
                )
                .ToString(),
            null when key.View.Algorithm == SigningAlgorithm.EcdsaSecp256k1 => EthereumAddress.Of(account).ToString(),
            _ => null,
        };
}
