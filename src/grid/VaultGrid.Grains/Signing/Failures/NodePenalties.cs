namespace VaultGrid.Grains.Signing;

/// <summary>
/// The nodes that spoiled a key's sessions lately, and the sets that an alarm blocks, so that the next signatures begin with others; and
/// who was accused of a wrong message, for the key's status. In memory only: a wrong penalty costs a try. Any thread may call.
/// </summary>
/// <param name="duration">The life of a node's penalties, from its last one.</param>
/// <param name="time">The clock.</param>
internal sealed class NodePenalties(TimeSpan duration, TimeProvider time)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<NodeId, (int Count, DateTimeOffset Since)> _nodes = [];
    private readonly List<(ImmutableArray<NodeId> Signers, DateTimeOffset Since)> _blocked = [];
    private Blames _accused = new();

    /// <summary>The nodes whose messages were found wrong. Unlike a penalty, that neither expires nor is forgiven.</summary>
    public ImmutableArray<BlameReport> Accused
    {
        get
        {
            lock (_gate)
                return _accused.ToReports();
        }
    }

    /// <summary>The nodes that have a penalty.</summary>
    public ImmutableArray<NodeId> Penalised
    {
        get
        {
            lock (_gate)
                return [.. _nodes.Where(entry => Lasts(entry.Value.Since)).Select(entry => entry.Key)];
        }
    }

    /// <summary>The number of a node's penalties.</summary>
    public int Of(NodeId node)
    {
        lock (_gate)
            return _nodes.TryGetValue(node, out var entry) && Lasts(entry.Since) ? entry.Count : 0;
    }

    public void Add(NodeId node)
    {
        lock (_gate)
            _nodes[node] = (Of(node) + 1, time.GetUtcNow());
    }

    /// <summary>Begins the life of a node's penalties anew, if it has any.</summary>
    public void Prolong(NodeId node)
    {
        lock (_gate)
        {
            if (Of(node) is > 0 and var count)
                _nodes[node] = (count, time.GetUtcNow());
        }
    }

    public void Accuse(NodeId node, string why, NodeId? accuser)
    {
        lock (_gate)
            _accused.Add(node, why, accuser);
    }

    public void ClearAccusations()
    {
        lock (_gate)
            _accused = new Blames();
    }

    public void Forgive(NodeId node)
    {
        lock (_gate)
            _nodes.Remove(node);
    }

    /// <summary>Notes that an alarm blocks these signers together; they are in ascending order.</summary>
    public void Block(ImmutableArray<NodeId> signers)
    {
        lock (_gate)
        {
            _blocked.RemoveAll(entry => !Lasts(entry.Since) || entry.Signers.SequenceEqual(signers));
            _blocked.Add((signers, time.GetUtcNow()));
        }
    }

    public bool IsBlocked(ImmutableArray<NodeId> signers)
    {
        lock (_gate)
            return _blocked.Exists(entry => Lasts(entry.Since) && entry.Signers.SequenceEqual(signers));
    }

    private bool Lasts(DateTimeOffset since) => time.GetUtcNow().IsWithin(duration, since);
}
