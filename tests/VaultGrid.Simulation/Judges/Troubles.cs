namespace VaultGrid.Simulation;

/// <summary>The part that a step may keep from answering.</summary>
internal enum Part
{
    None,
    Grid,
    Chain,
    Screener,
}

/// <summary>What has befallen the machines, and when. Only this lets a refusal or a wait blame them.</summary>
internal sealed class Troubles(World world)
{
    /// <summary>How long the grid may go on naming a cause that has passed: it tries a refused payment again after a minute.</summary>
    public static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(90);

    private readonly Dictionary<Part, Condition> _parts = Enum.GetValues<Part>().ToDictionary(part => part, _ => new Condition(world));

    public Condition this[Part part] => _parts[part];

    /// <summary>The nodes that were lost since the operator's last whole round.</summary>
    public HashSet<NodeId> Unmended { get; } = [];

    /// <summary>True from the loss of a database until the operator's next whole round.</summary>
    public bool IsDatabaseEmpty { get; private set; }

    public int Losses { get; private set; }

    /// <summary>The times at which an enclave was killed.</summary>
    public List<TimeSpan> Crashes { get; } = [];

    /// <summary>A node doesn't know what it has counted against totals, or lies about that.</summary>
    public Condition CountsLost { get; } = new(world);

    /// <summary>The leaps of the clock, each with the time at which it ended.</summary>
    public List<(TimeSpan End, TimeSpan Length)> Leaps { get; } = [];

    /// <summary>Goes back from a time by a span in which the machines have run. They do nothing during a leap.</summary>
    public TimeSpan RunBefore(TimeSpan time, TimeSpan span) =>
        Enumerable.Reverse(Leaps).Aggregate(time - span, (start, leap) => leap.End > start ? start - leap.Length : start);

    public bool AnySince(TimeSpan time, params IEnumerable<Part> parts) => parts.Any(part => this[part].WasTrueSince(time - Aftermath));

    public void OnNodeLost(NodeId node)
    {
        Unmended.Add(node);
        OnLoss();
    }

    public void OnDatabaseLost()
    {
        IsDatabaseEmpty = true;
        OnLoss();
    }

    public void OnMended()
    {
        Unmended.Clear();
        IsDatabaseEmpty = this[Part.Grid].IsSet = CountsLost.IsSet = false;
    }

    private void OnLoss()
    {
        Losses++;
        this[Part.Grid].IsSet = true;
    }
}
