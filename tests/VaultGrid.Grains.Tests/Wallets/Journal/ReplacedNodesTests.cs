using VaultGrid.Chain;
using VaultGrid.LocalGrid;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Nodes were replaced one by one, and the database is lost or restored.</summary>
public sealed class ReplacedNodesTests
{
    private const string Funds = "funds",
        Paid = "WD-1",
        Missed = "WD-2";

    private static readonly AccountOpening Hot = new()
    {
        Name = "hot",
        Chain = "local",
        Cluster = VaultSite.Cluster,
    };

    private static readonly AccountOpening OfSharedKey = Hot with { KeyId = KeyId.Parse(Funds), Path = "m/0/0" };
    private static readonly AccountOpening OfOwnKey = Hot with { OwnKey = "0x8617E340B3D01FA5F11F306F4090FD50E238070D" };

    [Theory, InlineData(1, false), InlineData(2, true)]
    public async Task First_account_holds_the_wallet_where_most_logs_are_younger_than_the_key(int replaced, bool isHeld)
    {
        await using var site = await StartAsync(nodes: 3);
        await ReplaceHoldersAsync(site, await MakeKeyAsync(site), replaced);
        await site.EmptyDatabaseAsync();

        await OpenAsync(site, OfSharedKey);

        await AssertHeldAsync(site, isHeld);
    }

    [Fact]
    public async Task Nodes_that_were_all_replaced_hold_nothing_while_the_database_has_their_first_logs()
    {
        await using var site = await StartAsync(nodes: 3);
        var key = await MakeKeyAsync(site);
        await site.Grid.GetAuditLogAsync(VaultSite.Cluster, VaultSite.Cancellation);
        await ReplaceHoldersAsync(site, key, 3);

        await OpenAsync(site, OfSharedKey);

        await AssertHeldAsync(site, isHeld: false);
    }

    [Fact]
    public async Task Nodes_that_got_their_shares_by_resharing_are_new_too()
    {
        await using var site = await StartAsync(nodes: 4);
        var key = await MakeKeyAsync(site);
        var nodes = site.Enclaves.Select(enclave => enclave.Node).ToList();
        foreach (var node in nodes)
        {
            _ = await site.DoAsync(site.ReshareShared(await site.VersionAsync(key), [.. nodes.Except([node])]));
            await site.ReplaceDeviceAsync(node);
        }

        await site.EmptyDatabaseAsync();
        await OpenAsync(site, OfSharedKey);

        await AssertHeldAsync(site, isHeld: true);
    }

    [Fact]
    public async Task Last_old_node_that_is_lost_with_the_database_and_starts_empty_lets_no_id_be_paid_again()
    {
        await using var wallet = new WalletSite();
        var (site, account, opening) = await PayAsync(wallet);
        await site.ReplaceDeviceAsync(site.Enclave("1/2").Node);
        await site.Enclave("1/1").StartEmptyAsync();
        await site.EmptyDatabaseAsync();

        await OpenAsync(site, opening);

        await AssertRefusedAsync(account);

        // The operator's word stands for the key's later accounts.
        Assert.False((await RepairAsync(site, acceptsLacks: true)).IsHeld);
        await OpenAsync(site, opening with { Name = "later", Path = "m/44'/60'/0'/0/999" });
        await AssertHeldAsync(site, isHeld: false);
    }

    [Fact]
    public async Task Last_old_node_that_missed_a_note_lets_no_id_be_paid_again()
    {
        await using var wallet = new WalletSite();
        var (site, account, opening) = await PayAsync(wallet);
        await PayWithoutFirstNodeAsync(site, account);
        await SynchroniseAsync(site);
        await site.ReplaceDeviceAsync(site.Enclave("1/2").Node);
        await site.EmptyDatabaseAsync();

        await OpenAsync(site, opening);

        await AssertHeldAsync(site, isHeld: true);
    }

    [Theory, InlineData(true, "are new"), InlineData(false, "without the logs of the nodes 1/2, 1/3")]
    public async Task Survivor_that_missed_a_note_lets_no_id_be_paid_again_after_a_restore(bool areCertified, string refusal)
    {
        await using var wallet = new WalletSite { Nodes = 3 };
        var (site, account, _) = await PayAsync(wallet);
        await site.Grid.GetAuditLogAsync(VaultSite.Cluster, VaultSite.Cancellation);
        var backup = await site.BackUpDatabaseAsync();
        await PayWithoutFirstNodeAsync(site, account);
        SiteEnclave[] lost = [site.Enclave("1/2"), site.Enclave("1/3")];
        await Task.WhenAll(lost.Select(enclave => enclave.StartEmptyAsync()));

        await site.RestoreDatabaseAsync(backup);
        if (areCertified)
        {
            await Task.WhenAll(lost.Select(enclave => site.CertifyAsync(enclave.Node)));
            await SynchroniseAsync(site);
        }

        Assert.Contains(refusal, (await account.TryAsync(account.Order(Missed))).Refusal?.Detail, StringComparison.Ordinal);
        Assert.True((await RepairAsync(site)).IsHeld);
    }

