namespace VaultGrid.Enclave.Tests;

/// <summary>Of a pinned cluster of three, the third node is lost for good, and the second is an empty enclave.</summary>
public sealed class LoneSurvivorTests : IAsyncLifetime
{
    private readonly WitnessCluster _cluster = new(nodes: 3);
    private MembershipRecord _next = null!;
    private TestStore.Disk _old = null!;

    private TestGrid Grid => _cluster.Grid;

    private TestNode Survivor => _cluster.Nodes[0];

    private TestNode Successor => _cluster.Nodes[1];

    public async ValueTask InitializeAsync()
    {
        var pinned = await Pinning.RecordAsync(await _cluster.FormAsync(), _cluster.Nodes);
        foreach (var node in _cluster.Nodes)
            await node.AskAsync(Grid.Change(pinned));
        _cluster.Stop(0);
        _old = _cluster.Copy(0);
        _cluster.Start(0);
        await _cluster.CarryAsync(0);

        _cluster.Replace(1);
        await Successor.CertifyAsync();
        await Successor.LearnFromAsync(Survivor);
        _next = await Pinning.RecordAsync(pinned, _cluster.Nodes);
        _cluster.Stop(2);
    }

    public ValueTask DisposeAsync()
    {
        _cluster.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task An_approved_replacement_witnesses_the_step_that_waits_for_the_lost_nodes()
    {
        await WaitForListsAsync();

        await Survivor.AskAsync(Grid.Change(_next));

        var status = await Survivor.StatusAsync();
        Assert.Equal(_next.Hash(), status.Membership);
        Assert.Contains(status.RevocationLists, list => list.Number == 2);
    }

    [Fact]
    public async Task So_does_one_that_carried_the_change_out_itself()
    {
        await WaitForListsAsync();

        await Successor.AskAsync(Grid.Change(_next));
        await Survivor.LearnFromAsync(Successor);

        Assert.Equal(_next.Hash(), (await Survivor.StatusAsync()).Membership);
    }

    [Fact]
    public async Task A_replacement_without_a_quorum_is_no_witness()
    {
        await WaitForListsAsync();
        var change = Grid.Change(_next);

        await Survivor.RefusesAsync(RefusalCode.ApprovalQuorum, change with { Approvals = [change.Approvals[0]] });

        Assert.NotNull((await _cluster.CarryAsync(0)).Request);
    }

    [Fact]
    public async Task A_change_that_names_another_device_makes_the_replacement_no_witness()
    {
        await WaitForListsAsync();
        var other = _next with { Devices = NamedDevices.Of(_next.Devices!.Keys.SetItem(1, Hash256.Sha256([1]))) };

        await Survivor.RefusesAsync(RefusalCode.WitnessPending, Grid.Change(other));

        Assert.NotNull((await _cluster.CarryAsync(0)).Request);
    }

    [Fact]
    public async Task A_held_survivor_goes_on_by_a_restore_and_a_change_that_were_approved_together()
    {
        await RestartAsync();
        var (restore, change) = (Grid.Approved(Grid.Restore(1, (await Survivor.StatusAsync()).VersionedPart)), Grid.Change(_next));

        await Survivor.RefusesAsync(RefusalCode.WitnessPending, restore);
        await Successor.AskAsync(change);
        await Survivor.LearnFromAsync(Successor);

        var status = await Survivor.StatusAsync();
        Assert.Equal((EnclavePhase.Member, _next.Hash()), (status.Phase, status.Membership));
    }

    [Fact]
    public async Task The_change_alone_frees_no_held_survivor()
    {
        await RestartAsync();

        await Successor.AskAsync(Grid.Change(_next));
        await Survivor.LearnFromAsync(Successor);
        await _cluster.CarryAsync(0);

        Assert.Equal(EnclavePhase.Held, (await Survivor.StatusAsync()).Phase);
    }

    [Fact]
    public async Task The_replacement_knows_that_an_earlier_store_of_the_survivor_is_old()
    {
        await WaitForListsAsync();
        await Survivor.AskAsync(Grid.Change(_next));
        await Successor.LearnFromAsync(Survivor);

        _cluster.PutBack(0, _old);
        _cluster.Start(0);
        await Survivor.LearnFromAsync(Successor);
        await _cluster.CarryAsync(0);

        Assert.Equal(EnclavePhase.Held, (await Survivor.StatusAsync()).Phase);
        Assert.Null((await _cluster.CarryAsync(0)).Request);
    }

    private async Task RestartAsync()
    {
        _cluster.Stop(0);
        _cluster.Start(0);
        await _cluster.CarryAsync(0);
    }

    private Task WaitForListsAsync() =>
        Survivor.RefusesAsync(
            RefusalCode.WitnessPending,
            new AddAuthoritiesCall(Grid.Bundle(Grid.RelayCa.List(2, Grid.In(TimeSpan.Zero))))
        );
}
