namespace VaultGrid.Simulation;

/// <summary>Something that is true at times, and remembers when it last was.</summary>
internal sealed class Condition(World world)
{
    // The grid's background work needs so long a pause.
    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(10);

    private TimeSpan _lastTrue = TimeSpan.MinValue;
    private TimeSpan _lastCalm;
    private int _running;

    public bool IsSet
    {
        get;
        set
        {
            if (field || value)
                Touch();
            field = value;
        }
    }

    public bool WasTrueSince(TimeSpan time) => IsSet || _running > 0 || _lastTrue >= time;

    /// <summary>True if it has been false for some seconds on end, all after a time.</summary>
    public bool HasPausedSince(TimeSpan time) => (WasTrueSince(world.Now - Calm) ? _lastCalm : world.Now) - Calm >= time;

    /// <summary>Makes it true for this instant.</summary>
    public void Touch()
    {
        if (!WasTrueSince(world.Now - Calm))
            _lastCalm = world.Now;
        _lastTrue = world.Now;
    }

    /// <summary>Makes it true while some work runs.</summary>
    public async Task DuringAsync(Func<Task> work)
    {
        Touch();
        _running++;
        try
        {
            await work();
        }
        finally
        {
            Touch();
            _running--;
        }
    }
}
