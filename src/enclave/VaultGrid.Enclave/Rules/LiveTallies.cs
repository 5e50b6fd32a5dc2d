using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Enclave;

/// <summary>The tallies in memory, which are exact, and in the store, which never says less. One caller at a time.</summary>
/// <remarks>
/// A slice is drawn ahead: the store counts it as spent before anything is signed from it. So a payment within it needs no write, and a
/// crash forgets nothing. The next write, or an orderly stop, puts the payments in its place.
/// </remarks>
internal sealed class LiveTallies
{
    /// <summary>How many slices a period and an enclave's part are cut into.</summary>
    public const int Slices = 8;

    private const string Drawn = "limit.draw",
        Pooled = "limit.pool",
        Returned = "limit.return";

    private readonly Dictionary<Hash256, Live> _live = [];

    /// <summary>True while a write of one of these totals waits for witnesses: nothing may rest on it yet.</summary>
    public static bool AwaitWitnesses(IEnumerable<Hash256> totals, CallContext context)
    {
        var (stored, coming) = (BookOf(context.State), BookOf(context.Coming));
        return totals.Any(total => stored.Of(total) != coming.Of(total));
    }

    public static TallyBook BookOf(VaultState state) => state.Versioned.Get<TallyBook>();

    public TotalCount CountOf(RuleLimit limit, LimitCircle circle, VaultState state, DateTimeOffset now)
    {
        var terms = circle.TermsOf(limit, now);
        var live = _live.GetValueOrDefault(terms.Name)
            ?? new Live(BookOf(state).Of(terms.Name) ?? OfOlderRelease(terms.Name, circle, state));
        if (live.Kept.Roster != circle.Roster)
            live = live with { Kept = new KeptTally(circle.Roster, DateTimeOffset.UnixEpoch, live.Kept.Tally.Unconfirmed()) };
        _live[terms.Name] = live;
        return terms with
        {
            Tally = live.Kept.Tally.From(now),
            NewUntil = live.Kept.TakenOverFor == terms.NewUntil ? DateTimeOffset.UnixEpoch : terms.NewUntil,
        };
    }

    /// <summary>Keeps counts that have grown by these costs, and draws new slices where the old ones don't cover them.</summary>
    public Outcome<Done> Spend(
        IEnumerable<(TotalCount Count, UInt256 Cost)> grown,
        LimitCircle circle,
        DateTimeOffset now,
        CallContext context
    )
    {
        var next = new Dictionary<Hash256, Live>();
        var drawn = new Dictionary<Hash256, KeptTally>();
        foreach (var (count, cost) in grown)
        {
            var live = _live[count.Name];
            var kept = live.Kept with { Tally = count.Tally };
            if (live.Slice is { } slice && now <= slice.End && slice.Left.TrySubtract(cost, out var left))
            {
                next[count.Name] = new Live(kept, slice with { Left = left });
                continue;
            }

            var fresh = new Slice(SliceAfter(cost, count, now), now + (count.Period / Slices));
            next[count.Name] = new Live(kept, fresh.Left.IsZero ? null : fresh);
            drawn[count.Name] = kept with { Tally = count.Tally.Add(circle.UnlistedTab, Fading.Of(fresh.Left, fresh.End + count.Period)) };
        }

        return Keep(next, drawn, new AuditNote(Drawn) { Key = circle.Key }, now, context);
    }

    /// <summary>Stores the counts after a step of pooling. That gives their slices back.</summary>
    public Outcome<Done> Pool(IEnumerable<TotalCount> changed, LimitCircle circle, DateTimeOffset now, CallContext context)
    {
        var kept = changed.ToDictionary(
            count => count.Name,
            count => new KeptTally(
                circle.Roster,
                now > count.NewUntil ? circle.NewUntil(count.Period) : DateTimeOffset.UnixEpoch,
                count.Tally
            )
        );
        return KeepExactly(kept, new AuditNote(Pooled) { Key = circle.Key }, now, context);
    }

    /// <summary>Gives all slices back.</summary>
    public Outcome<Done> ReturnSlices(DateTimeOffset now, CallContext context)
    {
        var kept = _live.Where(one => one.Value.Slice is not null).ToDictionary(one => one.Key, one => one.Value.Kept);
        return KeepExactly(kept, new AuditNote(Returned), now, context);
    }

    private static KeptTally OfOlderRelease(Hash256 total, LimitCircle circle, VaultState state) =>
        new(
            circle.Roster,
            DateTimeOffset.UnixEpoch,
            state
                .Limits.Of(total)
                .Aggregate(Tally.Empty, (tally, spent) => tally.Add(circle.UnlistedTab, Fading.Of(spent.Amount, spent.Leaves)))
        );

    private static UInt256 SliceAfter(UInt256 cost, TotalCount count, DateTimeOffset now)
    {
        if (!count.Most.Divide(count.Parts * Slices, out _).TrySubtract(cost, out var rest))
            return UInt256.Zero;
        var room = count.RoomAlone(now);
        return rest < room ? rest : room;
    }

    private Outcome<Done> KeepExactly(Dictionary<Hash256, KeptTally> kept, AuditNote note, DateTimeOffset now, CallContext context) =>
        Keep(kept.ToDictionary(one => one.Key, one => new Live(one.Value)), kept, note, now, context);

    private Outcome<Done> Keep(
        Dictionary<Hash256, Live> next,
        Dictionary<Hash256, KeptTally> stored,
        AuditNote note,
        DateTimeOffset now,
        CallContext context
    )
    {
        if (stored.Count > 0 && context.Change<Done>(Store, _ => note).Refusal is { } refusal)
            return refusal;
        foreach (var (total, live) in next)
            _live[total] = live;
        return default(Done);

        Outcome<Step<Done>> Store(VaultState state) =>
            BookOf(state).With(stored, now).Then<Step<Done>>(book => new Step<Done>(state.With(book), default));
    }

    private readonly record struct Slice(UInt256 Left, DateTimeOffset End);

    private sealed record Live(KeptTally Kept, Slice? Slice = null);
}
