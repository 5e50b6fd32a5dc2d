namespace VaultGrid.Simulation;

/// <summary>Something that is true at times, and remembers when it last was.</summary>
internal sealed class Condition(World world)
{
    private TimeSpan _lastTrue = TimeSpan.MinValue;
    private int _running;

    public bool IsSet
    {
        get;
        set
        {
            if (field)
                Touch();
            field = value;
        }
    }

    public bool WasTrueSince(TimeSpan time) => IsSet || _running > 0 || _lastTrue >= time;

    /// <summary>Makes it true for this instant.</summary>
    public void Touch() => _lastTrue = world.Now;

    /// <summary>Makes it true while some work runs.</summary>
    public async Task DuringAsync(Func<Task> work)
    {
        _running++;
        try
        {
            await work();
        }
        finally
        {
            _running--;
            Touch();
        }
    }
}
