using System.Globalization;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Four enclaves that share a key, and two approved ceremonies for its next version at once, refreshes or resharings, under a carrier that
/// does whatever a carrier can: opens, brings, loses, repeats, proposes, gives up, and meanwhile enclaves are restarted, or killed while
/// they write. After every act all is looked at that has to hold at every moment. Half of the acts bring a ceremony on; of the others it
/// prefers what it has done least where that enclave is, so that in the end everything is tried everywhere.
/// </summary>
internal sealed class CeremonyWalk : IAsyncDisposable
{
    private readonly SharedGrid _grid;
    private readonly Random _random;
    private readonly string _seed;
    private readonly string[] _nodes;
    private readonly Dictionary<string, int> _tried = [];
    private readonly HashSet<string> _states = [];
    private readonly Dictionary<string, SaveStep> _kills = [];
    private readonly Dictionary<uint, Hash256> _versions = [];
    private readonly Dictionary<(string Node, uint Number), Hash256> _votes = [];
    private readonly List<SignedStatement> _standings = [];
    private readonly List<string> _acts = [];
    private CertifiedVersion _current;
    private readonly KeyEvidence _evidence;
    private TestCeremony[] _ceremonies = [];

    private CeremonyWalk(SharedGrid grid, TestCeremony first, Random random, string seed)
    {
        (_grid, _current, _evidence, _random, _seed, _nodes) = (grid, first.Certified, first.Evidence, random, seed, [.. grid.All]);
        foreach (var node in _nodes)
            RestartNode(node);
    }

    private enum Act
    {
        Open,
        Bring,
        Lose,
        Repeat,
        Propose,
        Close,
        Withdraw,
        Learn,
        Restart,
        Kill,
    }

    /// <summary>How many states of the four together were seen; names and order of the enclaves don't matter.</summary>
    public int States => _states.Count;

    public static async Task<CeremonyWalk> StartAsync(Random random, string seed)
    {
        var grid = await SharedGrid.StartAsync();
        return new CeremonyWalk(grid, await grid.Generate(KeyKind.Ed25519).RunAsync(), random, seed);
    }

    /// <summary>
    /// Two refreshes: so many acts at most, then an honest carrier comes. Carriers that took enclaves from each other, or forgot what they
    /// proposed, may have left shares of several versions:
    /// all four have their share of one next version in the end, whatever happened.
    /// </summary>
    public async Task RefreshAsync(int acts)
    {
        _acts.Clear();
        _standings.Clear();
        _grid.Enclaves.Time.Advance(TimeSpan.FromSeconds(1));
        _grid.Grid.Now = _grid.Enclaves.Time.GetUtcNow();
        _ceremonies = [Next(), Next()];
        for (var i = 0; i < acts && !Parts().All(part => part.Number > _current.Version.Number); i++)
        {
            await ActAsync();
            Look();
        }

        await FinishAsync();
    }

    public ValueTask DisposeAsync() => _grid.DisposeAsync();

    // Whoever deals in a resharing is bound by it, so that these end more rarely.
    private TestCeremony Next() =>
        _random.Next(4) == 0 ? _grid.Reshare(_current, _evidence, _nodes, 1) : _grid.Refresh(_current, _grid.RefreshRequest(_current));

    private CorePort Port(string node) => (CorePort)_grid[node].Port;

    private IEnumerable<Share> Parts() => _nodes.Select(node => Port(node).State.Keys.Find(_current.Version.Key).Value.Shared!);

