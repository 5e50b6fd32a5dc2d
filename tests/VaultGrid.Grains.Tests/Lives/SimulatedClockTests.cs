using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Lives;

public sealed class SimulatedClockTests
{
    [Fact]
    public async Task Wait_for_less_than_a_millisecond_ends()
    {
        var clock = new SimulatedClock(DateTimeOffset.UnixEpoch, _ => { });
        var due = clock.GetUtcNow().AddMicroseconds(500);

        for (var (left, turn) = (due - clock.GetUtcNow(), 0); left > TimeSpan.Zero && turn < 10_000_000; turn++)
        {
            await Task.Delay(left, clock);
            left = due - clock.GetUtcNow();
        }

        Assert.Equal(TimeSpan.FromMilliseconds(1), clock.Elapsed);
    }
}
