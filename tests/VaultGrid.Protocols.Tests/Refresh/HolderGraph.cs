using System.Collections.Immutable;
using VaultGrid.Protocols.Refresh;

namespace VaultGrid.Protocols.Tests.Refresh;

/// <summary>
/// Everything that can become of two ceremonies for the next version of one key among its holders, whatever whoever carries the messages is
/// after. What a holder has said stays said, and others may hear it at any time or never: so every order, loss and repetition is in it.
/// Holders do what <see cref="VersionChoice"/> lets them; of what they say only its kind is left, and which of two versions it is for.
/// Alike are states that differ in the names of holders, versions or ceremonies alone.
/// </summary>
internal sealed class HolderGraph
{
    private const int Ceremonies = 2,
        Versions = 2;

    private readonly ThresholdParameters _parameters;
    private readonly bool[] _isReshare;
    private readonly int _honest;
    private readonly int _liars;
    private readonly byte[][] _twins;
    private readonly Dictionary<ulong, int> _known = [];
    private readonly List<(ulong World, int From)> _worlds = [];
    private readonly List<(int From, int To)> _steps = [];

    /// <param name="parties">n.</param>
    /// <param name="faulty">f.</param>
    /// <param name="hasLiars">True where f of them say whatever helps.</param>
    /// <param name="areReshares">For each ceremony whether it is a resharing among the same holders, or a refresh.</param>
    public HolderGraph(int parties, int faulty, bool hasLiars, params bool[] areReshares)
    {
        (_parameters, _isReshare, _liars) = (ThresholdParameters.Of(parties, faulty).Value, areReshares, hasLiars ? faulty : 0);
        _honest = parties - _liars;
        _twins =
        [
            .. Enumerable
                .Range(0, areReshares[0] == areReshares[1] ? 8 : 4)
                .Select(twin =>
                    Enumerable
                        .Range(0, 256)
                        .Select(holder =>
                        {
                            var (first, second) = (
                                Twin(PartOf((byte)holder, 0), (twin & 1) != 0),
                                Twin(PartOf((byte)holder, 1), (twin & 2) != 0)
                            );
                            return (twin & 4) != 0 ? Pack(second, first) : Pack(first, second);
                        })
                        .ToArray()
                ),
        ];
    }

    // What a holder has done in one ceremony; 1 and 2 are versions.
    private enum Part
    {
        None,
        Open,
        Dealt,
        Acknowledged,
        Forgotten,
        Sealed1,
        Sealed2,
        Voted1,
        Voted2,
        Left,
        LeftAcknowledged,
        Withdrawn,
        WithdrawnDealt,
        WithdrawnAcknowledged,
        WithdrawnSealed1,
        WithdrawnSealed2,
    }

    /// <summary>How many states there are.</summary>
    public int Count => _worlds.Count;

    /// <summary>Walks all of it.</summary>
    /// <param name="crashes">How often a machine forgets what it had not written durably.</param>
    /// <returns>
    /// The way to a state that must not be: two certified versions, one that is over, or one from which the key gets no next version any
    /// more. Null where there is none.
    /// </returns>
    public string? Explore(int crashes)
    {
        Add([.. new byte[_honest]], crashes, -1);
        for (var at = 0; at < _worlds.Count; at++)
        {
            var (holders, left) = Unpack(_worlds[at].World);
            var voters = Enumerable
                .Range(0, Ceremonies * Versions)
                .Select(version => Said(holders, version / Versions, part => part == Part.Voted1 + (version % Versions)))
                .Where(votes => votes >= _parameters.CertificateQuorum)
                .ToArray();
            if (voters.Length > 1)
                return $"two versions are certified\n{WayTo(at)}";

            // Whoever has voted is bound for good then, and the others are too few for anything else: nothing new comes after it.
            if (voters is [var votes])
            {
                if (_honest - (votes - _liars) + _liars >= _parameters.CertificateQuorum)
                    return $"others could still certify another\n{WayTo(at)}";
                continue;
            }

            for (var holder = 0; holder < _honest; holder++)
            {
                for (var which = 0; which < Ceremonies; which++)
                    Act(at, holders, left, holder, which);
            }
        }

        var dead = DeadEnd();
        return dead < 0 ? null : $"no next version comes of it any more\n{WayTo(dead)}";
    }

