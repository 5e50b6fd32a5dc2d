namespace VaultGrid.Silo.History;

/// <summary>
/// Tells the only writer of a history that an id is new, without a read. Ids of the SDK rise with time (UUID version 7), so it takes the
/// latest ids and a floor that all others are at or below. Of ids beyond a horizon it says nothing: one random id would else lift the floor
/// above all that are to come.
/// </summary>
/// <param name="floor">The highest stored id below the horizon.</param>
/// <param name="horizon">The first id that it says nothing of.</param>
/// <param name="capacity">How many of the latest it keeps.</param>
internal sealed class WrittenIds(Guid floor, Guid horizon, int capacity = 65_536)
{
    private readonly Lock _gate = new();
    private readonly HashSet<Guid> _above = [];
    private readonly PriorityQueue<Guid, Guid> _lowestFirst = new();
    private Guid _floor = floor;

    /// <summary>True where no row has this id; false where one may.</summary>
    public bool IsNew(Guid id)
    {
        lock (_gate)
            return id > _floor && id < horizon && !_above.Contains(id);
    }

    /// <summary>To be called before a row is written.</summary>
    public void Add(Guid id)
    {
        lock (_gate)
        {
            if (!IsNew(id))
                return;
            _above.Add(id);
            _lowestFirst.Enqueue(id, id);
            if (_above.Count > capacity)
                _above.Remove(_floor = _lowestFirst.Dequeue());
        }
    }
}
