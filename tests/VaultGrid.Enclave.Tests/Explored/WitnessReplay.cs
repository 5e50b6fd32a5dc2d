using VaultGrid.Model.Certificates;
using static VaultGrid.Enclave.Tests.WitnessGraph;

namespace VaultGrid.Enclave.Tests;

/// <summary>Takes three whole enclaves along ways of the <see cref="WitnessGraph"/>: after each event they are where the graph says, in memory, on disk and in the witnesses' books.</summary>
internal sealed class WitnessReplay : IDisposable
{
    private readonly WitnessCluster _cluster = new(3);
    private readonly Dictionary<int, TestStore.Disk> _copies = [];
    private readonly List<(ulong Version, Hash256 Part)> _stores = [];
    private readonly SignedStatement[] _words = new SignedStatement[2];
    private TestStore.Disk _first = null!;
    private Hash256 _device;
    private ulong _lists;
    private ulong _taken;

    private CorePort Node => new(_cluster.Core(0));

    private TestGrid Grid => _cluster.Grid;

    public async Task BeginAsync()
    {
        await _cluster.FormAsync();
        _device = Node.State.Identity!.KeyHash;
        _cluster.Stop(0);
        _first = _cluster.Copy(0);
    }

    public async Task FollowAsync(IReadOnlyList<(Event By, World World)> way)
    {
        for (var witness = 1; witness < 3; witness++) new CorePort(_cluster.Core(witness)).Change(state => state with { Witnessed = WitnessBook.None });
        _cluster.PutBack(0, _first);
        Assert.Null(_cluster.Start(0));
        await _cluster.CarryAsync(0);
        (_lists, _taken) = (1, 1);
        _stores.Clear();
        Assert.Null(Difference(World.First));
        foreach (var (done, (by, world)) in way.Index())
        {
            await ActAsync(by, world);
            if (Difference(world) is { } wrong) Assert.Fail($"{wrong}\n{Told(way.Take(done + 1))}");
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
                if (isTaken) _taken = _lists;
                break;
            case Act.IsToldTheTime:
                await TakesAsync(Grid.OperatorCa.List(++_lists, Grid.Start.AddMinutes(10 * _lists)));
                break;
            case Act.IsRestored:
                _cluster.Time.Advance(TimeSpan.FromSeconds(1));
                Grid.Now = _cluster.Time.GetUtcNow();
                Refused.With(RefusalCode.WitnessPending, await Node.AskAsync(Grid.Approved(Grid.Restore(1, Node.State.VersionedPart)), default));
                break;
            case Act.Asks:
                _words[what.Which] = await _cluster.Nodes[what.Which + 1].AskAsync(new WitnessCall((await _cluster.AskAsync(0, new WitnessesCall([]))).Request!));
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

    private async Task<bool> TakesAsync(byte[] list) => (await Node.AskAsync(new AddAuthoritiesCall(new AuthorityBundle([], [list]).ToBytes()), default)).Refusal is null;

    private string? Difference(World world)
    {
        if (world.Mode == Mode.Stopped) return null;
        var (vault, state) = (Node.Services.Vault, Node.State);
        if (state.Authorities!.ListOf(Grid.RelayCa.Parsed)!.Number < _taken) return "the enclave has forgotten a list that it took";
        var mode = (state.IsHeld, CorePort.Field<WaitingVersion?>(vault, "_step"), CorePort.Field<WaitingVersion?>(vault, "_start")) switch
        {
            _ when vault.IsBroken => Mode.Broken,
            (false, null, _) => Mode.Serving,
            (false, not null, _) => Mode.Waiting,
            (true, not null, _) => Mode.Restoring,
            (true, null, not null) => Mode.Starting,
            (true, null, null) => Mode.FoundOut,
        };
        if (mode != world.Mode) return $"the enclave is {mode}";

        // The graph has numbers of its own for versions, in the same order.
        var disk = CorePort.Field<VaultState>(vault, "_disk");
        if (_stores.Count < world.Stores) _stores.Add((disk.Version, disk.VersionedPart));
        if (_stores.IndexOf((disk.Version, disk.VersionedPart)) != world.Disk) return "another store is on disk";
        if (_stores.Index().Any(store => store.Item.Version.CompareTo(disk.Version) != world.VersionOf(store.Index).CompareTo(world.VersionOf(world.Disk)))) return $"the store has version {disk.Version}";
        if (mode is Mode.Serving or Mode.Waiting && (state.Version, state.VersionedPart) != _stores[world.Served]) return "another store serves";
        for (var witness = 0; witness < 2; witness++)
        {
            var record = new CorePort(_cluster.Core(witness + 1)).State.Witnessed.Find(_device)!;
            if ((record.Version, record.Part) != _stores[world.Recorded(witness)]) return $"witness {witness} has recorded another store";
            if (world.Word(witness) is { } word && WitnessStatement.Parse(_words[witness].Statement.Span).Value is var said && (said.Version, said.Part) != _stores[word]) return $"witness {witness} names another store";
        }

        return null;
    }
}
