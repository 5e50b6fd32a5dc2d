using VaultGrid.Chain;
using VaultGrid.LocalGrid;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Nodes were replaced one by one without a refresh, and the database has no account, as after its loss.</summary>
public sealed class ReplacedNodesTests
{
    private const string Funds = "funds";

    private static readonly AccountOpening Hot = new()
    {
        Name = "hot",
        Chain = "local",
        Cluster = VaultSite.Cluster,
    };

    private static readonly AccountOpening OfSharedKey = Hot with { KeyId = KeyId.Parse(Funds), Path = "m/0/0" };

    [Theory, InlineData(2, false), InlineData(3, true)]
    public async Task First_account_holds_the_wallet_where_no_first_holder_is_left(int replaced, bool isHeld)
    {
        await using var site = await StartAsync(nodes: 3);
        await ReplaceHoldersAsync(site, await MakeKeyAsync(site), replaced);

        await OpenAsync(site, OfSharedKey);

        await AssertHeldAsync(site, isHeld);
    }

    [Fact]
    public async Task Nodes_that_only_missed_a_refresh_hold_nothing()
    {
        await using var site = await StartAsync(nodes: 4);
        var key = await MakeKeyAsync(site);
        foreach (var enclave in site.Enclaves)
        {
            await enclave.KillAsync();
            _ = await site.DoAsync(site.RefreshShared(await site.VersionAsync(key)));
            await enclave.StartAsync();
            await VaultSite.UntilAsync("its share is repaired", async () =>
            {
                _ = await site.Grid.SharedKeys.RepairAsync(key, enclave.Node, VaultSite.Cancellation);
                var holders = (await site.Grid.SharedKeys.GetAsync(key, VaultSite.Cancellation)).Value.Holders;
                return holders.All(holder => holder.State == "held");
            });
        }

        await OpenAsync(site, OfSharedKey);

        await AssertHeldAsync(site, isHeld: false);
    }

    [Fact]
    public async Task Node_that_is_away_at_the_first_opening_counts_as_no_first_holder()
    {
        await using var site = await StartAsync(nodes: 3);
        var key = await MakeKeyAsync(site);
        var backup = await site.BackUpDatabaseAsync();
        await ReplaceHoldersAsync(site, key, 3);
        await site.Enclaves[2].KillAsync();
        await site.RestoreDatabaseAsync(backup);

        await OpenAsync(site, OfSharedKey);
        await site.Enclaves[2].StartAsync();
        await VaultSite.UntilAsync("every node is read", async () => !Names(await RepairAsync(site), "doesn't answer"));

        await AssertHeldAsync(site, isHeld: true);
    }

    [Fact]
    public async Task Backup_from_before_the_first_account_holds_the_wallet_where_all_nodes_are_new()
    {
        await using var site = await StartAsync(nodes: 2);
        await site.Grid.GetAuditLogAsync(VaultSite.Cluster, VaultSite.Cancellation);
        var backup = await site.BackUpDatabaseAsync();
        foreach (var enclave in site.Enclaves)
        {
            await enclave.KillAsync();
            enclave.Fresh();
            await enclave.StartAsync();
            await site.CertifyAsync(enclave.Node);
        }

        await site.RestoreDatabaseAsync(backup);
        await OpenAsync(site, Hot with { OwnKey = "0x8617E340B3D01FA5F11F306F4090FD50E238070D" });

        await AssertHeldAsync(site, isHeld: true);
    }

    private static Task<VaultSite> StartAsync(int nodes)
    {
        var chain = new ChainSettings { ChainId = 31337, Nodes = [new() { Url = new Uri("http://127.0.0.1:1") }] };
        return VaultSite.StartClustersAsync(
            1,
            nodes,
            null,
            [.. ChainConfiguration.Of("local", chain).Select(setting => (setting.Key, setting.Value))]
        );
    }

    private static async Task<Hash256> MakeKeyAsync(VaultSite site)
    {
        var (request, policy) = site.GenerateShared(Funds, KeyKind.Ecdsa);
        return (await site.DoAsync(request, policy.ToUtf8())).Key!.Value;
    }

    private static async Task ReplaceHoldersAsync(VaultSite site, Hash256 key, int count)
    {
        foreach (var node in site.Enclaves.Take(count).Select(enclave => enclave.Node))
            _ = await site.DoAsync(site.ReplaceShared(key, node, await site.ReplaceDeviceAsync(node)));
    }

    private static async Task OpenAsync(VaultSite site, AccountOpening opening) =>
        Assert.Null((await site.Grid.Wallet.OpenAccountAsync(opening, VaultSite.Cancellation)).Refusal);

    private static async Task AssertHeldAsync(VaultSite site, bool isHeld)
    {
        var repair = await RepairAsync(site);
        Assert.Equal(isHeld, repair.IsHeld);
        Assert.Equal(isHeld, Names(repair, "may be lost with its nodes"));
    }

    private static async Task<WalletRepairStatus> RepairAsync(VaultSite site) =>
        (await site.Grid.Wallet.RepairAsync(new WalletRepairOrder(), VaultSite.Cancellation)).Value;

    private static bool Names(WalletRepairStatus repair, string lack) =>
        repair.Lacks.Any(named => named.Contains(lack, StringComparison.Ordinal));
}
