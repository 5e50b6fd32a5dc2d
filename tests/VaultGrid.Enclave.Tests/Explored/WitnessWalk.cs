using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Three enclaves under the witness rule, which learn revocation lists: each is a step. Words of witnesses come late, in part or never;
/// enclaves stop and start; CAs and others sign what time it is; and the disk of the first is put back to an earlier day, as often as
/// somebody likes. After every act all is looked at that has to hold at every moment.
/// </summary>
internal sealed class WitnessWalk(Random random, string seed) : IDisposable
{
    private const int Victim = 0;

    // The floor is written down in steps of so much.
    private static readonly TimeSpan FloorStep = TimeSpan.FromMinutes(10);

    private readonly WitnessCluster _cluster = new(3);
    private readonly List<TestStore.Disk> _disks = [];
    private readonly Dictionary<(int Node, ulong Version), Hash256> _inForce = [];
    private readonly Dictionary<(int Witness, int Of), ulong> _recorded = [];
    private readonly ulong[] _highest = new ulong[3];
    private readonly DateTimeOffset[] _floors = new DateTimeOffset[3];
    private readonly List<string> _acts = [];
    private DateTimeOffset _signed;
    private ulong _lists = 1;

    private enum Act
    {
        Learn,
        Carry,
        CarryToOne,
        Stop,
        Start,
        PutBack,
        Restore,
        Lie,
        Pass,
    }

    public async Task BeginAsync()
    {
        await _cluster.FormAsync();
        _signed = _cluster.Time.GetUtcNow();
        Look();
    }

    public async Task RunAsync(int acts)
    {
        for (var i = 0; i < acts; i++)
        {
            await ActAsync((Act)random.Next(Enum.GetValues<Act>().Length), random.Next(3));
            Look();
        }

        // Everybody is there, and all is carried: all go on; who was put back with the administrators' leave.
        for (var node = 0; node < 3; node++)
            await ActAsync(Act.Start, node);
        for (var round = 0; round < 4; round++)
        {
            for (var node = 0; node < 3; node++)
                await ActAsync(Act.Carry, node);
            await ActAsync(Act.Restore, Victim);
            Look();
        }

        for (var node = 0; node < 3; node++)
            Assert.True(Port(node).State.Phase == EnclavePhase.Member, $"node {node} is {Port(node).State.Phase}\n{this}");
        await PutBackAsync();
    }

    public void Dispose() => _cluster.Dispose();

    public override string ToString() => $"{seed}\n{string.Join('\n', _acts)}";

    // Whatever happened before: a disk that lacks a step is found out, however often others are asked.
    private async Task PutBackAsync()
    {
        await ActAsync(Act.Stop, Victim);
        await ActAsync(Act.Start, Victim);
        await ActAsync(Act.Carry, Victim);
        await _cluster.Nodes[Victim].AskAsync(new WrapKeyCall(KeyId.Parse("last")));
        Look();
        await ActAsync(Act.Stop, Victim);
        _cluster.PutBack(Victim, _disks[0]);
        await ActAsync(Act.Start, Victim);
        Assert.True(Port(Victim).State.Version < _highest[Victim], $"no step was taken since the disk was copied\n{this}");
        for (var round = 0; round < 3; round++)
            await ActAsync(Act.Carry, Victim);
        Assert.True(Port(Victim).State.Phase == EnclavePhase.Held, $"the disk that was put back serves\n{this}");
    }

    private CorePort Port(int node) => new(_cluster.Core(node));