    [Fact]
    public async Task Node_whose_disk_was_put_back_counts_as_lost()
    {
        await using var wallet = new WalletSite { Nodes = 3 };
        var (site, account, _) = await PayAsync(wallet);
        var (older, lost) = (site.Enclave("1/2"), site.Enclave("1/3"));
        await older.KillAsync();
        var disk = older.Copy();
        await older.StartAsync();
        await SynchroniseAsync(site);
        await account.PayAsync(account.Order("after-the-copy"), Final);
        await site.Grid.GetAuditLogAsync(VaultSite.Cluster, VaultSite.Cancellation);
        var backup = await site.BackUpDatabaseAsync();
        await PayWithoutFirstNodeAsync(site, account);

        await older.KillAsync();
        older.PutBack(disk);
        await older.StartAsync();
        await lost.StartEmptyAsync();
        await site.RestoreDatabaseAsync(backup);
        await site.CertifyAsync(lost.Node);
        await site.Grid.GetAuditLogAsync(VaultSite.Cluster, VaultSite.Cancellation);

        await AssertRefusedAsync(account, Missed);
    }

    [Fact]
    public async Task Cluster_that_is_away_while_another_opens_the_first_account_lets_no_id_be_paid_again()
    {
        await using var wallet = new WalletSite();
        var (site, account, opening) = await PayAsync(wallet);
        SiteEnclave[] cluster = [site.Enclave("1/1"), site.Enclave("1/2")];
        foreach (var enclave in cluster)
            await site.ReplaceDeviceAsync(enclave.Node);
        await Task.WhenAll(cluster.Select(enclave => enclave.KillAsync()));
        await site.EmptyDatabaseAsync();
        await OpenAsync(site, OfOwnKey with { Cluster = new ClusterId(2) });

        await Task.WhenAll(cluster.Select(enclave => enclave.StartAsync()));
        await SynchroniseAsync(site);
        await OpenAsync(site, opening);

        await AssertRefusedAsync(account);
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
            await enclave.StartEmptyAsync();
            await site.CertifyAsync(enclave.Node);
        }

        await site.RestoreDatabaseAsync(backup);
        await OpenAsync(site, OfOwnKey);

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
        var key = (await site.DoAsync(request, policy.ToUtf8())).Key!.Value;
        await LetKeyAgeAsync();
        return key;
    }

    // A key's birth is dated in whole seconds.
    private static Task LetKeyAgeAsync() => Task.Delay(TimeSpan.FromSeconds(1), VaultSite.Cancellation);

    private static async Task<(VaultSite Site, TestAccount Account, AccountOpening Opening)> PayAsync(WalletSite wallet)
    {
        await wallet.InitializeAsync();
        var account = await wallet.OpenAsync();
        await account.PayAsync(account.Order(Paid), Final);
        await LetKeyAgeAsync();
        var path = (await wallet.Wallet.GetAccountAsync(account.Name, VaultSite.Cancellation)).Value.Path;
        return (wallet.Site, account, Hot with { Name = account.Name, KeyId = VaultSite.Treasury, Path = path });
    }

    private static async Task PayWithoutFirstNodeAsync(VaultSite site, TestAccount account)
    {
        await site.Enclave("1/1").KillAsync();
        await account.PayAsync(account.Order(Missed), Final);
        await site.Enclave("1/1").StartAsync();
    }

    private static async Task AssertRefusedAsync(TestAccount account, string id = Paid) =>
        Assert.Contains("are new", (await account.TryAsync(account.Order(id))).Refusal?.Detail, StringComparison.Ordinal);

    private static async Task ReplaceHoldersAsync(VaultSite site, Hash256 key, int count)
    {
        foreach (var node in site.Enclaves.Take(count).Select(enclave => enclave.Node))
            _ = await site.DoAsync(site.ReplaceShared(key, node, await site.ReplaceDeviceAsync(node)));
    }

    private static Task SynchroniseAsync(VaultSite site) =>
        VaultSite.UntilAsync("the cluster is back", async () =>
            (await site.Grid.SynchroniseAsync(VaultSite.Cluster, VaultSite.Cancellation)).Refusal is null
        );

    // An emptied database learns of shared keys in the background.
    private static async Task OpenAsync(VaultSite site, AccountOpening opening)
    {
        Refusal? refusal = null;
        await VaultSite.UntilAsync("the key is known", async () =>
        {
            refusal = (await site.Grid.Wallet.OpenAccountAsync(opening, VaultSite.Cancellation)).Refusal;
            return refusal?.Code != RefusalCode.KeyUnknown;
        });
        Assert.Null(refusal);
    }

    private static async Task AssertHeldAsync(VaultSite site, bool isHeld)
    {
        var repair = await RepairAsync(site);
        Assert.Equal(isHeld, repair.IsHeld);
        Assert.Equal(isHeld, Names(repair, "may be lost with its nodes"));
    }

    private static async Task<WalletRepairStatus> RepairAsync(VaultSite site, bool acceptsLacks = false) =>
        (await site.Grid.Wallet.RepairAsync(new WalletRepairOrder { AcceptLacks = acceptsLacks }, VaultSite.Cancellation)).Value;

    private static bool Names(WalletRepairStatus repair, string lack) =>
        repair.Lacks.Any(named => named.Contains(lack, StringComparison.Ordinal));
}
