using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Enclave;

/// <summary>
/// What this enclave has let out under one limit over time: what is past, and the slice that it signs from. Pure and immutable.
/// </summary>
/// <remarks>
/// A slice is drawn ahead: it stands in the store, counted as spent in full until its end and one window more, before anything is signed
/// from it. So a signature within it needs no step of the store, and a crash forgets nothing: every amount that was signed from a slice was
/// signed by the slice's end. Whoever draws the next slice knows what the last one came to and writes that down instead.
/// </remarks>
internal sealed record LimitCount
{
    /// <summary>How many slices a window and a limit are cut into.</summary>
    public const int Slices = 8;

    /// <summary>The most amounts that are kept apart; the oldest are added up, and leave with the youngest of them.</summary>
    public const int Kept = 4 * Slices;

    private readonly ImmutableArray<Spent> _past;
    private readonly TimeSpan _window;
    private readonly DateTimeOffset _end,
        _last;
    private readonly UInt256 _drawn,
        _used;

    private LimitCount(ImmutableArray<Spent> past, TimeSpan window, UInt256 drawn, DateTimeOffset end, UInt256 used, DateTimeOffset last) =>
        (_past, _window, _drawn, _end, _used, _last) = (past, window, drawn, end, used, last);

    /// <summary>The slice as the store has it.</summary>
    public Spent Slice => new(_drawn, _end + _window);

    /// <summary>What the store has to say before anything is signed from the slice.</summary>
    public ImmutableArray<Spent> Stored => _past.Add(Slice);

    /// <summary>The count as the store had it at the start.</summary>
    public static LimitCount From(ImmutableArray<Spent> stored, TimeSpan window) => new(stored, window, default, default, default, default);

    /// <summary>What counts at a time: at least all that left in the window before it.</summary>
    public UInt256 At(DateTimeOffset now) =>
        _past
            .Where(spent => spent.Leaves >= now)
            .Aggregate(_last + _window >= now ? _used : UInt256.Zero, (sum, spent) => Sum(sum, spent.Amount));

    /// <summary>True where the slice has the amount.</summary>
    public bool Covers(UInt256 amount, DateTimeOffset now) => now <= _end && Sum(_used, amount) <= _drawn;

    /// <summary>The count with a new slice, which is not used yet.</summary>
    /// <param name="amount">What is needed; there is room for it.</param>
    /// <param name="part">This enclave's part of the limit.</param>
    /// <param name="now">Now.</param>
    public LimitCount Draw(UInt256 amount, UInt256 part, DateTimeOffset now)
    {
        var past = _past.RemoveAll(spent => spent.Leaves < now);
        if (!_used.IsZero)
            past = past.Add(new Spent(_used, _last + _window));
        if (past.Length >= Kept)
        {
            var oldest = past.OrderBy(spent => spent.Leaves).Take(past.Length - Kept + 2).ToList();
            past = past.RemoveRange(oldest)
                .Add(new Spent(oldest.Aggregate(UInt256.Zero, (sum, spent) => Sum(sum, spent.Amount)), oldest[^1].Leaves));
        }

        var slice = part.Divide(Slices, out _);
        var left = part.TrySubtract(At(now), out var rest) ? rest : UInt256.Zero;
        return new LimitCount(past, _window, Max(amount, slice <= left ? slice : left), now + (_window / Slices), default, default);
    }

    /// <summary>The count after an amount was signed from the slice.</summary>
    public LimitCount Use(UInt256 amount, DateTimeOffset now) => new(_past, _window, _drawn, _end, Sum(_used, amount), now);

    // A sum that doesn't fit is more than any limit.
    private static UInt256 Sum(UInt256 one, UInt256 other) => one.TryAdd(other, out var sum) ? sum : UInt256.MaxValue;

    private static UInt256 Max(UInt256 one, UInt256 other) => one > other ? one : other;
}