    private async Task ActAsync(Act act, int node)
    {
        var isUp = _cluster.IsUp(node);
        if (isUp ? act == Act.Start : act is not (Act.Start or Act.PutBack or Act.Pass))
            return;
        _acts.Add($"{node}: {act}");
        switch (act)
        {
            case Act.Learn:
                await LearnAsync(node, _cluster.Grid.RelayCa.List(++_lists, Sign(TimeSpan.FromMinutes(random.Next(-5, 20)))));
                break;
            case Act.Lie:
                // For the next year, and no CA has signed it.
                var list = _cluster.Grid.RelayCa.List(_lists + 1, _cluster.Time.GetUtcNow().AddYears(1));
                list[^1] ^= 1;
                await LearnAsync(node, list);
                break;
            case Act.Carry:
                await _cluster.CarryAsync(node);
                break;
            case Act.CarryToOne:
                await _cluster.CarryAsync(node, only: (node + 1 + random.Next(2)) % 3);
                break;
            case Act.Stop:
                _cluster.Stop(node);
                if (node == Victim)
                    _disks.Add(_cluster.Copy(node));
                break;
            case Act.Start:
                Assert.Null(_cluster.Start(node));
                break;
            case Act.PutBack:
                if (node == Victim && !isUp && _disks.Count > 0)
                    _cluster.PutBack(node, _disks[random.Next(_disks.Count)]);
                break;
            case Act.Restore:
                await RestoreAsync(node);
                break;
            case Act.Pass:
                _cluster.Time.Advance(TimeSpan.FromMinutes(random.Next(1, 15)));
                _cluster.Grid.Now = _cluster.Time.GetUtcNow();
                break;
            default:
                throw new InvalidOperationException("An unlisted act.");
        }
    }

    private DateTimeOffset Sign(TimeSpan from)
    {
        var time = DateTimeOffset.FromUnixTimeSeconds((_cluster.Time.GetUtcNow() + from).ToUnixTimeSeconds());
        if (time > _signed)
            _signed = time;
        return time;
    }

    private async Task LearnAsync(int node, byte[] list) =>
        _ = await _cluster.Nodes[node].TryAsync(new AddAuthoritiesCall(new AuthorityBundle([], [list]).ToBytes()));

    // Only who was found out is restored: whoever waits for witnesses is told to wait.
    private async Task RestoreAsync(int node)
    {
        var state = Port(node).State;
        if (node != Victim || state.Phase != EnclavePhase.Held)
            return;
        var isFoundOut = Enumerable.Range(0, 3).Any(other => _recorded.GetValueOrDefault((other, node)) > state.Version);
        if (!isFoundOut)
            return;
        _cluster.Time.Advance(TimeSpan.FromSeconds(1));
        _ = await _cluster.Nodes[node].TryAsync(_cluster.Grid.Approved(_cluster.Grid.Restore((uint)node + 1, state.VersionedPart)));
    }

    private void Look()
    {
        for (var node = 0; node < 3; node++)
        {
            if (!_cluster.IsUp(node))
                continue;
            var (port, state) = (Port(node), Port(node).State);
            for (var other = 0; other < 3; other++)
            {
                if (other != node && _cluster.IsUp(other) && Port(other).State.Witnessed.Find(state.Identity!.KeyHash) is { } record)
                    _recorded[(other, node)] = Math.Max(_recorded.GetValueOrDefault((other, node)), record.Version);
            }

            LookAtTime(node, port);
            if (state.Phase != EnclavePhase.Member)
                continue;

            // What serves is never older than what has served, is known to another, and there is one of each number.
            Assert.True(state.Version >= _highest[node], $"node {node} serves version {state.Version}, after {_highest[node]}\n{this}");
            if (state.Version > _highest[node] && _highest[node] > 0)
                Assert.True(
                    Enumerable.Range(0, 3).Any(other => _recorded.GetValueOrDefault((other, node)) >= state.Version),
                    $"nobody has recorded version {state.Version} of node {node}\n{this}"
                );
            _highest[node] = state.Version;
            if (!_inForce.TryAdd((node, state.Version), state.VersionedPart))
                Assert.True(
                    _inForce[(node, state.Version)] == state.VersionedPart,
                    $"node {node} has two versions {state.Version}\n{this}"
                );
        }
    }

    // Never beyond the host's time and what a CA has signed; never back by more than a restart forgets, unless the disk was put back.
    private void LookAtTime(int node, CorePort port)
    {
        var (now, latest) = (port.Clock.Now, _cluster.Time.GetUtcNow() > _signed ? _cluster.Time.GetUtcNow() : _signed);
        Assert.True(now <= latest, $"node {node} shows {now:u}, and nobody has signed more than {latest:u}\n{this}");
        if (node != Victim)
            Assert.True(now + FloorStep >= _floors[node], $"node {node} shows {now:u} after {_floors[node]:u}\n{this}");
        if (port.State.Phase == EnclavePhase.Member)
            _floors[node] = now;
    }
}
