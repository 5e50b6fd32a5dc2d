using System.Collections.Immutable;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Everything that can become of one node of three or four under the witness rule, with a few steps: words come late, in part or never, it
/// stops at any moment, and older copies of its disk are put back as often as somebody likes. What is counted and recorded is left to the
/// enclave's own <see cref="WaitingVersion"/> and <see cref="WitnessBook"/>; that whole enclaves do the rest as it is written here shows
/// <see cref="WitnessReplay"/>.
/// </summary>
/// <param name="members">The nodes, of which it is the first, and their quorums.</param>
/// <param name="steps">How many steps and restores there are.</param>
internal sealed class WitnessGraph(MembershipRecord members, int steps)
{
    // A store that was rolled back gets a number of its time, and between two restorations there are fewer steps than that.
    private const int Later = 16;

    private static readonly Hash256 Key = Hash256.Sha256([0]);

    private readonly ImmutableArray<uint> _witnesses = members.Nodes[1..];
    private readonly Dictionary<World, int> _known = [];
    private readonly List<(World World, int From, Event By)> _worlds = [];

    public enum Act
    {
        Starts,
        Crashes,
        GetsDiskBack,

        /// <summary>A revocation list: a step where it serves, kept in memory while it is held.</summary>
        IsToldNews,

        /// <summary>The time floor rises, and a step that waits is written again.</summary>
        IsToldTheTime,

        /// <summary>A time that no CA of the grid has signed: nothing comes of it.</summary>
        IsLiedTo,
        IsRestored,
        Asks,
        Hears,
        WitnessCrashes,
    }

    public enum Mode
    {
        Stopped,

        /// <summary>Started, and asks for the newest version that others know.</summary>
        Starting,

        /// <summary>Found rolled back: administrators may restore it.</summary>
        FoundOut,

        /// <summary>The same, and their restoration waits for witnesses.</summary>
        Restoring,
        Serving,

        /// <summary>Serves, and its next step waits for witnesses.</summary>
        Waiting,
        Broken,
    }

    /// <summary>How many states there are.</summary>
    public int Count => _worlds.Count;

    /// <summary>Walks all of it; null, or the way to what must not be.</summary>
    public string? Explore()
    {
        Add(World.First, -1, default);
        for (var at = 0; at < _worlds.Count; at++)
        {
            var world = _worlds[at].World;
            if (Wrong(world) is { } wrong)
                return $"{wrong}\n{Told(WayTo(at))}";
            foreach (var (next, what) in Events(world))
                Add(next, at, what);
        }

        return null;
    }

    /// <summary>Ways from the first state that hold every kind of move, once it is explored.</summary>
    /// <param name="isFine">False where moves are alike whatever the witnesses have said that they don't concern.</param>
    public IEnumerable<IReadOnlyList<(Event By, World World)>> Ways(bool isFine)
    {
        var moves = _worlds.SelectMany(
            (from, at) =>
                Events(from.World)
                    .Select(next => (Kind: KindOf(from.World, next.By, next.World, isFine), At: at, Last: (next.By, next.World)))
        );
        var covered = new HashSet<object>();

        // The longest first: they hold shorter ones.
        foreach (var (_, at, last) in moves.DistinctBy(move => move.Kind).Reverse().Where(move => !covered.Contains(move.Kind)))
        {
            (Event By, World World)[] way = [.. WayTo(at), last];
            covered.UnionWith(
                way.Select((move, index) => KindOf(index == 0 ? World.First : way[index - 1].World, move.By, move.World, isFine))
            );
            yield return way;
        }
    }

    public static string Told(IEnumerable<(Event By, World World)> way) =>
        string.Join('\n', way.Select(move => $"{move.By.Act} {move.By.Which}: {move.World}"));

    // An enclave knows of another store only whether it is its own, older, newer or another of the same number.
    private object KindOf(World from, Event by, World to, bool isFine)
    {
        var concerned = by.Act switch
        {
            Act.Asks => from.Recorded(by.Which),
            Act.Hears or Act.WitnessCrashes => from.Word(by.Which),
            Act.GetsDiskBack => by.Which,
            _ => from.Newest,
        };
        var heard = by.Act == Act.Hears ? (from.Heard >> by.Which & 1, int.PopCount(from.Heard)) : default;
        var node = by.Act == Act.WitnessCrashes ? default : (from.Mode, from.HasNews, from.KeepsNews, to.Mode);
        return (
            node,
            by.Act,
            Beside(concerned),
            heard,
            isFine ? string.Join(' ', Enumerable.Range(0, _witnesses.Length).Select(Witness).Order(StringComparer.Ordinal)) : null
        );

        string Witness(int which) =>
            $"{(by.Act >= Act.Asks && by.Which == which, from.Heard >> which & 1, Beside(from.Word(which)), Beside(from.Recorded(which)))}";

        (bool IsOwn, int Order)? Beside(int? store) =>
            store is { } other ? (other == from.Disk, from.VersionOf(other).CompareTo(from.VersionOf(from.Disk))) : null;
    }

