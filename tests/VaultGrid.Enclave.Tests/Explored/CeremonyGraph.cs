using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Runtime.InteropServices;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Everything that can become of two ceremonies among four holders, each of which makes the moves of a real enclave
/// (<see cref="HolderMachine"/>) and no others. What one has said stays said, and others hear it at any time, again or never: so every
/// order, loss and repetition is in it, with any number of crashes and power failures. A ceremony can make two versions.
/// </summary>
internal sealed class CeremonyGraph
{
    private const int Parties = 4,
        Faulty = 1,
        Quorum = Parties - Faulty;

    // A holder is a number: its place in _places, then a byte of what it has said in each ceremony. Second: its share is of the second
    // version, whose seal and vote stand one bit further.
    private const int Dealt = 1,
        Acknowledged = 2,
        Sealed = 4,
        Voted = 16,
        Withdrawn = 64,
        Second = 128,
        PlaceShift = 16;

    private readonly int _liars;
    private readonly List<HolderState> _places = [];
    private readonly (HolderMachine.Move Move, int To)[][] _moves;
    private readonly (Deeds A, Deeds B)[] _repeated;
    private readonly int[]? _mirrors;
    private readonly Dictionary<UInt128, int> _known = [];
    private readonly List<(UInt128 World, int From, HolderMachine.Move? By)> _worlds = [];
    private readonly List<(int From, int To)> _steps = [];

    /// <param name="moves">What a holder does.</param>
    /// <param name="hasLiar">True where one of the four has said everything that can be said.</param>
    /// <param name="isSymmetric">True where the ceremonies are of one kind.</param>
    public CeremonyGraph(IReadOnlyList<HolderMachine.Move> moves, bool hasLiar, bool isSymmetric)
    {
        _liars = hasLiar ? Faulty : 0;
        moves = [.. moves.Select(move => move with { From = Plain(move.From), To = Plain(move.To) })];
        var places = Places(moves);
        var from = moves.ToLookup(move => places[move.From], move => (Move: move, To: places.GetValueOrDefault(move.To, -1)));
        _mirrors = isSymmetric ? [.. _places.Select(state => places[state.Mirrored()])] : null;
        _repeated = [.. _places.Select((_, place) => (Repeated(place, 0), Repeated(place, 1)))];
        _moves =
        [
            .. _places.Select(
                (_, place) =>
                    from[place]
                        .Where(one => one.To != place || (one.Move.Said & ~Repeated(place, one.Move.Input.Which)) != 0)
                        .DistinctBy(one => (one.Move.Input, one.Move.Said, one.To, one.Move.To.Next))
                        .ToArray()
            ),
        ];

        // What it says whenever it is asked counts as said.
        Deeds Repeated(int place, int which) =>
            from[place]
                .Where(one => one.To == place && one.Move.Input is { Others: 0, Against: 0 } input && input.Which == which)
                .Aggregate(Deeds.None, (all, one) => all | one.Move.Said);
    }

    /// <summary>How many states there are.</summary>
    public int Count => _worlds.Count;

    /// <summary>In how many of them a version is certified.</summary>
    public int Certified { get; private set; }

    /// <summary>Walks all of it; null, or the way to what must not be.</summary>
    public string? Explore()
    {
        var ends = new List<bool>();
        Add(new int[Parties - _liars], -1, null);
        for (var at = 0; at < Count; at++)
        {
            var world = _worlds[at].World;
            var holders = MemoryMarshal.Cast<UInt128, int>(new Span<UInt128>(ref world))[..(Parties - _liars)];
            if ((Wrong(holders, out var isEnd) ?? Go(holders, at, isEnd)) is { } wrong)
                return $"{wrong}\n{WayTo(at)}";
            ends.Add(isEnd);
        }

        for (var isGrowing = true; isGrowing; )
        {
            isGrowing = false;
            for (var step = _steps.Count - 1; step >= 0; step--)
            {
                if (ends[_steps[step].To] && !ends[_steps[step].From])
                    ends[_steps[step].From] = isGrowing = true;
            }
        }

        return ends.IndexOf(false) is >= 0 and var dead ? $"no next version comes of it any more\n{WayTo(dead)}" : null;
    }

    private static int In(int which, int words) => words << (8 * which);

    private static int VersionOf(int holder, int which) => (holder & In(which, Second)) == 0 ? 0 : 1;

