namespace VaultGrid.Grains.Signing;

/// <summary>
/// The time after which a second try begins beside a slow one: several times what a try usually takes now. Where all holders are slow
/// because many callers have come, more tries would only make it slower. A rush comes before the delay has grown, so only a few
/// signatures may hedge at a time. Used on the turns of one activation.
/// </summary>
internal sealed class HedgingDelay(TimeSpan least, TimeSpan most)
{
    private const int Factor = 4;
    private const double Weight = 0.125;
    private const int Places = 8;

    private TimeSpan _usual;
    private TimeSpan _previous = TimeSpan.MaxValue;
    private int _taken;

    public TimeSpan Delay =>
        Factor * _usual < least ? least
        : Factor * _usual > most ? most
        : Factor * _usual;

    /// <summary>Takes the duration of a try that succeeded.</summary>
    /// <remarks>
    /// The shorter of two in a row counts. Holders take turns, so one that always answers at the last moment can't raise the delay.
    /// </remarks>
    public void Observe(TimeSpan elapsed)
    {
        _usual += Weight * ((elapsed < _previous ? elapsed : _previous) - _usual);
        _previous = elapsed;
    }

    /// <summary>Takes a place among the signatures that hedge; false where none is free.</summary>
    public bool TryEnter()
    {
        if (_taken == Places)
            return false;
        _taken++;
        return true;
    }

    /// <summary>Gives a place back.</summary>
    public void Leave() => _taken--;
}
