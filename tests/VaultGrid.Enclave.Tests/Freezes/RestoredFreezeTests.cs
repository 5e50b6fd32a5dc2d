using static VaultGrid.Enclave.Tests.BackupSteps;

namespace VaultGrid.Enclave.Tests;

/// <summary>A backup from before a freeze doesn't end the freeze.</summary>
public sealed class RestoredFreezeTests
{
    private const KeyKind Kind = KeyKind.Ed25519;
    private static readonly string[] Nodes = ["1/1", "1/2", "1/3", "1/4"];

    [Fact]
    public async Task Key_of_a_cluster_comes_back_with_the_freeze_that_its_request_names()
    {
        await using var site = await StartAsync();
        var (key, policy) = await site["1/1"].CreateKeyAsync();
        var (said, backup) = await BackUpAsync(site, "1/1", key, policy);
        await site.ReplaceAsync("1/1");
        var (grid, node) = (site.Grid, site["1/1"]);
        var request = grid.RestoreKey(backup, node.Id) with { Freezes = FreezeSet.Of([grid.Admins[0].Freeze(key)]) };
        var document = new RestoreDocument(said, [.. await OpenAsync(site, node, backup, 0, 1)]);

        await node.AskAsync(grid.Approved(request, document.ToBytes()));

        await node.RefusesAsync(RefusalCode.KeyFrozen, grid.Approved(grid.Sign(key, policy)));
    }

    [Theory, InlineData(3), InlineData(4)]
    public async Task Shared_key_comes_back_frozen_at_every_holder(int holders)
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 1, nodesPerCluster: holders);
        var key = await BackedUpKey.MakeAsync(grid, Kind, "frozen", Nodes[..3]);
        var freeze = grid.Grid.Admins[0].Freeze(key.Key);

        await key.RestoreAsync(key.Request(Nodes[..holders], Nodes[..2]) with { Freezes = FreezeSet.Of([freeze]) }, 1, 2);

        foreach (var holder in Nodes[..holders])
            Assert.Equal(freeze, Assert.Single((await grid[holder].AskAsync(new FreezesCall())).All));
    }

    [Theory, InlineData(3), InlineData(4)]
    public async Task One_dealer_brings_a_freeze_that_the_request_leaves_out_to_every_holder(int holders)
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 1, nodesPerCluster: holders);
        var policy = grid.Policy(Kind, permissions: [new SharedClient(grid.Grid, "leaked").May(KeyOperations.Sign)]);
        var made = await grid.Generate(Kind, policy: policy, nodes: Nodes[..3]).RunAsync();
        var key = await BackedUpKey.OfAsync(grid, made.Certified);
        KeyFreeze[] freezes = [grid.Grid.Admins[0].Freeze(key.Key), grid.Grid.Admins[0].Freeze(key.Key, "leaked")];
        foreach (var freeze in freezes)
            await grid["1/2"].AskAsync(new FreezeCall(freeze));

        var restore = await key.RestoreAsync(key.Request(Nodes[..holders], Nodes[..2]), 1, 2);

        Assert.Equal(Nodes[..holders], restore.Done);
        foreach (var holder in Nodes[..holders])
            Assert.Equal(FreezeSet.Of(freezes), await grid[holder].AskAsync(new FreezesCall()));
    }
}
