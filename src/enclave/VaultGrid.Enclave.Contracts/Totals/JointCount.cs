using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Enclave.Contracts;

/// <summary>All holders' counts of one total, judged by the limit and the clock of the first of them (Totals/SPEC.md). Immutable.</summary>
/// <param name="Counts">One for each holder.</param>
/// <param name="Signers">Of so many holders one is honest.</param>
/// <param name="Now">The first holder's time.</param>
public sealed record JointCount(ImmutableArray<TotalCount> Counts, int Signers, DateTimeOffset Now)
{
    private DateTimeOffset Horizon => Now + LimitTimes.MaxNoted(Counts[0].Period);

    private List<Hash256> Tabs => [.. Counts.SelectMany(count => count.Tally.Names).Distinct()];

    /// <summary>The counts as they will be once all holders have taken their steps.</summary>
    public JointCount Settled() => (this with { Counts = [.. Counts.Select(TakeOver)] }).Pooled();

    /// <summary>The least room that any holder has from a time on; null where one is above the limit.</summary>
    public UInt256? Room(DateTimeOffset time)
    {
        var rooms = Counts.Select(count => count.Tally.Room(Counts[0].Most, count.Parts, time)).ToList();
        return rooms.Contains(null) ? null : rooms.Min();
    }

    internal JointCount With(int holder, Tally tally) =>
        this with
        {
            Counts = Counts.SetItem(holder, Counts[holder] with { Tally = tally }),
        };

    /// <summary>The counts after the first holder, if it is new, has taken over all that any other counts.</summary>
    internal JointCount TakenOver() => this with { Counts = Counts.SetItem(0, TakeOver(Counts[0])) };

    /// <summary>The counts if all holders noted and confirmed what enough of them claim.</summary>
    internal JointCount Pooled() => Pooled(Tabs);

    internal JointCount Pooled(IReadOnlyList<Hash256> tabs)
    {
        var claimed = tabs.ToDictionary(name => name, Claimed);
        return WithEach(tabs, (name, tab) => tab with { Noted = tab.Noted.Max(claimed[name]) }).Confirmed(tabs);
    }

    /// <summary>The counts with what all holders have noted as confirmed.</summary>
    internal JointCount Confirmed() => Confirmed(Tabs);

    private JointCount Confirmed(IReadOnlyList<Hash256> tabs)
    {
        var common = tabs.ToDictionary(name => name, name => On(name).Select(tab => tab.Noted).Aggregate((one, other) => one.Min(other)));
        return WithEach(tabs, (name, tab) => tab with { Confirmed = tab.Confirmed.Max(common[name].From(Now)) });
    }

    // An honest holder vouches for the amount, or a liar could use the total up. Signers admit at different times, and the last counts.
    private Fading Claimed(Hash256 name)
    {
        var claims = On(name).Select(tab => tab.Own).ToList();
        var vouched = claims.Select(claim => claim.At(Now)).OrderDescending().ElementAtOrDefault(Signers - 1);
        return Highest(claims, vouched);
    }

    // One holder's word is enough here: it may be the only honest one who knows.
    private TotalCount TakeOver(TotalCount count)
    {
        if (Now > count.NewUntil)
            return count;
        var tally = Tabs.Aggregate(count.Tally, (all, name) =>
            all.Assume(name, Highest(On(name).Select(tab => tab.Own.Max(tab.Noted)), UInt256.MaxValue))
        );
        return tally.IsTooLong ? count : count with { Tally = tally, NewUntil = DateTimeOffset.UnixEpoch };
    }

    private Fading Highest(IEnumerable<Fading> amounts, UInt256 most) =>
        amounts.Aggregate((one, other) => one.Max(other)).Min(Fading.Of(most, Horizon)).From(Now);

    private IEnumerable<Tab> On(Hash256 name) => Counts.Select(count => count.Tally.Of(name));

    private JointCount WithEach(IReadOnlyList<Hash256> tabs, Func<Hash256, Tab, Tab> change) =>
        this with
        {
            Counts = [.. Counts.Select(count => count with { Tally = count.Tally.WithEach(tabs, change) })],
        };
}
