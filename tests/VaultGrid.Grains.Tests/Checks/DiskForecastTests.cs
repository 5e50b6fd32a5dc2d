using VaultGrid.Grains.Checks;

namespace VaultGrid.Grains.Tests.Checks;

public sealed class DiskForecastTests
{
    private const long Size = 100_000;

    private readonly ManualTime _time = new();
    private readonly DiskForecast _forecast;
    private long _free = Size;

    public DiskForecastTests()
    {
        _forecast = new(_time);
        Assert.Null(_forecast.Observe(new(_free, Size)));
    }

    [Fact]
    public void Steady_growth_is_told_once_it_was_watched_for_long_enough()
    {
        Assert.Null(Grow(hours: 4, byHour: 100));
        Assert.Equal(TimeSpan.FromHours(990), Grow(hours: 6, byHour: 100));
    }

    [Fact]
    public void Burst_in_the_first_minutes_says_nothing()
    {
        _time.Advance(TimeSpan.FromMinutes(10));
        Assert.Null(_forecast.Observe(new(Size / 2, Size)));
    }

    [Fact]
    public void Growth_of_last_week_is_forgotten()
    {
        Assert.NotNull(Grow(hours: 72, byHour: 500));
        Assert.Null(Grow(hours: 50, byHour: 0));
    }

    [Fact]
    public void Enlarged_volume_is_measured_anew()
    {
        Grow(hours: 20, byHour: 4000);
        _free += 50_000;
        Assert.Null(Grow(hours: 1, byHour: 0));
        Assert.Equal(TimeSpan.FromHours(68), Grow(hours: 2, byHour: 1000));
    }

    private TimeSpan? Grow(int hours, long byHour)
    {
        TimeSpan? untilFull = null;
        for (var hour = 0; hour < hours; hour++)
        {
            _time.Advance(TimeSpan.FromHours(1));
            _free -= byHour;
            untilFull = _forecast.Observe(new(_free, Size));
        }

        return untilFull;
    }
}