    private static byte Pack(Part first, Part second) => (byte)(((int)first << 4) | (int)second);

    private static Part PartOf(byte holder, int which) => (Part)(which == 0 ? holder >> 4 : holder & 15);

    private static byte With(byte holder, int which, Part part) =>
        which == 0 ? Pack(part, PartOf(holder, 1)) : Pack(PartOf(holder, 0), part);

    private static Part Twin(Part part, bool isOther) =>
        !isOther
            ? part
            : part switch
            {
                Part.Sealed1 => Part.Sealed2,
                Part.Sealed2 => Part.Sealed1,
                Part.Voted1 => Part.Voted2,
                Part.Voted2 => Part.Voted1,
                Part.WithdrawnSealed1 => Part.WithdrawnSealed2,
                Part.WithdrawnSealed2 => Part.WithdrawnSealed1,
                _ => part,
            };

    private static int? SealedBy(Part part) =>
        part switch
        {
            Part.Sealed1 or Part.Voted1 or Part.WithdrawnSealed1 => 0,
            Part.Sealed2 or Part.Voted2 or Part.WithdrawnSealed2 => 1,
            _ => null,
        };

    private static bool Holds(Part part) => part is Part.Sealed1 or Part.Sealed2 or Part.Voted1 or Part.Voted2;

    private static bool HasWithdrawn(Part part) => part >= Part.Withdrawn;

    private static bool HasAcknowledged(Part part) =>
        part is Part.Acknowledged or Part.Forgotten or Part.LeftAcknowledged or Part.WithdrawnAcknowledged || SealedBy(part) is not null;

    // In a refresh everybody deals who takes part; in a resharing it is a step of its own, and binds.
    private bool HasDealt(Part part, int which) =>
        _isReshare[which] ? part is not (Part.None or Part.Open or Part.Left or Part.Withdrawn) : part is not (Part.None or Part.Withdrawn);

    private int Said(byte[] holders, int which, Func<Part, bool> what) => _liars + holders.Count(holder => what(PartOf(holder, which)));

    private bool IsCertified(byte[] holders, int which, int version) =>
        Said(holders, which, part => part == Part.Voted1 + version) >= _parameters.CertificateQuorum;

    private bool IsOver(byte[] holders, int which) => VersionChoice.IsOver(_parameters, Said(holders, which, HasWithdrawn));

    private bool IsBound(byte[] holders, int holder, int which) =>
        PartOf(holders[holder], which) is var part
        && (Holds(part) || (_isReshare[which] && HasDealt(part, which)))
        && !IsOver(holders, which);

