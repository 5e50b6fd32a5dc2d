namespace VaultGrid.Grains.Checks;

/// <summary>Tells for how long things have stood still, from one round of checks to the next.</summary>
internal sealed class Standstills<TPlace>(TimeProvider time)
{
    private readonly Dictionary<string, (TPlace Place, long Since)> _seen = [];

    /// <summary>The time since the thing was first seen at this place.</summary>
    public TimeSpan Observe(string thing, TPlace place)
    {
        if (!_seen.TryGetValue(thing, out var seen) || !EqualityComparer<TPlace>.Default.Equals(seen.Place, place))
            _seen[thing] = seen = (place, time.GetTimestamp());
        return time.GetElapsedTime(seen.Since);
    }

    public void ForgetAllExcept(IEnumerable<string> things)
    {
        foreach (var gone in _seen.Keys.Except(things).ToList())
            _seen.Remove(gone);
    }
}
