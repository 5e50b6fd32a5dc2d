using VaultGrid.Chain;
using VaultGrid.LocalGrid;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Nodes were replaced one by one without a refresh, and the database has no account, as after its loss.</summary>
public sealed class ReplacedNodesTests
{
    [Theory, InlineData(2, false), InlineData(3, true)]
    public async Task First_account_holds_the_wallet_where_no_first_holder_is_left(int replaced, bool isHeld)
    {
        var chain = new ChainSettings { ChainId = 31337, Nodes = [new() { Url = new Uri("http://127.0.0.1:1") }] };
        await using var site = await VaultSite.StartClustersAsync(
            1,
            3,
            null,
            [.. ChainConfiguration.Of("local", chain).Select(setting => (setting.Key, setting.Value))]
        );
        var (request, policy) = site.GenerateShared("funds", KeyKind.Ecdsa);
        var key = (await site.DoAsync(request, policy.ToUtf8())).Key!.Value;
        foreach (var node in site.Enclaves.Take(replaced).Select(enclave => enclave.Node))
            _ = await site.DoAsync(site.ReplaceShared(key, node, await site.ReplaceDeviceAsync(node)));

        var opening = new AccountOpening
        {
            Name = "hot",
            Chain = "local",
            Cluster = VaultSite.Cluster,
            KeyId = policy.KeyId,
            Path = "m/0/0",
        };
        Assert.Null((await site.Grid.Wallet.OpenAccountAsync(opening, VaultSite.Cancellation)).Refusal);

        var repair = (await site.Grid.Wallet.RepairAsync(new WalletRepairOrder(), VaultSite.Cancellation)).Value;
        Assert.Equal(isHeld, repair.IsHeld);
        Assert.Equal(isHeld, repair.Lacks.Any(lack => lack.Contains("may be lost with its nodes", StringComparison.Ordinal)));
    }
}
