namespace VaultGrid.Chain;

/// <summary>
/// Decides which nodes are believed: those on the right chain that are neither syncing nor far behind. It looks at them once in a round
/// of <see cref="ChainSettings.PollInterval"/>, and only when a question is put.
/// </summary>
/// <remarks>Nodes are measured against the height that a quorum reaches, so fewer nodes can't shut others out by claiming more.</remarks>
internal sealed class NodeStandings
{
    private readonly Lock _lock = new();
    private readonly Dictionary<RpcNode, NodeStanding> _standings;
    private readonly ChainSettings _settings;
    private readonly TimeProvider _time;
    private readonly int _quorum;
    private readonly bool _comparesHeights;
    private long _round;
    private long _roundBegan;

    public NodeStandings(
        RpcNode[] nodes,
        int quorum,
        ChainSettings settings,
        Func<RpcNode, Task> identify,
        IHeadReader? reader,
        TimeProvider time
    )
    {
        // Where the quorum is a majority, the nodes that are behind it are too few to be believed anyway.
        _comparesHeights = reader is not null && 2 * quorum <= nodes.Length;
        _standings = nodes.ToDictionary(node => node, node => new NodeStanding(node, identify, reader, _comparesHeights, time));
        _settings = settings;
        _time = time;
        _quorum = quorum;
        _roundBegan = time.GetTimestamp();
    }

    // How long one node's answer is held back for another's.
    private TimeSpan Grace => _settings.Timeout / 5;

    /// <summary>Throws for a node that is down or on another chain.</summary>
    public Task IdentifyAsync(RpcNode node) => _standings[node].IdentifyAsync();

    /// <summary>Throws for a node that is down, on another chain, syncing, or too far behind.</summary>
    public async Task AdmitAsync(RpcNode node)
    {
        var round = Round();
        var head = await _standings[node].LookAsync(round, Grace);
        if (head.SyncProgress is { } progress)
            throw new NodeException(RefusalCode.ChainUnavailable, progress);
        if (!_comparesHeights)
            return;

        await AwaitOthersAsync(node, round);
        if (head.Height is { } height && await LeadOverAsync(head, height) is { } lead)
            throw new NodeException(RefusalCode.ChainUnavailable, $"it is at block {height}, more than MaxLag behind block {lead}");
    }

    /// <summary>True where <paramref name="node"/> has the height that a quorum reaches, and the other hasn't.</summary>
    public bool IsAhead(RpcNode node, RpcNode of) =>
        _comparesHeights
        && Reached(standing => standing.Height) is { } lead
        && _standings[node].Height >= lead
        && (_standings[of].Height ?? 0) < lead;

    /// <summary>Waits for other nodes, but not so long that one which hangs holds the rest up. It never throws.</summary>
    public async Task WaitBrieflyAsync(Task others) =>
        await others.WaitAsync(Grace, _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private long Round()
    {
        lock (_lock)
        {
            var rounds = _time.GetElapsedTime(_roundBegan).Ticks / _settings.PollInterval.Ticks;
            if (rounds > 0)
                _roundBegan = _time.GetTimestamp();
            return _round += rounds;
        }
    }

    private async Task AwaitOthersAsync(RpcNode node, long round)
    {
        var looks = _standings
            .Values.Where(other => other.Node != node && !other.IsLate)
            .ToDictionary(other => other, other => other.LookAsync(round, Grace));
        await WaitBrieflyAsync(Task.WhenAll(looks.Values));
        foreach (var (other, look) in looks)
        {
            if (!look.IsCompleted)
                other.IsLate = true;
        }
    }

    // The height of the nodes that are too far ahead of this head, if there are any.
    private async Task<ulong?> LeadOverAsync(NodeHead head, ulong height)
    {
        var allowed = height + (ulong)_settings.MaxLag;
        if (Reached(standing => standing.Height) is { } lead && lead > allowed)
            return lead;
        if (Reached(standing => standing.LastHead?.Height) is not { } formerLead || formerLead <= allowed)
            return null;

        // The nodes that were ahead don't answer now. Their word stands until this one shows a block that was made since.
        var lastHeard = _standings
            .Values.Select(standing => standing.LastHead)
            .Where(last => last?.Height > allowed)
            .Max(last => last?.SeenAt);
        return await head.BlockTime.Value < lastHeard ? formerLead : null;
    }

    private ulong? Reached(Func<NodeStanding, ulong?> heightOf) =>
        _standings.Values.Select(heightOf).OrderDescending().ElementAt(_quorum - 1);
}