    private async Task ActAsync()
    {
        var (place, which) = ((byte)_random.Next(_nodes.Length), _random.Next(_ceremonies.Length));
        var (node, ceremony) = (_nodes[place], _ceremonies[which]);
        var act = Port(node).FindCeremony(ceremony.Plan.Id) is { IsSetAside: false } ? Act.Bring : Act.Open;
        var at = Describe(node);
        if (_random.Next(2) == 0)
            act = Enum.GetValues<Act>().OrderBy(one => _tried.GetValueOrDefault($"{at} {one}")).ThenBy(_ => _random.Next()).First();
        _tried[$"{at} {act}"] = _tried.GetValueOrDefault($"{at} {act}") + 1;
        _acts.Add(string.Create(CultureInfo.InvariantCulture, $"{node} ({at}): {act} {(char)('A' + which)}"));
        switch (act)
        {
            case Act.Open:
                await ceremony.AskAsync(place, await ceremony.OpeningAsync());
                break;
            case Act.Bring:
                await BringAsync(ceremony, place);
                break;
            case Act.Lose:
                ceremony.NextStep(place);
                break;
            case Act.Repeat:
                await ceremony.AskAsync(place, new CeremonyStatusCall(ceremony.Plan.Id));
                break;
            case Act.Propose:
                await ProposeAsync(ceremony, place);
                break;
            case Act.Close:
                _ = await _grid[node].TryAsync(new CloseCeremonyCall(ceremony.Plan.Id));
                break;
            case Act.Withdraw:
                var opening = await ceremony.OpeningAsync() with { Directory = [] };
                if (
                    (
                        await _grid[node]
                            .TryAsync(
                                new SettleCeremonyCall(opening, _random.Next(2) == 0 ? [] : [.. _standings.TakeLast(_random.Next(48))])
                            )
                    ).Is(out var stands, out _)
                )
                    _standings.AddRange(stands.Said);
                break;
            case Act.Learn:
                if (Parts().FirstOrDefault(part => part.Number > _current.Version.Number) is { } newer)
                    await _grid[node].AskAsync(new LearnVersionCall(newer.Certified, null, default, []));
                break;
            case Act.Restart:
                RestartNode(node);
                break;
            case Act.Kill:
                // It dies in the next write, if there is one.
                _kills[node] = Enum.GetValues<SaveStep>()[_random.Next(4)];
                await ProposeAsync(ceremony, place);
                if (!_kills.Remove(node))
                    RestartNode(node);
                break;
            default:
                throw new InvalidOperationException("An unlisted act.");
        }
    }

    private async Task BringAsync(TestCeremony ceremony, byte place) =>
        await ceremony.AskAsync(place, ceremony.NextStep(place) with { Directory = await _grid.DirectoryAsync(ceremony.Plan.Members) });

    // To one member alone, so that the next may be proposed something else.
    private Task ProposeAsync(TestCeremony ceremony, byte place)
    {
        var coordinator = ceremony.Coordinator;
        coordinator.Proposals.Consider(coordinator.Members);
        coordinator.ProposeTo(coordinator.Members[place]);
        return BringAsync(ceremony, place);
    }

    private void RestartNode(string node)
    {
        // Session keys of one second can't be told apart.
        _grid.Enclaves.Time.Advance(TimeSpan.FromSeconds(1));
        _grid.Enclaves.Restart(node, step =>
        {
            if (!_kills.TryGetValue(node, out var moment) || moment != step)
                return;
            _kills.Remove(node);
            throw new IOException("the power fails");
        });
        Port(node).Ceremonies.Sweep();
    }

    // One version of each number; one vote of each enclave for it; f + 1 shares that fit each other; and nobody is accused, for nobody
    // lies.
    private void Look()
    {
        foreach (
            var certified in Parts()
                .Select(part => part.Certified)
                .Concat(_ceremonies.Select(ceremony => ceremony.Coordinator.Certified).OfType<CertifiedVersion>())
        )
            Same(_versions, certified.Version.Number, certified.Version.Hash(), "two versions have one number");
        foreach (var node in _nodes)
        {
            foreach (
                var version in _ceremonies
                    .Select(ceremony => Port(node).FindCeremony(ceremony.Plan.Id))
                    .OfType<LiveCeremony>()
                    .Select(CorePort.VotedFor)
                    .OfType<KeyVersion>()
            )
                Same(_votes, (node, version.Number), version.Hash(), $"{node} has voted twice");
        }

        var most = Parts().Where(part => part.State == ShareState.Held).GroupBy(part => part.VersionHash).Max(same => (int?)same.Count())
            ?? 0;
        Assert.True(most > _current.Version.Faulty, $"{most} shares fit each other\n{this}");
        var accused = _ceremonies
            .SelectMany(ceremony => ceremony.Faults.Select(fault => $"{ceremony.Plan.Members[fault.Place].Node} {fault.Check}"))
            .ToArray();
        Assert.True(accused.Length == 0, $"{string.Join(", ", accused)}: nobody lies\n{this}");
        _states.Add(string.Join(" | ", _nodes.Select(Describe).Order()));
    }

    private void Same<TKey>(Dictionary<TKey, Hash256> known, TKey key, Hash256 hash, string otherwise)
        where TKey : notnull
    {
        if (!known.TryAdd(key, hash))
            Assert.True(known[key] == hash, $"{otherwise}\n{this}");
    }

