namespace VaultGrid.Simulation;

/// <summary>How long calls take, and which are lost. Each way has its own dice, so one more call leaves the others' fate alone.</summary>
internal sealed class Network(Dice dice)
{
    private readonly Dictionary<string, Dice> _ways = [];
    private Dice _dice = dice;

    /// <summary>While true, some calls take seconds.</summary>
    public bool IsSlow { get; set; }

    public bool IsLossy { get; set; }

    /// <summary>While true, some calls between grains time out, as between two silos.</summary>
    public bool HasTimeouts { get; set; }

    /// <summary>From here on, nothing depends on the calls so far.</summary>
    public void DrawFrom(Dice next)
    {
        _dice = next;
        _ways.Clear();
    }

    public Task TravelAsync(string way, TimeProvider clock, CancellationToken cancellationToken = default)
    {
        var own = DiceOf(way);
        var milliseconds = own.Between(1, IsSlow && own.OneIn(25) ? 3000 : 4);
        return Task.Delay(TimeSpan.FromMilliseconds(milliseconds), clock, cancellationToken);
    }

    public bool Loses(string way) => IsLossy && DiceOf(way).OneIn(15);

    public bool TimesOut(string way) => HasTimeouts && DiceOf(way).OneIn(60);

    private Dice DiceOf(string way) => _ways.TryGetValue(way, out var known) ? known : _ways[way] = _dice.For(way);
}
