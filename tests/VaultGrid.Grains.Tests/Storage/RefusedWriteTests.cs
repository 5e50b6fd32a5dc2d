namespace VaultGrid.Grains.Tests.Storage;

/// <summary>What is not stored was not decided: whoever repeats what storage refused finds it after the next start.</summary>
[OnLoop]
public sealed class RefusedWriteTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task What_a_grain_acknowledged_outlives_a_start_although_the_first_try_was_refused()
    {
        var storage = new RefusingStorage();
        await using var site = await VaultSite.StartClustersAsync(1, 1, storage.Attach);
        ReadOnlyMemory<byte> learned = default;
        var other = new ClusterId(7);
        var entry = new SharedKeyEntry(KeyId.Parse("listed"), Hash256.Sha256([1]));
        var policy = site.Admins.AdminPolicy with { Number = 9, Predecessor = Hash256.Sha256([2]) };
        var news = site.Admins.Bundle([site.Admins.Root.List(2, site.Admins.Start.AddHours(1))]);
        (string Record, Func<Task> Command, Func<Task<bool>> IsKnown)[] commands =
        [
            (
                "grid",
                () => Grid().AttachAsync(new AttachSilo("other", [new NodeId(other, 1)]), Cancellation),
                async () => (await Grid().GetNodesAsync(Cancellation)).Of(other).Length == 1
            ),
            (
                "authorities",
                () => Authorities().LearnAsync(new AuthoritiesBundle(news), Cancellation),
                async () => PublicBytes.Equal((await Authorities().GetAsync(Cancellation)).Value!.Bundle.Span, learned.Span)
            ),
            (
                "customers",
                () => Customers().AssignAsync(new AssignedCluster(other, "fund", 3), Cancellation),
                async () => (await Customers().FindAsync(other, Cancellation)).MaxKeys == 3
            ),
            (
                "shared-keys",
                () => Keys().AddAsync(entry, Cancellation),
                async () => (await Keys().ListAsync(null, entry.KeyId, 1, Cancellation)).Keys.Contains(entry)
            ),
            (
                "cluster",
                () => Cluster().LearnAdminsAsync(new PolicyNews(policy.ToUtf8()), Cancellation),
                async () => (await Cluster().GetAdminsAsync(policy.Hash(), Cancellation)).Value is not null
            ),
        ];

        foreach (var (record, command, isKnown) in commands)
        {
            if (record != "authorities")
                Assert.False(await isKnown(), record);
            storage.RefuseWrites(record);
            Assert.True(await Record.ExceptionAsync(command) is not null, $"{record}: acknowledged, and not stored");
            Assert.True(storage.Heal() > 0, record);
            if (record != "authorities")
                Assert.False(await isKnown(), $"{record}: told before it was stored");
            await command();
            if (record == "authorities")
                learned = (await Authorities().GetAsync(Cancellation)).Value!.Bundle;
        }

        await site.StopSiloAsync();
        await site.StartSiloAsync();
        foreach (var (record, _, isKnown) in commands)
            Assert.True(await isKnown(), record);

        IGridGrain Grid() => site.Grains.GetGrain<IGridGrain>(IGridGrain.Key);
        IAuthoritiesGrain Authorities() => site.Grains.GetGrain<IAuthoritiesGrain>(IGridGrain.Key);
        ICustomersGrain Customers() => site.Grains.GetGrain<ICustomersGrain>(IGridGrain.Key);
        ISharedKeyListGrain Keys() => site.Grains.GetGrain<ISharedKeyListGrain>(IGridGrain.Key);
        IClusterGrain Cluster() => site.Grains.GetGrain<IClusterGrain>("7");
    }

    [Fact]
    public async Task A_shared_key_whose_first_record_was_refused_signs_after_the_next_start()
    {
        var storage = new RefusingStorage();
        await using var site = await VaultSite.StartClustersAsync(1, 4, storage.Attach);
        storage.RefuseWrites("shared-key");
        var (request, policy) = site.GenerateShared("desk", KeyKind.Ed25519);
        var first = await site.ExecuteAsync(request, policy.ToUtf8());
        Assert.True(storage.Heal() > 0);
        Assert.NotNull(first.Refusal);
        var made = (await site.ExecuteAsync(request, policy.ToUtf8())).EnsureDone();

        await site.StopSiloAsync();
        await site.StartSiloAsync();
        Assert.Equal(made.Key, Assert.Single((await site.Grid.SharedKeys.ListAsync(new SharedKeyQuery(), Cancellation)).Value.Items).Key);
        (await site.ExecuteAsync(site.SignShared(made.Key!.Value, policy))).EnsureDone();
    }

    [Fact]
    public async Task An_entry_without_a_key_hides_no_other()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 4);
        var list = site.Grains.GetGrain<ISharedKeyListGrain>(IGridGrain.Key);
        foreach (var name in (string[])["a", "b", "z"])
            await list.AddAsync(new SharedKeyEntry(KeyId.Parse(name), Hash256.Sha256([(byte)name[0]])), Cancellation);
        var (request, policy) = site.GenerateShared("desk", KeyKind.Ed25519);
        var made = (await site.ExecuteAsync(request, policy.ToUtf8())).EnsureDone();
        Assert.Equal(
            made.Key,
            Assert.Single((await site.Grid.SharedKeys.ListAsync(new SharedKeyQuery { Limit = 1 }, Cancellation)).Value.Items).Key
        );
        Assert.Equal(made.Key, Assert.Single((await site.Grid.SharedKeys.ListAsync(new SharedKeyQuery(), Cancellation)).Value.Items).Key);
    }

    [Fact]
    public async Task What_failed_once_is_asked_again()
    {
        var storage = new RefusingStorage();
        await using var site = await VaultSite.StartClustersAsync(1, 1, storage.Attach);
        await site.StopSiloAsync();
        storage.RefuseReads("node");
        await site.StartSiloAsync();
        var cluster = site.Grains.GetGrain<IClusterGrain>("1");
        await Assert.ThrowsAnyAsync<Exception>(() => cluster.GetNodesAsync(Cancellation));
        storage.Heal();

        // A call may still join a check that began before; a failure that was kept would never end.
        await VaultSite.UntilAsync("it asks again", async () =>
            await Record.ExceptionAsync(() => cluster.GetNodesAsync(Cancellation)) is null
        );
        Assert.Equal(NodeReport.Member, Assert.Single((await cluster.GetNodesAsync(Cancellation)).Nodes).Phase);

        // An audit whose end could not be written down doesn't count as running for ever.
        var audit = site.Grains.GetGrain<IKeyAuditGrain>("1");
        storage.RefuseWrites("key-audit");
        var begun = await audit.StartAsync(new StartKeyAudit("first", Everything: false), Cancellation);
        Assert.Equal("first", begun.By);
        await Wait.UntilAsync("another audit can begin", async () =>
            (await audit.StartAsync(new StartKeyAudit("second", Everything: false), Cancellation)).By != "first"
        );
        Assert.True(storage.Heal() > 0);
    }
}
