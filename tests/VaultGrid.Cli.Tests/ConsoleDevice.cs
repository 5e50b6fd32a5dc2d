using System.Text.Json;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Dpk;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests;

/// <summary>For the console's page of devices: a registry, and an installed device whose fee is paid.</summary>
internal static class ConsoleDevice
{
    /// <summary>Tells the browser's tests of it in device.json, and returns the name server that their key manager asks.</summary>
    public static async Task<LocalNameServer> PrepareAsync(LocalVaultGrid grid, LocalChain chain, CancellationToken cancellationToken)
    {
        var directory = grid.Ceremony.Directory;
        await using var registry = new LocalRegistry(chain, directory);
        await registry.DeployAsync(
            (await registry.CreateOwnerAsync(grid, KeyId.Parse("dpk"), cancellationToken)).Address,
            cancellationToken
        );
        using var device = DeviceModule.Install(Path.Combine(directory, "dpk-device"), registry.Network).Value;
        await chain.TransactAsync(
            device.Registry.Contract.PayFee(device.Id, device.Wallet, EtherAmount.WeiPerEther / 100),
            cancellationToken
        );

        var names = new LocalNameServer();
        var manage = $"dpk manage dpk-device --cluster 1 --fee 0.01 --listen {registry.Network.Manager} --resolver {names.Endpoint}";
        await File.WriteAllTextAsync(
            Path.Combine(directory, "device.json"),
            JsonSerializer.Serialize(
                new
                {
                    identity = $"{device.Id}",
                    wallet = $"{device.Wallet}",
                    manage,
                }
            ),
            cancellationToken
        );
        return names;
    }
}
