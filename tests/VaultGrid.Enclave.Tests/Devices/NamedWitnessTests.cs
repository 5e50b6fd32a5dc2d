namespace VaultGrid.Enclave.Tests;

/// <summary>A certified stranger as a witness of a pinned cluster of two.</summary>
public sealed class NamedWitnessTests : IAsyncLifetime
{
    private readonly WitnessCluster _cluster = new(nodes: 2);
    private MembershipRecord _record = null!;

    private TestGrid Grid => _cluster.Grid;

    private TestNode One => _cluster.Nodes[0];

    private TestNode Two => _cluster.Nodes[1];

    public async ValueTask InitializeAsync()
    {
        _record = await Pinning.RecordAsync(await _cluster.FormAsync(), One, Two);
        await One.AskAsync(Grid.Change(_record));
        await Two.LearnFromAsync(One);
    }

    public ValueTask DisposeAsync()
    {
        _cluster.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_stranger_does_not_complete_the_start_of_a_store_that_was_rolled_back()
    {
        _cluster.Stop(0);
        var old = _cluster.Copy(0);
        _cluster.Start(0);
        await _cluster.CarryAsync(0);
        await One.CreateKeyAsync();
        _cluster.PutBack(0, old);
        _cluster.Start(0);

        await TestifyAsync("1/2", ahead: 0);

        Assert.Equal(EnclavePhase.Held, (await One.StatusAsync()).Phase);
    }

    [Theory]
    [InlineData("1/2")]
    [InlineData("1/9")]
    public async Task A_stranger_does_not_hold_a_node_by_claiming_a_higher_version(string node)
    {
        _cluster.Stop(0);
        _cluster.Start(0);

        await TestifyAsync(node, ahead: 5);
        await _cluster.CarryAsync(0);

        Assert.Equal(EnclavePhase.Member, (await One.StatusAsync()).Phase);
    }

    [Fact]
    public async Task The_survivor_replaces_its_only_witness()
    {
        _cluster.Replace(1);
        await Two.CertifyAsync();

        await One.AskAsync(Grid.Change(await Pinning.RecordAsync(_record, One, Two)));
        await Two.LearnFromAsync(One);

        Assert.Equal(EnclavePhase.Member, (await Two.StatusAsync()).Phase);
    }

    [Fact]
    public async Task A_survivor_that_is_held_for_its_lost_witness_starts_once_the_replacement_is_named()
    {
        _cluster.Replace(1);
        _cluster.Stop(0);
        _cluster.Start(0);
        await Two.CertifyAsync();
        await Two.LearnFromAsync(One);
        await _cluster.CarryAsync(0);
        Assert.Equal(EnclavePhase.Held, (await One.StatusAsync()).Phase);

        await Two.AskAsync(Grid.Change(await Pinning.RecordAsync(_record, One, Two)));
        await One.LearnFromAsync(Two);
        await _cluster.CarryAsync(0);
        await _cluster.CarryAsync(0);

        Assert.Equal(EnclavePhase.Member, (await One.StatusAsync()).Phase);
    }

    [Fact]
    public async Task Strangers_do_not_fill_the_book_of_a_witness()
    {
        var half = Enumerable
            .Range(0, WitnessBook.Capacity / 2)
            .Aggregate(WitnessBook.None, (book, i) => book.With(new(Hash256.Sha256(BitConverter.GetBytes(i)), 1, default)).Value);
        new CorePort(_cluster.Core(1)).Change(state => state.With(half));
        var request = new WitnessRequest(One.Id, 1, default, default);

        await Two.RefusesAsync(RefusalCode.NodeNotMember, new WitnessCall(Grid.Stranger("1/1").Sign(request.ToBytes())));
        await One.CreateKeyAsync();
    }

    // Tells the first node that a stranger has recorded the version that it asks about, or a higher one.
    private async Task TestifyAsync(string node, ulong ahead)
    {
        var asked = WitnessRequest.Parse((await _cluster.AskAsync(0, new WitnessesCall([]))).Request!.Statement.Span).Value;
        var device = (await One.StatusAsync()).DeviceKey;
        var said = new WitnessStatement(NodeId.Parse(node), device, asked.Version + ahead, asked.Part, asked.Nonce);
        await _cluster.AskAsync(0, new WitnessesCall([Grid.Stranger(node).Sign(said.ToBytes())]));
    }
}
