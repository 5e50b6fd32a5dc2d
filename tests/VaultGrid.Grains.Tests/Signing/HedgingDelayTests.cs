using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Tests.Signing;

public sealed class HedgingDelayTests
{
    private static readonly TimeSpan Least = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan Most = TimeSpan.FromSeconds(3);

    [Fact]
    public void Holders_that_answer_at_once_are_waited_for_as_long_as_configured()
    {
        var hedging = new HedgingDelay(Least, Most);
        Assert.Equal(Least, hedging.Delay);
        for (var i = 0; i < 100; i++)
            hedging.Observe(TimeSpan.FromMilliseconds(2));
        Assert.Equal(Least, hedging.Delay);
    }

    [Fact]
    public void Where_everybody_is_slow_they_are_waited_for_longer_but_not_for_ever()
    {
        var hedging = new HedgingDelay(Least, Most);
        for (var i = 0; i < 100; i++)
            hedging.Observe(TimeSpan.FromMilliseconds(400));
        Assert.InRange(hedging.Delay, TimeSpan.FromMilliseconds(1500), TimeSpan.FromMilliseconds(1600));
        for (var i = 0; i < 100; i++)
            hedging.Observe(TimeSpan.FromSeconds(20));
        Assert.Equal(Most, hedging.Delay);
    }

    [Fact]
    public void One_holder_of_three_that_answers_at_the_last_moment_is_waited_for_no_longer()
    {
        var hedging = new HedgingDelay(Least, Most);
        for (var i = 0; i < 100; i++)
            hedging.Observe(i % 3 == 0 ? hedging.Delay : TimeSpan.FromMilliseconds(40));
        Assert.Equal(Least, hedging.Delay);
    }

    [Fact]
    public void The_load_is_forgotten_once_it_is_over()
    {
        var hedging = new HedgingDelay(Least, Most);
        for (var i = 0; i < 100; i++)
            hedging.Observe(TimeSpan.FromSeconds(1));
        for (var i = 0; i < 100; i++)
            hedging.Observe(TimeSpan.FromMilliseconds(2));
        Assert.Equal(Least, hedging.Delay);
    }
}