    // Whatever is left of a ceremony that it has withdrawn from and is free of: it may make the moves of any such state.
    private static HolderState Plain(HolderState state) => new(Plain(state.A), Plain(state.B), state.Next);

    private static Deeds Plain(Deeds deeds) => (deeds & (Deeds.Withdrawn | Deeds.Bound)) == Deeds.Withdrawn ? Deeds.Withdrawn : deeds;

    // States that a carrier turns into each other at will, by opening and closing, are one place.
    private Dictionary<HolderState, int> Places(IReadOnlyList<HolderMachine.Move> moves)
    {
        var free = moves
            .Where(move => move.Input is { Act: HolderAct.Open or HolderAct.OpenAlone or HolderAct.Close, Cut: 0 })
            .ToLookup(move => move.From, move => move.To);
        var places = new Dictionary<HolderState, int>();
        foreach (var state in free.Select(from => from.Key).Where(state => !places.ContainsKey(state)))
        {
            foreach (var same in Reached(state, []).Where(other => Reached(other, []).Contains(state)))
                places[same] = _places.Count;
            _places.Add(state);
        }

        return places;

        HashSet<HolderState> Reached(HolderState from, HashSet<HolderState> seen)
        {
            foreach (var next in seen.Add(from) ? free[from] : [])
                Reached(next, seen);
            return seen;
        }
    }

    // A key gets its next version where one is certified, and where nobody is bound: by another ceremony then. Where a holder has voted, a
    // settlement chooses that version or none (SettlementTests).
    private string? Wrong(ReadOnlySpan<int> holders, out bool isEnd)
    {
        var (certified, hasVotes, isFree) = (0, false, isEnd = true);
        foreach (var holder in holders)
            isFree &= ((_places[holder >> PlaceShift].A | _places[holder >> PlaceShift].B) & Deeds.Bound) == 0;
        for (var each = 0; each < 4; each++)
        {
            var (which, version) = Math.DivRem(each, 2);
            hasVotes |= Saying(holders, In(which, Voted << version)) > _liars && Saying(holders, In(which, Withdrawn)) > _liars;
            if (Saying(holders, In(which, Voted << version)) < Quorum)
                continue;
            if (++certified > 1)
                return "two versions are certified";
            if (Saying(holders, In(which, Withdrawn)) >= Quorum)
                return "what is certified is over";
            foreach (var holder in holders)
            {
                if ((holder & In(which, Voted << version)) != 0 && !(VersionOf(holder, which) == version && KeepsItsShare(holder, which)))
                    return "the certificate leaves one of its voters without a share";
            }
        }

        Certified += certified;
        isEnd = certified > 0 || isFree || hasVotes;
        return null;
    }

    private bool KeepsItsShare(int holder, int which)
    {
        var keeps = false;
        foreach (var (move, _) in _moves[holder >> PlaceShift])
        {
            if (move.To.Next is not { } share || move.Input.Which != which)
                continue;
            if (share != ShareState.Held)
                return false;
            keeps |= move.Input.Act == HolderAct.Certificate;
        }

        return keeps;
    }

    private string? Go(ReadOnlySpan<int> holders, int at, bool isEnd)
    {
        Span<int> next = stackalloc int[holders.Length];
        for (var who = 0; who < holders.Length; who++)
        {
            if (who > 0 && holders[who] == holders[who - 1])
                continue;
            foreach (var (move, to) in _moves[holders[who] >> PlaceShift])
            {
                var (which, version) = (move.Input.Which, VersionOf(holders[who], move.Input.Which));
                if (to < 0)
                {
                    // It says no more from here on, which is the same to others as not being heard.
                    if (CanCome(move.Input, holders, who) && Saying(holders, In(which, Voted << version)) < Quorum)
                        return $"a version is in force without a certificate: {move}";
                    continue;
                }

                var said = move.Said | (which == 0 ? _repeated[to].A : _repeated[to].B);
                var isSealing = (move.To[which] & ~move.From[which] & Deeds.Sealed) != 0;
                for (var chosen = isSealing ? 0 : version; chosen <= (isSealing ? 1 : version); chosen++)
                {
                    var after =
                        (to << PlaceShift)
                        | (holders[who] & ushort.MaxValue & ~In(which, Second))
                        | In(which, Words(said, chosen) | (chosen * Second));
                    if (after == holders[who] || !CanCome(move.Input, holders, who))
                        continue;
                    holders.CopyTo(next);
                    next[who] = after;
                    var reached = Add(next, at, move);
                    if (!isEnd && !move.Input.IsFailure)
                        _steps.Add((at, reached));
                }
            }
        }

        return null;
    }

