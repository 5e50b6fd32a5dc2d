using VaultGrid.Enclave.Contracts;
using VaultGrid.Model;

namespace VaultGrid.Protocols.Tests.Dealing;

/// <summary>
/// Everything that can become of a refresh among four honest members and an honest carrier: calls are answered in any order and as late as
/// they like, some shares come late, members restart, one may fall silent for good, and whenever it is quiet the carrier proposes whom to
/// go on without. The members are real (<see cref="MemberStates"/>).
/// </summary>
internal sealed class RefreshGraph : IDisposable
{
    private const int N = 4;

    private readonly ThresholdParameters _parameters = ThresholdParameters.Of(N, 1).Value;
    private readonly CeremonyPlan _plan;
    private readonly List<MemberStates.Said> _log = [];
    private readonly MemberStates[] _members;
    private readonly List<IDisposable> _secrets = [];
    private readonly Dictionary<World, int> _known = [];
    private readonly List<(World World, int From, Event Event)> _worlds = [];
    private readonly List<int[]> _next = [];

    public RefreshGraph()
    {
        byte[] places = [0, 1, 2, 3];
        _plan = new CeremonyPlan(
            default,
            CeremonyKind.Refresh,
            default,
            default,
            default,
            [.. places.Select(place => new KeyHolder(NodeId.Parse($"1/{place + 1}"), default))],
            places,
            places,
            1
        );
        var keys = new NamedKeys();
        var (ceremony, old, dealers) = Begin(keys);
        foreach (var (from, dealer) in dealers)
            _log.AddRange(dealer.Said.Select(said => new MemberStates.Said(from, said.Kind, said.Body)));
        _members =
        [
            .. _parameters.Indices.Select(i => new MemberStates(ceremony, i, old[i], keys.Of(i), Kept(dealers[i].Save()), _log, dealer =>
                dealers[dealer].ShareFor(i)
            )),
        ];
    }

    /// <summary>How many states the whole comes to.</summary>
    public int Count => _worlds.Count;

    /// <summary>Walks all of it.</summary>
    /// <param name="late">Shares that come later than their dealings: dealer and receiver.</param>
    /// <param name="restarts">How often members are restarted.</param>
    /// <param name="mayDie">True where one member may fall silent at any moment.</param>
    /// <param name="limit">The most states.</param>
    /// <returns>False where there were more states than that.</returns>
    public bool Explore(IEnumerable<(int Dealer, int Receiver)> late, int restarts, bool mayDie, int limit)
    {
        Add(
            new World
            {
                Late = late.Aggregate(0, (bits, share) => bits | Bit(share.Dealer, share.Receiver)),
                Restarts = restarts,
                Dead = mayDie ? World.NobodyYet : World.Nobody,
            },
            -1,
            new Event(-1, "all have dealt")
        );
        for (var at = 0; at < _worlds.Count; at++)
        {
            if (_worlds.Count > limit)
                return false;
            var world = _worlds[at].World;
            _next.Add(IsCertified(world) ? [] : [.. Events(world).Select(next => Add(next.World, at, next.Event)).Distinct()]);
        }

        return true;
    }

    /// <summary>
    /// The way to the first state from which no order of events leads to a version that a quorum has voted for; null where there is none.
    /// </summary>
    public string? DeadEnd()
    {
        var before = new List<int>[_worlds.Count];
        for (var at = 0; at < _next.Count; at++)
        {
            foreach (var next in _next[at])
                (before[next] ??= []).Add(at);
        }

        var ends = new bool[_worlds.Count];
        var open = new Stack<int>(Enumerable.Range(0, _worlds.Count).Where(at => IsCertified(_worlds[at].World)));
        while (open.TryPop(out var at))
        {
            if (ends[at])
                continue;
            ends[at] = true;
            foreach (var earlier in before[at] ?? [])
                open.Push(earlier);
        }

        var dead = Array.IndexOf(ends, false);
        return dead < 0 ? null : WayTo(dead);
    }

    public void Dispose()
    {
        foreach (var secret in _secrets)
            secret.Dispose();
    }

    private static int Bit(int dealer, int receiver) => 1 << (((dealer - 1) * N) + receiver - 1);

    // In a group of 13 what is made of random numbers is often nothing, which has no encoding: drawn again until no version that can come
    // out has a zero in it.
    private (DealingCeremony Ceremony, IReadOnlyDictionary<PartyIndex, KeyShare> Old, Dictionary<PartyIndex, DealingMember> Dealers) Begin(
        NamedKeys keys
    )
    {
        while (true)
        {
            try
            {
                var old = Ceremonies.Shares(ToyGroup.Instance, N, 1);
                _secrets.AddRange(old.Values);
                var ceremony = DealingCeremony.Refresh(old[new(1)].Key, Tagged.Hash("test", [1]), new Roster(_parameters, keys));
                var dealers = _parameters.Indices.ToDictionary(i => i, i => DealingMember.Start(ceremony, i, i, old[i], keys.Of(i)));
                _secrets.AddRange(dealers.Values);
                if (IsUsable(old, dealers))
                    return (ceremony, old, dealers);
            }
            catch (InvalidOperationException) { }
        }
    }

