namespace VaultGrid.Enclave.Tests;

/// <summary>What is over leaves no secret: not in memory, and not in a journal.</summary>
[Long]
public sealed class NothingLeftTests
{
    [Fact]
    public async Task A_deletion_destroys_the_new_shares_that_were_sealed_too()
    {
        await using var grid = await SharedGrid.StartAsync();
        var policy = grid.Policy(KeyKind.Taproot);
        var first = await grid.Generate(KeyKind.Taproot, policy: policy).RunAsync();
        var refresh = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        refresh.Tamper = (message, _) => message.Kind == CeremonyMessageKind.Vote ? [] : [message];
        await refresh.RunAsync();
        var delete = grid.DeleteRequest(first.Key, policy);
        foreach (var id in grid.All)
        {
            var ceremony = ((CorePort)grid[id].Port).Ceremony(refresh.Plan.Id);
            Assert.NotEqual(0, HeldSecrets.In(ceremony));
            await grid[id].AskAsync(delete);
            Assert.Equal(0, HeldSecrets.In(ceremony));
            grid.Enclaves.Store(id).Stop();
            Assert.Equal(0, grid.Enclaves.Store(id).CountJournals());
        }
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_node_that_a_resharing_left_keeps_nothing_once_it_is_told_of_the_version_or_the_deletion(bool isDeleted)
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 3);
        var policy = grid.Policy(KeyKind.Ed25519);
        var first = await grid.Generate(KeyKind.Ed25519, policy: policy, nodes: ["1/1", "1/2", "2/1", "2/2"]).RunAsync();
        var reshare = await grid.Reshare(first.Certified, first.Evidence, ["1/2", "2/1", "2/2", "2/3"], 1).RunAsync();
        var ceremony = ((CorePort)grid["1/1"].Port).Ceremony(reshare.Plan.Id);
        var share = ((CorePort)grid["1/1"].Port).State.Keys.Find(first.Key).Value.Shared!.Secret!;
        Assert.NotEqual(0, HeldSecrets.In(ceremony));
        if (isDeleted)
            await grid["1/1"].AskAsync(grid.DeleteRequest(first.Key, policy));
        else
            await grid["1/1"].AskAsync(new LearnVersionCall(reshare.Certified, null, default, []));
        Assert.Equal(0, HeldSecrets.In(ceremony));
        Assert.Equal(0, HeldSecrets.In(share));

