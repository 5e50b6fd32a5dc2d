namespace VaultGrid.Grains.Tests.SharedKeys;

/// <summary>Whoever leaves a key, by a resharing or by its deletion, has no share of it in the end, however long it was away.</summary>
[OnLoop]
public sealed class LeavingTests
{
    private static readonly (string, string) Often = ("VaultGrid:Grains:SharedKeys:TendEvery", "00:00:00.200");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory, InlineData(false), InlineData(true)]
    public async Task Nodes_that_a_resharing_leaves_keep_no_share_and_no_ceremony_whether_the_key_is_deleted_then_or_not(bool isDeleted)
    {
        await using var site = await VaultSite.StartClustersAsync(1, 6, null, Often);
        var (key, policy) = await site.MakeSharedAsync("left");
        var first = await site.VersionAsync(key);
        NodeId[] leaving = [Node(1), Node(2)];
        Assert.True(await site.CanSignAsync(first, leaving));

        // One of them is away while it happens.
        await site.Enclave("1/1").KillAsync();
        _ = await site.DoAsync(site.ReshareShared(first, Node(3), Node(4), Node(5), Node(6)));
        if (isDeleted)
            _ = await site.DoAsync(site.DeleteShared(key, policy));
        await site.Enclave("1/1").StartAsync();

        await VaultSite.UntilAsync("their shares are destroyed", async () =>
            await StateAsync(site, key, 1) != ShareState.Held && await StateAsync(site, key, 2) != ShareState.Held
        );
        if (isDeleted)
            await VaultSite.UntilAsync("all have deleted the key", async () =>
                (await Task.WhenAll(Enumerable.Range(1, 6).Select(index => StateAsync(site, key, index)))).All(state =>
                    state == ShareState.Deleted
                )
            );

        // What is on their disks is what they start with.
        foreach (var node in leaving)
        {
            await site.Enclave(node.ToString()).KillAsync();
            await site.Enclave(node.ToString()).StartAsync();
            Assert.Equal(RefusalCode.SessionUnknown, (await site.AskAsync(node, new BindingCeremonyCall(key, null))).Code());
        }

        Assert.False(await site.CanSignAsync(first, leaving));
        if (!isDeleted)
            Assert.True(await site.CanSignAsync(await site.VersionAsync(key), Node(3), Node(6)));
    }

    [Fact]
    public async Task A_store_that_is_put_back_keeps_no_share_of_a_key_that_was_deleted_or_went_to_others()
    {
        await using var site = await VaultSite.StartClustersAsync(
            1,
            5,
            null,
            Often,
            ("VaultGrid:Grains:CheckEvery", "00:00:00.200"),
            VaultSite.WithoutWitnesses
        );
        var ((deleted, policy), (moved, _), enclave) = (
            await site.MakeSharedAsync("deleted"),
            await site.MakeSharedAsync("moved"),
            site.Enclave("1/1")
        );
        var first = await site.VersionAsync(moved);
        await enclave.KillAsync();
        var old = enclave.Copy();
        await enclave.StartAsync();
        _ = await site.DoAsync(site.DeleteShared(deleted, policy));
        _ = await site.DoAsync(site.ReshareShared(first, Node(2), Node(3), Node(4), Node(5)));
        Assert.Equal(
            RefusalCode.StateConflict,
            (await site.ExecuteAsync(site.ReshareShared(first, Node(1), Node(3), Node(4), Node(5)))).Code()
        );
        await VaultSite.UntilAsync("its shares are destroyed", HoldsNoneAsync);

        await enclave.KillAsync();
        await site.StopSiloAsync();
        enclave.PutBack(old);
        await enclave.StartAsync();
        await site.StartSiloAsync();
        await site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation);
        await VaultSite.UntilAsync("they are destroyed again", HoldsNoneAsync);

        async Task<bool> HoldsNoneAsync() =>
            await StateAsync(site, deleted, 1) == ShareState.Deleted && await StateAsync(site, moved, 1) == ShareState.Released;
    }

    [Fact]
    public async Task A_holder_that_was_away_until_the_deletion_had_run_out_deletes_its_share_all_the_same()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 4, null, Often);
        var (key, policy) = await site.MakeSharedAsync("late");
        await site.Enclave("1/4").KillAsync();

        // It misses new shares, too.
        _ = await site.DoAsync(site.RefreshShared(await site.VersionAsync(key)));
        var delete = site.DeleteShared(key, policy, TimeSpan.FromSeconds(15));
        _ = await site.DoAsync(delete);
        await ExpiredAsync(site, delete);
        await site.StopSiloAsync();
        await site.Enclave("1/4").StartAsync();
        await site.StartSiloAsync();
        Assert.Equal("deleted", (await site.Grid.SharedKeys.GetAsync(key, Cancellation)).Value.State);
        await VaultSite.UntilAsync("it deletes the key", async () => await StateAsync(site, key, 4) == ShareState.Deleted);
    }

    [Fact]
    public async Task Holder_that_is_lost_twice_without_a_refresh_between_is_repaired()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 3, null, ("VaultGrid:Grains:SharedKeys:TendEvery", "01:00:00"));
        var (key, _) = await site.MakeSharedAsync("twice");
        _ = await site.DoAsync(site.ReplaceShared(key, Node(3), await site.ReplaceDeviceAsync(Node(3))));

        _ = await site.DoAsync(site.ReplaceShared(key, Node(3), await site.ReplaceDeviceAsync(Node(3))));

        Assert.Equal(ShareState.Held, await StateAsync(site, key, 3));
        _ = await site.DoAsync(site.RefreshShared(await site.VersionAsync(key)));
        Assert.True(await site.CanSignAsync(await site.VersionAsync(key), Node(1), Node(3)));
    }

    [Fact]
    public async Task Second_lost_holder_is_repaired_after_the_first_replacement_has_expired()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 3, null, ("VaultGrid:Grains:SharedKeys:TendEvery", "01:00:00"));
        var (key, _) = await site.MakeSharedAsync("expired");
        var first = site.ReplaceShared(key, Node(3), await site.ReplaceDeviceAsync(Node(3)), TimeSpan.FromSeconds(15));
        _ = await site.DoAsync(first);
        var devices = await site.ReplaceDeviceAsync(Node(2));
        await VaultSite.UntilAsync("the first request expires", () =>
            Task.FromResult(TestClock.Now > first.Expires + TimeSpan.FromSeconds(2))
        );

        _ = await site.DoAsync(site.ReplaceShared(key, Node(2), devices));

        Assert.Equal(ShareState.Held, await StateAsync(site, key, 2));
    }

    [Fact]
    public async Task Replacement_that_only_a_lost_device_took_keeps_no_later_device_from_its_share()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 3, null, ("VaultGrid:Grains:SharedKeys:TendEvery", "01:00:00"));
        var (key, _) = await site.MakeSharedAsync("unheard");
        var second = await site.ReplaceDeviceAsync(Node(3));
        await Task.WhenAll(site.Enclaves.Take(2).Select(enclave => enclave.KillAsync()));
        Assert.NotNull((await site.ExecuteAsync(site.ReplaceShared(key, Node(3), second))).Refusal);
        await Task.WhenAll(site.Enclaves.Take(2).Select(enclave => enclave.StartAsync()));
        await VaultSite.UntilAsync("the holders are back", async () =>
            (await site.Grid.SynchroniseAsync(VaultSite.Cluster, VaultSite.Cancellation)).Refusal is null
        );

        var third = await site.ReplaceDeviceAsync(Node(3));
        _ = await site.DoAsync(site.ReplaceShared(key, Node(3), (second.Old, third.Fresh)));

        Assert.Equal(ShareState.Held, await StateAsync(site, key, 3));
    }

    [Fact]
    public async Task Nodes_that_a_resharing_was_dealt_to_delete_the_key_too_where_it_had_not_ended()
    {
        var lost = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(
            1,
            6,
            lost.Attach,
            Often,
            ("VaultGrid:Grains:SharedKeys:CeremonyDeadline", "00:00:02"),
            ("VaultGrid:Grains:SharedKeys:CeremonyPatience", "00:00:00.200")
        );
        var (key, policy) = await site.MakeSharedAsync("dealt");
        var first = await site.VersionAsync(key);
        lost.Loses = (_, message) => message.Kind == CeremonyMessageKind.Vote;
        var reshare = site.ReshareShared(first, Node(3), Node(4), Node(5), Node(6));
        await VaultSite.UntilAsync("they vote", async () =>
            (await site.ExecuteAsync(reshare)).Code() == RefusalCode.GridUnavailable
            && (await site.AskAsync(Node(6), new BindingCeremonyCall(key, null))).Refusal is null
        );

        _ = await site.DoAsync(site.DeleteShared(key, policy));
        await VaultSite.UntilAsync("all have deleted the key", async () =>
            (await Task.WhenAll(Enumerable.Range(1, 6).Select(index => StateAsync(site, key, index)))).All(state =>
                state == ShareState.Deleted
            )
        );
        await VaultSite.UntilAsync("the ceremony is over", async () =>
            (await site.AskAsync(Node(6), new BindingCeremonyCall(key, null))).Refusal?.Code == RefusalCode.SessionUnknown
        );
    }

    [Fact]
    public async Task A_holder_that_was_away_while_anothers_device_was_replaced_holds_again_and_so_does_the_other()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 4, null, Often);
        var (key, _) = await site.MakeSharedAsync("device");
        var devices = await site.ReplaceDeviceAsync(Node(3));
        await site.Enclave("1/4").KillAsync();
        var replace = site.ReplaceShared(key, Node(3), devices, TimeSpan.FromSeconds(15));
        _ = await site.DoAsync(replace);
        await ExpiredAsync(site, replace);
        await site.Enclave("1/4").StartAsync();

        // The one that was away helps the fresh device only once it takes it for a holder.
        var version = await site.VersionAsync(key);
        await VaultSite.UntilAsync("all take part in the next refresh", async () =>
        {
            var refreshed = await site.DoAsync(site.RefreshShared(version));
            version = await site.VersionAsync(key);
            var ceremony = (await site.Grid.SharedKeys.GetCeremonyAsync(refreshed.Ceremony!.Value, Cancellation)).Value;
            return ceremony.Members.All(member => member.Stage == "done");
        });
        foreach (var node in (int[])[1, 2, 3])
            Assert.True(await site.CanSignAsync(version, Node(node), Node(4)));
    }

    [Fact]
    public async Task Whoever_left_and_missed_versions_since_is_a_holder_again_at_once()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 6, null, ("VaultGrid:Grains:SharedKeys:TendEvery", "01:00:00"));
        var (key, _) = await site.MakeSharedAsync("back");
        _ = await site.DoAsync(site.ReshareShared(await site.VersionAsync(key), Node(3), Node(4), Node(5), Node(6)));
        for (var i = 0; i < 2; i++)
            _ = await site.DoAsync(site.RefreshShared(await site.VersionAsync(key)));
        _ = await site.DoAsync(site.ReshareShared(await site.VersionAsync(key), Node(1), Node(2), Node(3), Node(4)));
        var version = await site.VersionAsync(key);
        Assert.Equal(5u, version.Number);
        Assert.True(await site.CanSignAsync(version, Node(1), Node(2)));
    }

    internal static NodeId Node(int index) => new(VaultSite.Cluster, (uint)index);

    // Null where it knows nothing of the key, or does not answer.
    private static async Task<ShareState?> StateAsync(VaultSite site, Hash256 key, int index) =>
        (await site.AskAsync(Node(index), new DescribeShareCall(key))).Is(out var said, out _)
            ? ShareStatement.Parse(said.Statement.Span).Value.State
            : null;

    // Another request that runs out at the same time says when it has.
    private static async Task ExpiredAsync(VaultSite site, Request request)
    {
        var clock = RequestDocument.Of(
            site.SignShared(Hash256.Sha256([1]), site.SharedPolicy("clock") with { Algorithms = [SigningAlgorithm.Ed25519] }) with
            {
                Expires = request.Expires,
            }
        );
        Assert.Null((await site.Grid.SubmitAsync(new RequestSubmission(clock.Utf8), Cancellation)).Refusal);
        await VaultSite.UntilAsync("the request runs out", async () =>
            (await site.Grid.GetRequestAsync(clock.Request.Id, Cancellation)).Value.State == "expired"
        );
    }
}