    private void Act(int at, byte[] holders, int crashes, int holder, int which)
    {
        var (part, other) = (PartOf(holders[holder], which), 1 - which);
        if (!IsBound(holders, holder, other) && !HasWithdrawn(part))
        {
            if (part == Part.None)
                Go(Part.Open);
            if (part == Part.Open && _isReshare[which])
                Go(Part.Dealt);
            var quorum = _parameters.CertificateQuorum;
            if (
                (_isReshare[which] ? part is Part.Dealt or Part.Forgotten : part is Part.Open or Part.Forgotten)
                && Said(holders, which, said => HasDealt(said, which)) >= quorum
            )
                Go(Part.Acknowledged, leavesOther: true);

            // Of its own shares, or of one that others have repaired who have theirs.
            for (var version = 0; version < Versions && Said(holders, which, HasAcknowledged) >= quorum; version++)
            {
                var helpers = Said(holders, which, said => Holds(said) && SealedBy(said) == version);
                if (part == Part.Acknowledged || (part is Part.Open or Part.Dealt or Part.Forgotten && helpers > _parameters.Faulty))
                    Go(Part.Sealed1 + version, leavesOther: true);
            }
        }

        if (
            part is Part.Sealed1 or Part.Sealed2
            && VersionChoice.MayVote(_parameters, Said(holders, which, said => SealedBy(said) == SealedBy(part)))
        )
            Go(part + Versions);
        if (part == Part.Acknowledged && crashes > 0)
            Add(Next(Part.Forgotten, false), crashes - 1, at);
        if (MayWithdraw())
            Go(
                part switch
                {
                    Part.None => Part.Withdrawn,
                    Part.Open or Part.Left => _isReshare[which] ? Part.Withdrawn : Part.WithdrawnDealt,
                    Part.Dealt => Part.WithdrawnDealt,
                    Part.Sealed1 => Part.WithdrawnSealed1,
                    Part.Sealed2 => Part.WithdrawnSealed2,
                    _ => Part.WithdrawnAcknowledged,
                }
            );

        bool MayWithdraw() =>
            part is Part.Sealed1 or Part.Sealed2
                ? VersionChoice.MayWithdraw(
                    _parameters,
                    Said(holders, which, said => HasWithdrawn(said) || (Holds(said) && SealedBy(said) != SealedBy(part)))
                )
                : !HasWithdrawn(part) && !Holds(part);

        void Go(Part next, bool leavesOther = false) => Add(Next(next, leavesOther), crashes, at);

        byte[] Next(Part next, bool leavesOther)
        {
            var all = (byte[])holders.Clone();
            all[holder] = With(all[holder], which, next);
            if (leavesOther && !IsBound(holders, holder, other))
                all[holder] = With(
                    all[holder],
                    other,
                    PartOf(all[holder], other) switch
                    {
                        Part.Open => Part.Left,
                        Part.Acknowledged or Part.Forgotten => Part.LeftAcknowledged,
                        var stays => stays,
                    }
                );
            return all;
        }
    }

    // The least of all that are alike stands for them.
    private int Add(byte[] holders, int crashes, int from)
    {
        var least = ulong.MaxValue;
        Span<byte> alike = stackalloc byte[_honest];
        for (var which = 0; which < Ceremonies; which++)
        {
            // Of what is over it doesn't matter any more who did what there.
            for (var i = 0; i < _honest && IsOver(holders, which); i++)
                holders[i] = With(holders[i], which, Part.Withdrawn);
        }

        foreach (var twin in _twins)
        {
            for (var i = 0; i < alike.Length; i++)
                alike[i] = twin[holders[i]];
            alike.Sort();
            var world = (ulong)crashes;
            foreach (var holder in alike)
                world = (world << 8) | holder;
            least = Math.Min(least, world);
        }

        if (!_known.TryGetValue(least, out var at))
        {
            _known[least] = at = _worlds.Count;
            _worlds.Add((least, from));
        }

        if (from >= 0)
            _steps.Add((from, at));
        return at;
    }

    private (byte[] Holders, int Crashes) Unpack(ulong world) =>
        ([.. Enumerable.Range(0, _honest).Select(i => (byte)(world >> (8 * i)))], (int)(world >> (8 * _honest)));

    // A key gets its next version where one is certified, and where nobody is bound any more: by another ceremony then.
    private int DeadEnd()
    {
        var before = _steps.ToLookup(step => step.To, step => step.From);
        var ends = new bool[Count];
        var open = new Stack<int>(Enumerable.Range(0, Count).Where(at => IsEnd(Unpack(_worlds[at].World).Holders)));
        while (open.TryPop(out var at))
        {
            if (ends[at])
                continue;
            ends[at] = true;
            foreach (var earlier in before[at])
                open.Push(earlier);
        }

        return Array.IndexOf(ends, false);
    }

    private bool IsEnd(byte[] holders) =>
        Enumerable.Range(0, Ceremonies).Any(which => IsCertified(holders, which, 0) || IsCertified(holders, which, 1))
        || Enumerable.Range(0, holders.Length).All(holder => !IsBound(holders, holder, 0) && !IsBound(holders, holder, 1));

    private string WayTo(int world)
    {
        var way = ImmutableStack<string>.Empty;
        for (var at = world; at >= 0; at = _worlds[at].From)
            way = way.Push(
                string.Join(" | ", Unpack(_worlds[at].World).Holders.Select(holder => $"{PartOf(holder, 0)}, {PartOf(holder, 1)}"))
            );
        return string.Join("\n", way);
    }
}
