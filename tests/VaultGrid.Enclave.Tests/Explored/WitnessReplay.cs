using VaultGrid.Model.Certificates;
using static VaultGrid.Enclave.Tests.WitnessGraph;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Takes whole enclaves along ways of the <see cref="WitnessGraph"/>: after each event they are where the graph says, in memory, on disk
/// and in the witnesses' books, and their time is what a CA has signed.
/// </summary>
internal sealed class WitnessReplay(int nodes) : IDisposable
{
    private readonly WitnessCluster _cluster = new(nodes);
    private readonly Dictionary<int, TestStore.Disk> _copies = [];
    private readonly List<(ulong Version, Hash256 Part)> _stores = [];
    private readonly SignedStatement[] _words = new SignedStatement[nodes - 1];
    private TestStore.Disk _first = null!;
    private Hash256 _device;
    private DateTimeOffset _signed;
    private ulong _lists;
    private ulong _taken;

    private CorePort Node => new(_cluster.Core(0));

    private TestGrid Grid => _cluster.Grid;

    public async Task<MembershipRecord> BeginAsync(int writers)
    {
        var members = await _cluster.FormAsync(writers);
        _device = Node.State.Identity!.KeyHash;
        _cluster.Stop(0);
        _first = _cluster.Copy(0);
        return members;
    }

    public async Task FollowAsync(IReadOnlyList<(Event By, World World)> way)
    {
        for (var witness = 1; witness <= _words.Length; witness++)
            new CorePort(_cluster.Core(witness)).Change(state => state.With(WitnessBook.None));
        _cluster.PutBack(0, _first);
        Assert.Null(_cluster.Start(0));
        await _cluster.CarryAsync(0);
        (_lists, _taken, _signed) = (1, 1, Node.State.Certificate!.NotBefore);
        _stores.Clear();
        Assert.Null(Difference(World.First));
        foreach (var (done, (by, world)) in way.Index())
        {
            await ActAsync(by, world);
            if (Difference(world) is { } wrong)
                Assert.Fail($"{wrong}\n{Told(way.Take(done + 1))}");
        }
    }

    public void Dispose() => _cluster.Dispose();

    private async Task ActAsync(Event what, World after)
    {
        switch (what.Act)
        {
            case Act.Starts:
                Assert.Null(_cluster.Start(0));
                break;
            case Act.Crashes:
                _cluster.Kill(0);
                (_copies[after.Disk], _taken) = (_cluster.Copy(0), 1);
                break;
            case Act.GetsDiskBack:
                _cluster.PutBack(0, _copies[what.Which]);
                break;
            case Act.IsToldNews:
                var isTaken = await TakesAsync(Grid.RelayCa.List(++_lists, Grid.Start));
                Assert.True(isTaken == after.HasNews, $"the enclave {(isTaken ? "takes" : "refuses")} news in {after}");
                if (isTaken)
                    _taken = _lists;
                break;
            case Act.IsToldTheTime:
                _signed = Grid.Start.AddMinutes(10 * ++_lists);
                await TakesAsync(Grid.OperatorCa.List(_lists, _signed));
                break;
            case Act.IsLiedTo:
                var forged = Grid.RelayCa.List(_lists + 1, _cluster.Time.GetUtcNow().AddMinutes(1));
                forged[^1] ^= 1;
                await TakesAsync(forged);
                break;
            case Act.IsRestored:
                _cluster.Time.Advance(TimeSpan.FromSeconds(1));
                Grid.Now = _cluster.Time.GetUtcNow();
                Refused.With(
                    RefusalCode.WitnessPending,
                    await Node.AskAsync(Grid.Approved(Grid.Restore(1, Node.State.VersionedPart)), default)
                );
                break;
            case Act.Asks:
                _words[what.Which] = await _cluster
                    .Nodes[what.Which + 1]
                    .AskAsync(new WitnessCall((await _cluster.AskAsync(0, new WitnessesCall([]))).Request!));
                break;
            case Act.Hears:
                _ = await Node.AskAsync(new WitnessesCall([_words[what.Which]]), default);
                break;
            case Act.WitnessCrashes:
                _cluster.Kill(what.Which + 1);
                Assert.Null(_cluster.Start(what.Which + 1));
                break;
            default:
                throw new InvalidOperationException("An unlisted act.");
        }
    }

    private async Task<bool> TakesAsync(byte[] list) =>
        (await Node.AskAsync(new AddAuthoritiesCall(new AuthorityBundle([], [list]).ToBytes()), default)).Refusal is null;

    private string? Difference(World world)
    {
        if (world.Mode == Mode.Stopped)
            return null;
        var (vault, state) = (Node.Services.Vault, Node.State);
        if (state.Authorities!.ListOf(Grid.RelayCa.Parsed)!.Number < _taken)
            return "the enclave has forgotten a list that it took";
        foreach (var clock in _cluster.Nodes.Select((_, node) => new CorePort(_cluster.Core(node)).Clock))
        {
            if (clock.Floor > _signed || clock.Now > _cluster.Time.GetUtcNow())
                return $"an enclave shows {clock.Now:u}, at least {clock.Floor:u}, and no CA has signed more than {_signed:u}";
        }

        var mode = (state.IsHeld, CorePort.Field<WaitingVersion?>(vault, "_step"), CorePort.Field<WaitingVersion?>(vault, "_start")) switch
        {
            _ when vault.IsBroken => Mode.Broken,
            (false, null, _) => Mode.Serving,
            (false, not null, _) => Mode.Waiting,
            (true, not null, _) => Mode.Restoring,
            (true, null, not null) => Mode.Starting,
            (true, null, null) => Mode.FoundOut,
        };
        if (mode != world.Mode)
            return $"the enclave is {mode}";

        // The graph has numbers of its own for versions, in the same order.
        var disk = CorePort.Field<VaultState>(vault, "_disk");
        if (disk.TimeFloor > _signed)
            return "the store has a time that no CA has signed";
        if (_stores.Count < world.Stores)
            _stores.Add((disk.Version, disk.VersionedPart));
        if (_stores.IndexOf((disk.Version, disk.VersionedPart)) != world.Disk)
            return "another store is on disk";
        if (
            _stores
                .Index()
                .Any(store =>
                    store.Item.Version.CompareTo(disk.Version) != world.VersionOf(store.Index).CompareTo(world.VersionOf(world.Disk))
                )
        )
            return $"the store has version {disk.Version}";
        if (mode is Mode.Serving or Mode.Waiting && (state.Version, state.VersionedPart) != _stores[world.Served])
            return "another store serves";
        for (var witness = 0; witness < _words.Length; witness++)
        {
            var record = new CorePort(_cluster.Core(witness + 1)).State.Witnessed.Find(_device)!;
            if ((record.Version, record.Part) != _stores[world.Recorded(witness)])
                return $"witness {witness} has recorded another store";
            if (
                world.Word(witness) is { } word
                && WitnessStatement.Parse(_words[witness].Statement.Span).Value is var said
                && (said.Version, said.Part) != _stores[word]
            )
                return $"witness {witness} names another store";
        }

        return null;
    }
}