    private static int Words(Deeds said, int version) =>
        (int)(said & (Deeds.Dealt | Deeds.Acknowledged))
        | ((said & Deeds.Withdrawn) != 0 ? Withdrawn : 0)
        | ((((said & Deeds.Sealed) != 0 ? Sealed : 0) | ((said & Deeds.Voted) != 0 ? Voted : 0)) << version);

    // Nobody brings words that were not said.
    private bool CanCome(HolderInput input, ReadOnlySpan<int> holders, int who)
    {
        var version = VersionOf(holders[who], input.Which);
        var against = In(input.Which, Sealed << (1 - version));
        var words = In(
            input.Which,
            input.Act switch
            {
                HolderAct.Dealings => Dealt,
                HolderAct.Acknowledgements => Acknowledged,
                HolderAct.Seals => Sealed << version,
                HolderAct.Votes or HolderAct.Certificate => Voted << version,
                HolderAct.Withdrawals => Withdrawn,
                _ => 0,
            }
        );
        if (input is { Act: HolderAct.Certificate } or { Act: HolderAct.Withdrawals, Others: > 0 })
            return Saying(holders, words) >= Quorum;
        return Saying(holders, words, who) >= input.Others
            && (
                input.Against == 0
                || (Saying(holders, against, who) >= input.Against && Saying(holders, words | against, who) >= input.Others + input.Against)
            );
    }

    private int Saying(ReadOnlySpan<int> holders, int words, int but = -1)
    {
        var count = _liars;
        for (var who = 0; who < holders.Length; who++)
            count += who != but && (holders[who] & words) != 0 ? 1 : 0;
        return count;
    }

    // The least of the states that differ in the names of holders, versions and ceremonies stands for them all.
    private int Add(Span<int> holders, int from, HolderMachine.Move? by)
    {
        // Of what a quorum has said everybody can be brought enough, whoever they were. Where it has withdrawn all but votes is taken for
        // said, which only lets more happen.
        for (var which = 0; which < 2; which++)
        {
            var isOver = Saying(holders, In(which, Withdrawn)) >= Quorum;
            for (var word = Dealt; word < Voted; word <<= 1)
            {
                if (!isOver && Saying(holders, In(which, word)) < Quorum)
                    continue;
                foreach (ref var holder in holders)
                    holder |= In(which, word);
            }
        }

        var (least, world) = (UInt128.MaxValue, UInt128.Zero);
        var alike = MemoryMarshal.Cast<UInt128, int>(new Span<UInt128>(ref world))[..holders.Length];
        for (var twin = 0; twin < (_mirrors is null ? 4 : 8); twin++)
        {
            foreach (ref var holder in twin == 4 ? holders : [])
                holder = (_mirrors![holder >> PlaceShift] << PlaceShift) | BinaryPrimitives.ReverseEndianness((ushort)holder);
            foreach (ref var holder in holders)
                holder = WithVersionsSwapped(holder, twin % 2);
            holders.CopyTo(alike);
            alike.Sort();
            least = UInt128.Min(least, world);
        }

        ref var at = ref CollectionsMarshal.GetValueRefOrAddDefault(_known, least, out var isKnown);
        if (isKnown)
            return at;
        _worlds.Add((least, from, by));
        return at = Count - 1;
    }

    private int WithVersionsSwapped(int holder, int which)
    {
        var (first, second) = (In(which, Sealed | Voted), In(which, Second));
        var swapped = (holder & ~(first | (first << 1))) | ((holder & first) << 1) | ((holder >> 1) & first);
        return (_places[holder >> PlaceShift][which] & Deeds.Sealed) != 0 ? swapped ^ second : swapped & ~second;
    }

    private string WayTo(int world)
    {
        var way = ImmutableStack<string>.Empty;
        for (var at = world; _worlds[at].By is { } move; at = _worlds[at].From)
            way = way.Push($"({move.From}) {move.Input}: says {move.Said} ({move.To})");
        return string.Join('\n', way);
    }
}
