using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>All that one holder counts of one total, in tabs (Totals/SPEC.md). Immutable.</summary>
public sealed class Tally
{
    private const int MaxTabs = 1024;

    private static readonly Comparer<Hash256> ByBytes = Comparer<Hash256>.Create(
        (one, other) => one.AsSpan().SequenceCompareTo(other.AsSpan())
    );

    private readonly ImmutableSortedDictionary<Hash256, Tab> _tabs;

    private Tally(ImmutableSortedDictionary<Hash256, Tab> tabs) => _tabs = tabs;

    /// <summary>Nothing counted.</summary>
    public static Tally Empty { get; } = new(ImmutableSortedDictionary.Create<Hash256, Tab>(ByBytes));

    /// <summary>The times at which something has left, in no order.</summary>
    public IEnumerable<DateTimeOffset> Falls => _tabs.Values.SelectMany(tab => tab.Falls);

    internal IEnumerable<Hash256> Names => _tabs.Keys;

    internal bool IsTooLong => _tabs.Count > MaxTabs;

    /// <summary>What the holder has admitted on a tab.</summary>
    public Fading OwnOn(Hash256 tab) => Of(tab).Own;

    /// <summary>The tally with an amount that the holder admits.</summary>
    public Tally Add(Hash256 tab, Fading amount)
    {
        ArgumentNullException.ThrowIfNull(amount);
        return With(tab, before => before with { Own = before.Own.Plus(amount) });
    }

    /// <summary>The tally in which the holder answers for at least this much on a tab.</summary>
    public Tally Assume(Hash256 tab, Fading amount)
    {
        ArgumentNullException.ThrowIfNull(amount);
        return With(tab, before => before with { Own = before.Own.Max(amount) });
    }

    /// <summary>The tally without what has left by now.</summary>
    public Tally From(DateTimeOffset now) => WithEach(Names, (_, tab) => tab.From(now));

    /// <summary>The tally for other holders than those who confirmed it.</summary>
    public Tally Unconfirmed() => WithEach(Names, (_, tab) => tab with { Confirmed = Fading.Zero });

    /// <summary>True where nothing counts any more.</summary>
    public bool IsOver(DateTimeOffset now) => _tabs.Values.All(tab => tab.Weight(parts: 1, now).IsZero);

    /// <summary>What counts at a time, each amount once.</summary>
    public UInt256 SumAt(DateTimeOffset time) => WeightAt(parts: 1, time);

    /// <summary>What its weight leaves of a limit from now on; null where it is above the limit at some time.</summary>
    public UInt256? Room(UInt256 limit, uint parts, DateTimeOffset now) =>
        !IsTooLong && limit.TrySubtract(Peak(parts, now), out var room) ? room : null;

    /// <summary>Writes it in VaultGrid's binary encoding.</summary>
    public void Write(WireWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.List(_tabs, (to, tab) =>
        {
            to.Hash(tab.Key);
            tab.Value.Own.Write(to);
            tab.Value.Noted.Write(to);
            tab.Value.Confirmed.Write(to);
        });
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static Tally Read(ref WireReader reader)
    {
        // A full tally still takes the tabs of a slice and of lost nodes.
        var tabs = reader.List(2 * MaxTabs, (ref WireReader from) =>
            KeyValuePair.Create(from.Hash(), new Tab(Fading.Read(ref from), Fading.Read(ref from), Fading.Read(ref from)))
        );
        if (tabs.Any(tab => tab.Value.IsEmpty) || tabs.Zip(tabs.Skip(1)).Any(pair => ByBytes.Compare(pair.First.Key, pair.Second.Key) >= 0))
            reader.Fail("tabs that are empty or out of order");
        return new(Empty._tabs.SetItems(tabs));
    }

    internal Tab Of(Hash256 name) => _tabs.GetValueOrDefault(name, Tab.Empty);

    /// <summary>The same object where nothing changes.</summary>
    internal Tally WithEach(IEnumerable<Hash256> names, Func<Hash256, Tab, Tab> change) =>
        names.Aggregate(this, (tally, name) => tally.With(name, tab => change(name, tab)));

    private Tally With(Hash256 name, Func<Tab, Tab> change)
    {
        var before = Of(name);
        var next = change(before).Rounded();
        if (next == before)
            return this;
        return new(next.IsEmpty ? _tabs.Remove(name) : _tabs.SetItem(name, next));
    }

    private UInt256 WeightAt(uint parts, DateTimeOffset time) =>
        _tabs.Values.Aggregate(UInt256.Zero, (sum, tab) => Amounts.Sum(sum, tab.Weight(parts, time)));

    // A weight can rise with time: where a confirmation leaves before the payment that it covers.
    private UInt256 Peak(uint parts, DateTimeOffset now)
    {
        var changes =
            from tab in _tabs.Values
            from time in tab.Falls
            where time > now
            let before = tab.Weight(parts, time.AddSeconds(-1))
            let after = tab.Weight(parts, time)
            orderby time, after > before
            select (before, after);
        var weight = WeightAt(parts, now);
        var peak = weight;
        foreach (var (before, after) in changes)
        {
            weight = Amounts.Sum(Amounts.Excess(weight, before), after);
            peak = Amounts.Max(peak, weight);
        }

        return peak;
    }
}
