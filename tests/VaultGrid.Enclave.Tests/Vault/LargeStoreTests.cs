namespace VaultGrid.Enclave.Tests;

/// <summary>A store of many keys writes what has changed: a new key, or what was drawn of a limit.</summary>
public sealed class LargeStoreTests
{
    /// <summary>Fills a store until it has the format of such steps. Answers a key with a total of 100 wei.</summary>
    internal static async Task<Hash256> FillAsync(TestNode node)
    {
        await node.JoinClusterAsync(TestGrid.Membership([1]));
        for (var made = 0; made < StoreFormat.ManyKeys; made++)
            await node.CreateKeyAsync($"key-{made}");
        return await Ruled.CreateAsync(node, Ruled.Policy(node.Grid, "permit transfer total 0.0000000000000001 ETH in 1d"));
    }

    [Fact]
    public async Task New_keys_and_limits_leave_the_file_as_it_is_and_outlast_a_kill()
    {
        var time = new ManualTime();
        var grid = new TestGrid(time.GetUtcNow().AddDays(-1)) { Now = time.GetUtcNow() };
        using var store = new TestStore(time);
        var node = store.Start(grid);
        var limited = await FillAsync(node);
        Assert.Equal(StoreFormat.Changes, StoreFormat.For(node.Inside.State));
        Assert.Null(node.Inside.Ask(limited, Ruled.Pay(20, 0), Ruled.People(grid, 2)));
        var file = await File.ReadAllBytesAsync(store.StoreFile, TestContext.Current.CancellationToken);
        Assert.Equal(StoreFormat.Tallies, StoreHeader.Read(file, out _).Value.Format);

        var (late, policy) = await node.CreateKeyAsync("late");
        for (var nonce = 1; nonce < 4; nonce++)
            Assert.Null(node.Inside.Ask(limited, Ruled.Pay(20, nonce), Ruled.People(grid, 2)));
        var before = await node.StatusAsync();
        Assert.Equal(file, await File.ReadAllBytesAsync(store.StoreFile, TestContext.Current.CancellationToken));

        store.Kill();
        node = store.Start(grid);
        var after = await node.StatusAsync();
        Assert.Equal((before.StoreVersion, before.VersionedPart), (after.StoreVersion, after.VersionedPart));
        Assert.IsType<Performed.Signed>(await node.AskAsync(grid.Approved(grid.Sign(late, policy))));
        Assert.Equal(RefusalCode.PolicyRules, node.Inside.Ask(limited, Ruled.Pay(21, 9), Ruled.People(grid, 2))?.Code);
    }
}
