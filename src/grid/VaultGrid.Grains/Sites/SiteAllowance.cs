namespace VaultGrid.Grains.Sites;

/// <summary>Holds one site to its rate, and to its number of calls under way. Used on the turns of the bridge.</summary>
internal sealed class SiteAllowance(OtherSite site, SiteOptions limits, SiteInstruments instruments, TimeProvider time)
{
    private double _calls = limits.CallsPerSecond;
    private long _countedAt = time.GetTimestamp();
    private int _underWay;

    public OtherSite Site => site;

    /// <summary>Runs a call, or refuses it at once.</summary>
    public async Task<Outcome<T>> RunAsync<T>(Func<Task<Outcome<T>>> call)
        where T : notnull
    {
        var now = time.GetTimestamp();
        _calls = Math.Min(limits.CallsPerSecond, _calls + (time.GetElapsedTime(_countedAt, now).TotalSeconds * limits.CallsPerSecond));
        _countedAt = now;
        if (_calls < 1)
            return instruments.OnLimit(site, nameof(limits.CallsPerSecond), limits.CallsPerSecond);
        if (_underWay >= limits.Calls)
            return instruments.OnLimit(site, nameof(limits.Calls), limits.Calls);
        _calls--;
        _underWay++;
        try
        {
            return await call();
        }
        finally
        {
            _underWay--;
        }
    }
}