    private static bool IsUsable(IReadOnlyDictionary<PartyIndex, KeyShare> old, Dictionary<PartyIndex, DealingMember> dealers)
    {
        int Old(PartyIndex at)
        {
            using var share = old[at].ToSecret();
            return share.Span[^1];
        }

        int Dealt(PartyIndex dealer, PartyIndex at)
        {
            using var share = dealers[dealer].ShareFor(at);
            return share.Span[^1];
        }

        PartyIndex[] all = [.. dealers.Keys];
        for (var chosen = 0; chosen < 1 << N; chosen++)
        {
            int[] values =
            [
                .. all.Select(at =>
                    (Old(at) + all.Where(dealer => (chosen >> (dealer.Value - 1) & 1) == 1).Sum(dealer => Dealt(dealer, at)))
                    % ToyGroup.Order
                ),
            ];
            if (values.Contains(0) || values[0] == values[1])
                return false;
        }

        return true;
    }

    private SavedState Kept(SavedState state)
    {
        _secrets.Add(state);
        return state;
    }

    private int Add(World world, int from, Event what)
    {
        if (_known.TryGetValue(world, out var known))
            return known;
        _worlds.Add((world, from, what));
        return _known[world] = _worlds.Count - 1;
    }

    private MemberStates.State StateOf(World world, int member) => _members[member][world.State(member)];

    // What the carrier knows of a member: the state in which it answered last.
    private MemberStates.State ShownOf(World world, int member) => _members[member][world.Shown(member)];

    private bool IsCertified(World world) =>
        Enumerable
            .Range(0, N)
            .Select(i => StateOf(world, i).Version)
            .Where(version => version is not null)
            .GroupBy(version => version)
            .Any(same => same.Count() >= _parameters.CertificateQuorum);

    private MemberStates.Input? Waiting(World world, int member)
    {
        var (state, said, shares) = (StateOf(world, member), 0UL, 0);
        for (var other = 0; other < N; other++)
        {
            if (other == member)
                continue;
            said |= ShownOf(world, other).Said;
            if ((world.Late & Bit(other + 1, member + 1)) == 0)
                shares |= 2 << other;
        }

        (said, shares) = (said & ~state.Heard, shares & ~state.Shares);
        return said != 0 || shares != 0 ? new MemberStates.Input(said, shares, null) : null;
    }

    private IEnumerable<(World World, Event Event)> Events(World world)
    {
        var isQuiet = true;
        for (var i = 0; i < N; i++)
        {
            if (i == world.Dead)
                continue;
            if (world.State(i) != world.Shown(i))
            {
                yield return (
                    world.With(i, world.State(i), world.State(i)),
                    new Event(i, "answers", StateOf(world, i).Said & ~ShownOf(world, i).Said)
                );
            }
            else if (Waiting(world, i) is var waiting && (waiting is not null || world.Proposal(i) is not null))
            {
                isQuiet &= waiting is null && world.Proposal(i) is null;
                var input = (waiting ?? default) with { Dealers = world.Proposal(i) };
                var next = _members[i].Step(world.State(i), input);

                // Of what the carrier hears nothing new it needs no answer.
                var isSilent = _members[i][next].Said == StateOf(world, i).Said && _members[i][next].Version == StateOf(world, i).Version;
                yield return (
                    world.With(i, next, isSilent ? next : world.Shown(i)).Propose(i, null),
                    new Event(i, "is brought", input.Messages, input.Shares, input.Dealers)
                );
            }

            if (world.Restarts > 0)
            {
                var next = _members[i].Step(world.State(i), new MemberStates.Input(0, 0, null, IsRestart: true));
                yield return (world.With(i, next, next) with { Restarts = world.Restarts - 1 }, new Event(i, "restarts"));
            }

            if (world.Dead == World.NobodyYet)
                yield return (world with { Dead = i }, new Event(i, "falls silent"));
        }

        for (var bit = 1; bit <= world.Late; bit <<= 1)
        {
            if ((world.Late & bit) != 0)
                yield return (
                    world with
                    {
                        Late = world.Late & ~bit,
                    },
                    new Event(System.Numerics.BitOperations.TrailingZeroCount(bit) % N, "will get a late share")
                );
        }

        // Everybody has been brought everything, but for those that don't answer.
        if (isQuiet)
            yield return (Propose(world), new Event(-1, "it is quiet"));
    }

