using VaultGrid.LocalGrid;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>An account whose key has left the cluster in which it was opened.</summary>
public sealed class ResharedAccountTests
{
    [Fact, Slow]
    public async Task Account_is_verified_by_the_keys_new_holders()
    {
        var token = VaultSite.Cancellation;
        var options = new LocalGridOptions
        {
            Clusters = 2,
            Nodes = 3,
            Chain = new(),
            StepTimeout = TimeSpan.FromMinutes(3),
            Settings = PatientSilos.Settings,
        };
        await using var grid = await LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, token);
        var (keys, name) = (grid.SharedKeys, KeyId.Parse("moving"));
        var key = await keys.GenerateAsync(name, KeyKind.Ecdsa, keys.Holders(3, 1), token);
        var opening = new AccountOpening
        {
            Name = "moving",
            Chain = LocalVaultGrid.ChainName,
            Cluster = VaultSite.Cluster,
            KeyId = name,
            Path = "m/0/0",
        };
        var account = (await grid.Client.Wallet.OpenAccountAsync(opening, token)).Value;
        var pins = new GridPins(PinSet.Of(grid.Ceremony.AdminsPolicy.Hash()));
        var verifier = new GridVerifier(grid.Client, pins, new(grid.Ceremony.Trusted()), TimeProvider.System);
        Assert.Null((await verifier.VerifyOpenedAsync(opening, account, token)).Refusal);

        await keys.ReshareAsync(key, HolderSet.Of(grid.Nodes.Skip(3).Select(node => node.Id), 1).Value, token);
        var atHome = (await grid.Client.Wallet.GetAccountAsync("moving", token)).Value;
        await VaultSite.UntilAsync("no first holder speaks for the key", async () =>
            (await verifier.GetExtendedKeyAsync(key.Key, atHome.Clusters, DerivationPath.Master, token)).Refusal is not null
        );

        Assert.Null((await verifier.VerifyAccountAsync("moving", atHome, token)).Refusal);
        Assert.Null((await OwnCallPayer.OpenAsync(grid.Client, grid.Identity, "moving", verifier, token)).Refusal);
        Assert.NotNull((await verifier.VerifyAccountAsync("moving", atHome with { Path = "m/0/1" }, token)).Refusal);
    }
}
