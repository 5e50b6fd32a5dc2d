using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Enclave.Tests;

/// <summary>Compares tallies with the formulas of Totals/SPEC.md, which are worked out here second by second.</summary>
public sealed class TallyTests
{
    private const int Seconds = 8;

    [Theory, InlineData(1), InlineData(2), InlineData(3)]
    public void A_tally_has_the_room_that_its_heaviest_second_leaves(uint parts)
    {
        var random = Seeded.New(out var seed, usual: Soak.IsOn ? null : 1);
        TestContext.Current.TestOutputHelper!.WriteLine(seed);
        for (var round = 0; round < Soak.Rounds(200); round++)
        {
            var (tally, weights) = DrawTally(random, parts);
            var now = random.Next(Seconds);
            var peak = (ulong)weights.Skip(now).Max();

            Assert.Equal<UInt256?>(UInt256.Zero, tally.Room(peak, parts, At(now)));
            Assert.Equal<UInt256?>(5, tally.From(At(now)).Room(peak + 5, parts, At(now)));
            Assert.Equal(peak == 0, tally.IsOver(At(now)));
            if (peak > 0)
                Assert.Null(tally.Room(peak - 1, parts, At(now)));
        }
    }

    [Fact]
    public void Rounding_counts_no_less_and_confirms_no_more()
    {
        var times = Enumerable.Range(0, 100).Select(At).ToList();
        var exact = times.Aggregate(Fading.Zero, (sum, until) => sum.Plus(Fading.Of(1, until)));

        var rounded = new Tab(exact, exact, exact).Rounded();

        Assert.All(times, time => Assert.True(rounded.Own.At(time) >= exact.At(time)));
        Assert.All(times, time => Assert.True(rounded.Noted.At(time) >= exact.At(time)));
        Assert.All(times, time => Assert.True(rounded.Confirmed.At(time) <= exact.At(time)));
    }

    [Fact]
    public void An_overflow_is_above_every_limit()
    {
        var huge = Fading.Of(UInt256.MaxValue, At(0));

        Assert.Null(Tally.Empty.Add(default, huge).Room(1000, parts: 2, At(0)));
        Assert.Null(Tally.Empty.Add(default, huge).Add(default, Fading.Of(1, At(0))).Room(1000, parts: 1, At(0)));
    }

    [Fact]
    public void A_small_payment_counts_for_its_period_and_at_most_a_32nd_more()
    {
        var period = TimeSpan.FromHours(1);

        Assert.All(Enumerable.Range(0, 300).Select(At), now =>
            Assert.InRange(LimitTimes.LeavesTogether(now, period) - now, period, period * 33 / 32)
        );
    }

    private static DateTimeOffset At(int second) => DateTimeOffset.UnixEpoch.AddSeconds(second);

    private static (Tally Tally, long[] Weights) DrawTally(Random random, uint parts)
    {
        var tally = Tally.Empty;
        var weights = new long[Seconds];
        for (var tabs = random.Next(1, 4); tabs > 0; tabs--)
        {
            var name = Hash256.Sha256([(byte)tabs]);
            var (first, second, assumed) = (Drawn.By(random), Drawn.By(random), Drawn.By(random));
            var (noted, notedByOthers) = (Drawn.By(random), Drawn.By(random));
            tally = tally.Add(name, first.Fading).Add(name, second.Fading).Assume(name, assumed.Fading);
            tally = tally.WithEach([name], (_, tab) => new Tab(tab.Own, noted.Fading, noted.Fading.Min(notedByOthers.Fading)));
            for (var time = 0; time < Seconds; time++)
            {
                var own = Math.Max(first[time] + second[time], assumed[time]);
                var confirmed = Math.Min(noted[time], notedByOthers[time]);
                weights[time] += Math.Max(Weight(own, confirmed), Weight(own, noted[time]));
            }
        }

        return (tally, weights);

        long Weight(long own, long common) => common + (parts * Math.Max(0, own - common));
    }

    private sealed record Drawn(int Amount, int LastSecond)
    {
        public Fading Fading => Fading.Of((ulong)Amount, At(LastSecond));

        public long this[int second] => second <= LastSecond ? Amount : 0;

        public static Drawn By(Random random) => new(random.Next(20), random.Next(Seconds));
    }
}