    // As the grid's courier: what one may have voted for, whether it has answered or not, stays what is proposed to all.
    private World Propose(World world)
    {
        var chosen = world.Chosen;
        if (chosen == 0 || !Enumerable.Range(0, N).Any(i => StateOf(world, i).Version is not null))
        {
            var acknowledged = new Dictionary<byte, IReadOnlySet<byte>>();
            for (var i = 0; i < N; i++)
            {
                var held = Messages(ShownOf(world, i).Said)
                    .Where(said => said.Kind == DealingOutputKind.Acknowledgement)
                    .SelectMany(said => Acknowledgement.Parse(said.Body).Value.Held)
                    .Select(held => (byte)(held.Dealer.Value - 1))
                    .ToHashSet();
                if (held.Count > 0)
                    acknowledged[(byte)i] = held;
            }

            chosen = DealerChoice.Of(_plan, acknowledged, _parameters.Signers, 0).Sum(place => 1 << (place + 1));
        }

        world = world with { Chosen = chosen };
        for (var i = 0; i < N; i++)
        {
            if (i != world.Dead && ShownOf(world, i).Version is null)
                world = world.Propose(i, ShownOf(world, i).HasAcknowledged ? chosen : 0);
        }

        return world;
    }

    private IEnumerable<MemberStates.Said> Messages(ulong said) => _log.Where((_, message) => (said >> message & 1) == 1);

    private string Describe(Event what)
    {
        var messages = Messages(what.Messages)
            .Select(said =>
                said.Kind == DealingOutputKind.Acknowledgement
                    ? $"acknowledgement{said.From}({string.Concat(Acknowledgement.Parse(said.Body).Value.Held.Select(held => held.Dealer))})"
                    : $"{said.Kind.ToString().ToLowerInvariant()}{said.From}"
            );
        return $"{(what.Member < 0 ? "" : $"{what.Member + 1} ")}{what.Name} {string.Join(' ', messages)}{(what.Shares > 0 ? $" shares {what.Shares >> 1:b4}" : "")}{(what.Dealers is { } dealers ? $" proposed {dealers >> 1:b4}" : "")}";
    }

    private string WayTo(int world)
    {
        var way = new Stack<string>();
        for (var at = world; at >= 0; at = _worlds[at].From)
            way.Push(Describe(_worlds[at].Event));
        var votes = Enumerable.Range(0, N).Select(i => $"{i + 1}: {StateOf(_worlds[world].World, i).Version?.ToString()[..8] ?? "-"}");
        return $"{string.Join("\n", way)}\nvotes {string.Join(", ", votes)}";
    }

    private readonly record struct Event(int Member, string Name, ulong Messages = 0, int Shares = 0, int? Dealers = null);

    /// <summary>One state of the whole, in as few bytes as it takes.</summary>
    private readonly record struct World
    {
        public const int Nobody = 8,
            NobodyYet = 9;

        private const int StateBits = 16,
            ProposalBits = 6,
            NoProposal = 0;

        private ulong States { get; init; }

        private ulong Answered { get; init; }

        private int Proposals { get; init; }

        /// <summary>Shares that have not come yet, a bit for each.</summary>
        public int Late { get; init; }

        /// <summary>The dealers that the carrier has chosen, a bit for each.</summary>
        public int Chosen { get; init; }

        /// <summary>How many restarts are left.</summary>
        public int Restarts { get; init; }

        /// <summary>Who has fallen silent.</summary>
        public int Dead { get; init; }

        public int State(int member) => (int)(States >> (member * StateBits) & 0xffff);

        /// <summary>The state in which a member answered last; another than its own while a call is under way.</summary>
        public int Shown(int member) => (int)(Answered >> (member * StateBits) & 0xffff);

        /// <summary>What a member will be proposed with its next call.</summary>
        public int? Proposal(int member) =>
            (Proposals >> (member * ProposalBits) & 0x3f) is var dealers and not NoProposal ? (dealers - 1) << 1 : null;

        public World With(int member, int state, int shown) =>
            this with
            {
                States = Put(States, member, state),
                Answered = Put(Answered, member, shown),
            };

        public World Propose(int member, int? dealers) =>
            this with
            {
                Proposals =
                    (Proposals & ~(0x3f << (member * ProposalBits)))
                    | ((dealers is { } some ? (some >> 1) + 1 : NoProposal) << (member * ProposalBits)),
            };

        private static ulong Put(ulong all, int member, int state) =>
            (all & ~(0xffffUL << (member * StateBits))) | ((ulong)state << (member * StateBits));
    }
}