        // Whoever was told that it left is asked to delete, too.
        if (!isDeleted)
            await grid["1/1"].AskAsync(grid.DeleteRequest(first.Key, policy));
        Assert.Equal(ShareState.Deleted, (await grid.ShareAsync("1/1", first.Key)).State);
        grid.Enclaves.Store("1/1").Stop();
        Assert.Equal(0, grid.Enclaves.Store("1/1").CountJournals());
    }

    [Fact]
    public async Task A_deletion_destroys_what_new_holders_have_sealed_in_a_resharing_that_has_not_ended()
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 4);
        string[] fresh = ["1/3", "1/4", "2/3", "2/4"];
        var policy = grid.Policy(KeyKind.Ed25519);
        var first = await grid.Generate(KeyKind.Ed25519, policy: policy, nodes: ["1/1", "1/2", "2/1", "2/2"]).RunAsync();
        var reshare = grid.Reshare(first.Certified, first.Evidence, fresh, 1);
        reshare.Tamper = (message, _) => message.Kind == CeremonyMessageKind.Vote ? [] : [message];
        await reshare.RunAsync();
        var delete = grid.DeleteRequest(first.Key, policy);
        foreach (var id in fresh)
        {
            // They have never heard of the key itself.
            var ceremony = ((CorePort)grid[id].Port).Ceremony(reshare.Plan.Id);
            await grid[id].RefusesAsync(RefusalCode.KeyUnknown, delete);
            await grid[id].AskAsync(new LearnVersionCall(first.Certified, first.Evidence, default, []));
            Assert.NotEqual(0, HeldSecrets.In(ceremony));
            await grid[id].AskAsync(delete);
            Assert.Equal(0, HeldSecrets.In(ceremony));
            grid.Enclaves.Store(id).Stop();
            Assert.Equal(0, grid.Enclaves.Store(id).CountJournals());
        }
    }

    [Fact]
    public async Task Deleted_keys_keep_their_names_and_take_no_place()
    {
        await using var grid = await SharedGrid.StartAsync();
        var policy = grid.Policy(KeyKind.Ed25519);
        var first = await grid.Generate(KeyKind.Ed25519, policy: policy).RunAsync();
        Assert.Single((await grid["1/1"].StatusAsync()).Keys);
        foreach (var id in grid.All)
            await grid[id].AskAsync(grid.DeleteRequest(first.Key, policy));
        Assert.Empty((await grid["1/1"].StatusAsync()).Keys);
        await grid["1/1"].RefusesAsync(RefusalCode.KeyExists, await grid.Generate(KeyKind.Ed25519, policy: policy).OpeningAsync());

        // As many more as an enclave holds keys: it starts with them, and has room.
        ((CorePort)grid["1/1"].Port).Change(state =>
        {
            var (keys, key) = (state.Keys, state.Keys.Find(first.Key).Value);
            while (keys.Count <= EnclaveLimits.Keys)
            {
                var birth = key.Birth with { KeyId = KeyId.Parse($"deleted-{keys.Count}") };
                keys = keys.With(
                    new VaultKey(
                        key.Evidence with
                        {
                            Birth = key.Evidence.Birth with { Document = birth.ToUtf8() },
                        },
                        birth,
                        key.Policies,
                        key.Shared!
                    )
                );
            }

            return state with
            {
                Keys = keys,
            };
        });
        grid.Enclaves.Restart("1/1");
        var next = await grid.Generate(KeyKind.Ed25519, policy: grid.Policy(KeyKind.Ed25519, "next")).RunAsync();
        Assert.Equal(grid.All, next.Done);
    }

    [Fact]
    public async Task A_journal_whose_key_was_deleted_in_the_last_moment_is_emptied_after_the_start_without_a_call()
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.Taproot).RunAsync();
        var refresh = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        refresh.Tamper = (message, _) => message.Kind == CeremonyMessageKind.Vote ? [] : [message];
        await refresh.RunAsync();

        // As if the power had failed between the store's write and the journal's.
        var port = (CorePort)grid["1/1"].Port;
        port.Change(state =>
        {
            var key = state.Keys.Find(first.Key).Value;
            return state with { Keys = state.Keys.With(key.With(key.Shared!.Deleted(key.Evidence.Birth))) };
        });
        grid.Enclaves.Restart("1/1");
        grid.Enclaves.Time.Advance(TimeSpan.FromMinutes(1));
        grid.Enclaves.Store("1/1").Stop();
        Assert.Equal(0, grid.Enclaves.Store("1/1").CountJournals());
    }

    [Fact]
    public async Task A_repair_that_is_over_holds_no_secret()
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.Taproot).RunAsync();
        var refresh = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        refresh.Silent.Add("2/2");
        await refresh.RunAsync();
        await grid["2/2"].AskAsync(new LearnVersionCall(refresh.Certified, null, default, []));
        var repair = await grid.Repair(refresh.Certified, "2/2", "1/1", "1/2").OpenAsync();
        string[] members = ["2/2", "1/1", "1/2"];
        Assert.NotEqual(0, members.Sum(id => HeldSecrets.In(((CorePort)grid[id].Port).Ceremony(repair.Plan.Id))));
        await repair.CarryAsync();
        Assert.Equal(members.Order(), repair.Done.Order());
        foreach (var id in members)
            Assert.Equal(0, HeldSecrets.In(((CorePort)grid[id].Port).Ceremony(repair.Plan.Id)));
    }
}