    // Whoever lacks a share of a chosen version is repaired by two that have theirs, once no other ceremony binds it.
    private async Task<bool> FinishChosenAsync()
    {
        foreach (var chosen in _ceremonies.Where(one => _nodes.Any(node => IsChosen(node, one))))
        {
            await _grid.SettleAsync(_ceremonies.Single(other => other != chosen));
            await _grid.SettleAsync(chosen);
            await chosen.RecoverAsync();
            var sealers = _nodes.Where((_, place) => chosen.StageOf((byte)place) >= CeremonyStage.Voting).ToArray();
            foreach (var node in _nodes.Except(sealers))
                await _grid.Help(chosen, node, sealers[..2]).RunAsync();
            await chosen.RecoverAsync();
            await chosen.CarryAsync();
            Look();
            return true;
        }

        return false;

        bool IsChosen(string node, TestCeremony one) =>
            _grid[node].Inside.FindCeremony(one.Plan.Id) is LiveDealing live && CorePort.Field<Hash256?>(live, "_chosen") is not null;
    }

    // What the grid does for a key: one ceremony after the other is carried on by somebody who was told nothing, who missed the version is
    // brought it, and has its share repaired.
    private async Task FinishAsync()
    {
        for (var turn = 0; turn < 7 && !Parts().Any(part => part.Number > _current.Version.Number); turn++)
        {
            // Where neither ends holders withdraw from one, so that the other does; and where nobody stands by either administrators
            // approve a third.
            if (turn is 4 or 5)
                _acts.Add($"{(char)('A' + turn - 4)} is settled: {await _grid.SettleAsync(_ceremonies[turn - 4])}");
            if (turn is 4 or 5 && await FinishChosenAsync())
                break;
            if (turn == 6)
                _ceremonies = [.. _ceremonies, _grid.Refresh(_current, _grid.RefreshRequest(_current))];
            var which = turn switch
            {
                6 => 2,
                4 => 1,
                5 => 0,
                _ => turn % 2,
            };
            _acts.Add($"the carrier finishes {(char)('A' + which)}");
            await _ceremonies[which].OpenAsync();
            await _ceremonies[which].RecoverAsync();
            await _ceremonies[which].CarryAsync();
            Look();
        }

        var newer = Parts().FirstOrDefault(part => part.Number > _current.Version.Number)?.Certified;
        Assert.True(newer is not null, $"the key gets no next version any more\n{this}");
        foreach (var node in _nodes)
            await _grid[node].AskAsync(new LearnVersionCall(newer, null, default, []));
        Look();
        var held = _nodes.Where(node => Part(node).State == ShareState.Held).ToArray();
        foreach (var node in _nodes.Except(held))
            Assert.Contains(node, (await _grid.Repair(newer, node, held[..2]).RunAsync()).Done);
        Assert.All(_nodes, node => Assert.Equal((ShareState.Held, newer.Version.Hash()), (Part(node).State, Part(node).VersionHash)));
        foreach (var node in _nodes)
        {
            Port(node).Ceremonies.Sweep();
            Assert.True(
                _ceremonies.All(ceremony => Port(node).FindCeremony(ceremony.Plan.Id) is null or { IsDone: true }),
                $"{node} keeps what is over\n{this}"
            );
        }

        string[] signers = [.. _nodes.OrderBy(_ => _random.Next()).Take(2)];
        Assert.True(await _grid.SignsAsync(KeyKind.Ed25519, newer, signers), $"{string.Join(" and ", signers)} don't sign\n{this}");
        _current = newer;
    }

    private Share Part(string node) => Port(node).State.Keys.Find(_current.Version.Key).Value.Shared!;

    // Where an enclave is: its share, and what it has done in both ceremonies.
    private string Describe(string node)
    {
        var part = Part(node);
        var parts = _ceremonies.Select(ceremony =>
            Port(node).FindCeremony(ceremony.Plan.Id) switch
            {
                LiveDealing live =>
                    $"{(live.IsSetAside ? "aside-" : "")}{(live.IsDone ? "done" : CorePort.VotedFor(live) is not null ? "voted" : live.HasAcknowledged ? "acknowledged" : "open")}",
                LeftCeremony => "left",
                _ => "none",
            }
        );
        return $"{part.Number - _current.Version.Number} {part.State} {string.Join(' ', parts)}";
    }

    public override string ToString() => $"{_seed}\n{string.Join('\n', _acts)}";
}