    private static Hash256 PartOf(int store) => Hash256.Sha256([1, (byte)store]);

    private void Add(World world, int from, Event what)
    {
        if (_known.TryAdd(world.Sorted(_witnesses.Length), _worlds.Count))
            _worlds.Add((world, from, what));
    }

    // What serves is never older than what has served, nor another of the same number; and only a disk that was put back is ever found out.
    private string? Wrong(World world)
    {
        if (world.Mode is Mode.Serving or Mode.Waiting && world.VersionOf(world.Served) < world.VersionOf(world.Newest))
            return "an older store serves";
        if (
            world.Mode is Mode.Serving or Mode.Waiting
            && world.VersionOf(world.Served) == world.VersionOf(world.Newest)
            && world.Served != world.Newest
        )
            return "two stores of one number have served";
        if (world.Mode is Mode.FoundOut or Mode.Broken && !world.WasPutBack)
            return "a disk that nobody put back is found out";

        // Where all others answer nobody waits for ever.
        if (world.Mode is not (Mode.Starting or Mode.Waiting or Mode.Restoring))
            return null;
        var (later, mode) = (world, world.Mode);
        for (var round = 0; round < 4 && later.Mode == mode; round++)
        {
            for (var witness = 0; witness < _witnesses.Length && later.Mode == mode; witness++)
                later = Hear(Ask(later, witness), witness);
        }

        return later.Mode == mode ? "it waits though all others answer" : null;
    }

    private IEnumerable<(World World, Event By)> Events(World world)
    {
        if (world.Mode == Mode.Stopped)
        {
            yield return (world with { Mode = Mode.Starting, Served = 0, Seen = 0 }, new(Act.Starts));
            for (var store = 0; store < world.Stores; store++)
            {
                if ((world.Copies >> store & 1) == 1 && store != world.Disk)
                    yield return (world with { Disk = store, WasPutBack = true }, new(Act.GetsDiskBack, store));
            }

            yield break;
        }

        // Whoever owns the machine copies the disk whenever it stops.
        yield return (
            world.Quiet() with
            {
                Mode = Mode.Stopped,
                Copies = world.Copies | (1 << world.Disk),
                Served = 0,
                Seen = 0,
                HasNews = false,
                KeepsNews = false,
            },
            new(Act.Crashes)
        );
        if (world.Mode != Mode.Broken)
            yield return (world, new(Act.IsLiedTo));
        var mayStep = world.Stores <= steps;
        if (world.Mode == Mode.Serving && mayStep)
            yield return (Save(world) with { Mode = Mode.Waiting }, new(Act.IsToldNews));
        if (world.Mode == Mode.FoundOut && mayStep)
            yield return (Save(world) with { Mode = Mode.Restoring }, new(Act.IsRestored));
        if (world.Mode is Mode.Starting or Mode.FoundOut && mayStep)
            yield return (world with { HasNews = true }, new(Act.IsToldNews));
        if (world.Mode is Mode.Waiting or Mode.Restoring)
            yield return (world, new(Act.IsToldNews));
        if (world.Mode == Mode.Waiting && mayStep)
            yield return (Save(world, isSameQuestion: true), new(Act.IsToldTheTime));
        if (world.Mode is not (Mode.Starting or Mode.Waiting or Mode.Restoring))
            yield break;
        for (var witness = 0; witness < _witnesses.Length; witness++)
        {
            yield return (Ask(world, witness), new(Act.Asks, witness));
            if (world.Word(witness) is null)
                continue;
            yield return (Hear(world, witness), new(Act.Hears, witness));
            yield return (world, new(Act.WitnessCrashes, witness));
        }
    }

    // SealedVault.Save: past every version that this process has heard of.
    private static World Save(World world, bool isSameQuestion = false)
    {
        var isRestored = world.Mode is Mode.FoundOut or Mode.Restoring;
        var version = Math.Max(Math.Max(world.VersionOf(world.Disk), world.Seen) + 1, isRestored ? world.Stores * Later : 0);
        var next = (isSameQuestion ? world with { Heard = 0 } : world.Quiet()).WithStore(version);
        return next with { Disk = next.Stores - 1, HasNews = false };
    }

    private static World Ask(World world, int witness)
    {
        var recorded = world.Recorded(witness);
        var book = WitnessBook
            .None.With(new WitnessBook.Record(Key, (ulong)world.VersionOf(recorded), PartOf(recorded)))
            .Value.With(new WitnessBook.Record(Key, (ulong)world.VersionOf(world.Disk), PartOf(world.Disk)))
            .Value;
        var held = book.Find(Key)!.Part == PartOf(recorded) ? recorded : world.Disk;
        return world.Record(witness, held).Say(witness, held) with
        {
            Heard = world.Word(witness) == held ? world.Heard : world.Heard & ~(1 << witness),
        };
    }

