using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Totals;

/// <summary>What the holders' statements say of one total, now and as payments leave its period. Pure.</summary>
internal sealed class TotalView
{
    private static readonly DateTimeOffset Never = DateTimeOffset.MaxValue;

    private readonly StatedCounts _stated;
    private readonly List<(NodeId Node, TotalCount Count)> _counts;
    private readonly JointCount _settled;

    private TotalView(Hash256 name, RuleLimit limit, PolicyRules rules, StatedCounts stated)
    {
        (Name, Limit, Rules, _stated) = (name, limit, rules, stated);
        _counts = [.. from one in stated.All let count = one.Said.Find(name) where count is not null select (one.Said.Node, count)];
        _settled = new JointCount([.. _counts.Select(one => one.Count)], Signers, Now).Settled();
    }

    // Settling is the costly part, and is the same for every payment.
    private TotalView(TotalView whole) =>
        (Name, Limit, Rules, _stated, _counts, _settled) = (
            whole.Name,
            whole.Limit,
            whole.Rules,
            whole._stated,
            whole._counts,
            whole._settled
        );

    public Hash256 Name { get; }

    public RuleLimit Limit { get; }

    public PolicyRules Rules { get; }

    public DateTimeOffset Now => _stated.All[0].Said.Time;

    public bool IsDealt => _stated.All[0].Said.Circle == default;

    /// <summary>The holders that have stated no count of it.</summary>
    public IReadOnlyList<NodeId> Silent =>
        [.. _stated.Silent.Concat(_stated.All.Select(one => one.Said.Node)).Except(_counts.Select(one => one.Node))];

    /// <summary>Those of <see cref="Silent"/> that didn't answer, or are behind.</summary>
    public ImmutableArray<NodeId> Absent => _stated.Silent;

    /// <summary>The holders that can't answer for the past, and until when.</summary>
    public IEnumerable<(NodeId Node, DateTimeOffset Until)> Blind =>
        _counts.Where(one => one.Count.BlindUntil >= Now).Select(one => (one.Node, one.Count.BlindUntil));

    /// <summary>True while a holder admits nothing, because it has yet to take the others' counts over.</summary>
    public bool HasNewHolder => _counts.Exists(one => one.Count.NewUntil >= Now);

    /// <summary>False where fewer have stated it than sign together, so that nothing is known to be available.</summary>
    public bool HasSigners => (IsDealt ? _counts.DistinctBy(one => one.Node.Cluster).Count() : _counts.Count) >= Signers;

    /// <summary>The limit less what is spent.</summary>
    public UInt256 Left => Limit.Most.TrySubtract(SpentAt(Now), out var left) ? left : UInt256.Zero;

    /// <summary>The most that every holder that answered would admit without the others.</summary>
    public UInt256 LeastRoomAlone => _counts.Min(one => one.Count.RoomAlone(Now));

    /// <summary>The most that can be signed before holders have to pool; null where they can't pool.</summary>
    public UInt256? RoomBeforePooling =>
        IsDealt || !CanPool ? null : _counts.Where(one => one.Count.Admits(Now)).Min(one => (UInt256?)one.Count.RoomAlone(Now));

    /// <summary>How often an amount weighs that not all holders count.</summary>
    public uint Parts => _counts.Max(one => one.Count.Parts);

    /// <summary>The room that pooling would give the fullest holder; null for a dealt key, which doesn't pool.</summary>
    public UInt256? Unpooled
    {
        get
        {
            var (pooled, stated) = (
                _settled.Room(Now) ?? 0,
                (_settled with { Counts = [.. _counts.Select(one => one.Count)] }).Room(Now) ?? 0
            );
            return IsDealt ? null
                : pooled.TrySubtract(stated, out var gain) ? gain
                : UInt256.Zero;
        }
    }

    /// <summary>The times at which more may be free, in order.</summary>
    public List<DateTimeOffset> Changes =>
        field ??= [
            .. _counts
                .SelectMany(one => one.Count.Tally.Falls.Concat([one.Count.BlindUntil.AddSeconds(1), one.Count.NewUntil.AddSeconds(1)]))
                .Append(MustPoolUntil)
                .Where(time => time > Now && time != Never)
                .Distinct()
                .Order(),
        ];

    /// <summary>How many holders sign together.</summary>
    public int Signers => _stated.All[0].Said.Signers;

    private bool CanPool => _stated.CanPool && Silent.Count == 0;

    private ImmutableArray<NodeId> Keepers { get; init; } = [];

    private DateTimeOffset MustPoolUntil { get; init; }

    private IEnumerable<TotalCount> SettledOfSigners => _settled.Counts.Where((_, holder) => MaySign(_counts[holder].Node));

    /// <summary>The totals of these rules that any holder has stated.</summary>
    public static IEnumerable<TotalView> Of(Hash256 key, PolicyRules rules, StatedCounts stated) =>
        from limit in RuleLimits.Of(rules)
        let name = TotalCount.NameOf(key, limit)
        where stated.All.Any(one => one.Said.Find(name) is not null)
        select new TotalView(name, limit, rules, stated);

    /// <summary>
    /// The total for a payment that only these nodes may sign, unless one has stated no count. A keeper that states too much holds the
    /// payment up, as it could by not signing.
    /// </summary>
    public TotalView KeptBy(ImmutableArray<NodeId> keepers) => keepers.Intersect(Silent).Any() ? this : new(this) { Keepers = keepers };

    /// <summary>The total for a payment that needs pooling under any total until then. Holders pool under all of them or none.</summary>
    public TotalView OnlyPooledUntil(DateTimeOffset time) => new(this) { Keepers = Keepers, MustPoolUntil = time };

    /// <summary>Until when an amount fits only if it is pooled; now if it doesn't need that, or doesn't fit.</summary>
    public DateTimeOffset NeedsPoolingUntil(UInt256 amount) =>
        amount <= RoomAlone(Now) || amount > PooledRoom(Now) ? Now : Changes.FirstOrDefault(time => amount <= RoomAlone(time), Never);

    public UInt256 SpentAt(DateTimeOffset time) =>
        IsDealt
            ? _counts.Select(one => one.Count.Tally.SumAt(time)).Aggregate(Saturating.Plus).Divide((ulong)Signers, out _)
            : _settled.Counts.Max(count => count.Tally.SumAt(time));

    /// <summary>The most that one signature could take, if the same holders answer and nothing else is paid.</summary>
    public UInt256 AvailableAt(DateTimeOffset time)
    {
        var (alone, pooled) = (RoomAlone(time), PooledRoom(time));
        return time < MustPoolUntil || pooled > alone ? pooled : alone;
    }

    /// <summary>When an amount that isn't available now will be; null for never.</summary>
    public DateTimeOffset? FreeAt(UInt256 amount)
    {
        var (low, high) = (0, Changes.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (AvailableAt(Changes[middle]) >= amount)
                high = middle;
            else
                low = middle + 1;
        }

        return low < Changes.Count ? Changes[low] : null;
    }

    // Holders that lack room pool their earlier payments, also where they can't pool this one.
    private UInt256 RoomAlone(DateTimeOffset time)
    {
        if (IsDealt)
            return RoomOfSigners(_counts.GroupBy(one => one.Node.Cluster, (_, nodes) => nodes.Max(one => one.Count.RoomAlone(time))));
        var stated = RoomOfSigners(_counts.Where(one => MaySign(one.Node)).Select(one => one.Count.RoomAlone(time)));
        var canSettle = CanPool && _settled.Room(Now) is not null;
        var settled = canSettle ? RoomOfSigners(SettledOfSigners.Select(count => count.RoomAlone(time))) : 0;
        return settled > stated ? settled : stated;
    }

    private UInt256 RoomOfSigners(IEnumerable<UInt256> rooms) => rooms.OrderDescending().ElementAtOrDefault(Signers - 1);

    private UInt256 PooledRoom(DateTimeOffset time) =>
        CanPool && SettledOfSigners.Count(count => count.Admits(time)) >= Signers ? _settled.Room(time) ?? 0 : 0;

    private bool MaySign(NodeId node) => Keepers.IsEmpty || Keepers.Contains(node);
}