    private World Hear(World world, int witness)
    {
        world = world with { Heard = world.Heard | (1 << witness) };
        var quorum = new WitnessRule.Quorum(
            _witnesses,
            world is { Mode: Mode.Starting, KeepsNews: false }
                ? Math.Max(members.ReadWitnesses, members.WriteWitnesses)
                : members.WriteWitnesses
        );
        var waiting = new WaitingVersion(
            StoreLayout.Fresh with
            {
                Version = (ulong)world.VersionOf(world.Disk),
                VersionedPart = PartOf(world.Disk),
            },
            [quorum]
        );
        for (var other = 0; other < _witnesses.Length; other++)
        {
            if ((world.Heard >> other & 1) == 1 && world.Word(other) is { } said)
                waiting.Count(
                    new WitnessStatement(
                        new NodeId(new ClusterId(1), _witnesses[other]),
                        Key,
                        (ulong)world.VersionOf(said),
                        PartOf(said),
                        waiting.Nonce
                    )
                );
        }

        if (waiting.Ahead > 0)
        {
            var seen = world with { Seen = Math.Max(world.Seen, (int)waiting.Ahead) };
            return world.Mode switch
            {
                Mode.Starting => seen.Quiet() with { Mode = Mode.FoundOut, KeepsNews = false },
                Mode.Restoring => Save(seen),
                _ => seen.Quiet() with { Mode = Mode.Broken },
            };
        }

        if (!waiting.IsWitnessed)
            return world;
        if (world.HasNews)
            return Save(world) with { KeepsNews = true };
        var isNewer = world.VersionOf(world.Disk) > world.VersionOf(world.Newest);
        return world.Quiet() with
        {
            Mode = Mode.Serving,
            KeepsNews = false,
            Served = world.Disk,
            Newest = isNewer ? world.Disk : world.Newest,
        };
    }

    private ImmutableStack<(Event By, World World)> WayTo(int world)
    {
        var way = ImmutableStack<(Event, World)>.Empty;
        for (var at = world; at > 0; at = _worlds[at].From)
            way = way.Push((_worlds[at].By, _worlds[at].World));
        return way;
    }

    /// <summary>What happens, and with which witness or store.</summary>
    public readonly record struct Event(Act Act, int Which = 0);

    /// <summary>One state: stores have numbers, and each has a version.</summary>
    public readonly record struct World
    {
        private const int Bits = 4,
            VersionBits = 8,
            None = 15,
            NoWords = 0xFFF;

        public static World First => new World { Mode = Mode.Serving, Words = NoWords }.WithStore(1);

        public Mode Mode { get; init; }

        /// <summary>How many stores there were.</summary>
        public int Stores { get; init; }

        /// <summary>The one on disk.</summary>
        public int Disk { get; init; }

        /// <summary>The one that is in force while it serves.</summary>
        public int Served { get; init; }

        /// <summary>The newest that was ever in force.</summary>
        public int Newest { get; init; }

        /// <summary>The highest version that this process has heard of.</summary>
        public int Seen { get; init; }

        /// <summary>Which stores somebody has copies of, a bit for each.</summary>
        public int Copies { get; init; }

        /// <summary>Whose word was brought, a bit for each.</summary>
        public int Heard { get; init; }

        public bool WasPutBack { get; init; }

        /// <summary>It has learned something while it is held, in memory alone.</summary>
        public bool HasNews { get; init; }

        /// <summary>Its start waits for the step that keeps such news.</summary>
        public bool KeepsNews { get; init; }

        private ulong Versions { get; init; }

        private int Records { get; init; }

        private int Words { get; init; }

        public int VersionOf(int store) => (int)(Versions >> (store * VersionBits) & 255);

        public World WithStore(int version) =>
            this with
            {
                Versions = Versions | ((ulong)version << (Stores * VersionBits)),
                Stores = Stores + 1,
            };

        public int Recorded(int witness) => Records >> (witness * Bits) & 15;

        public int? Word(int witness) => (Words >> (witness * Bits) & 15) is var said and not None ? said : null;

        public World Record(int witness, int store) => this with { Records = Put(Records, witness, store) };

        public World Say(int witness, int store) => this with { Words = Put(Words, witness, store) };

        /// <summary>What was said answers a question that nobody asks any more.</summary>
        public World Quiet() => this with { Words = NoWords, Heard = 0 };

        /// <summary>The same for all states that differ in the names of witnesses alone.</summary>
        public World Sorted(int witnesses)
        {
            Span<int> all = stackalloc int[witnesses];
            for (var i = 0; i < witnesses; i++)
                all[i] = ((Heard >> i & 1) << (2 * Bits)) | ((Word(i) ?? None) << Bits) | Recorded(i);
            all.Sort();
            var sorted = this with { Heard = 0 };
            for (var i = 0; i < witnesses; i++)
                sorted = sorted.Record(i, all[i] & 15).Say(i, all[i] >> Bits & 15) with
                {
                    Heard = sorted.Heard | (all[i] >> (2 * Bits) << i),
                };
            return sorted;
        }

        private static int Put(int all, int witness, int store) => (all & ~(15 << (witness * Bits))) | (store << (witness * Bits));
    }
}
