namespace VaultGrid.Chain;

/// <summary>
/// Puts a question to all nodes of a chain at once and compares what they say. Once the answer is certain, slower nodes finish on their
/// own: a transaction still reaches them, and their connections stay open.
/// </summary>
internal sealed class NodeSet : IDisposable
{
    private readonly RpcNode[] _nodes;
    private readonly HttpClient _http;
    private readonly NodeStandings _standings;
    private readonly ulong _maxLag;
    private int _turn = -1;

    /// <summary>
    /// The nodes of the settings. <paramref name="identify"/> throws for one that is on another chain, and <paramref name="heads"/> tells
    /// which are syncing or behind. A <paramref name="handler"/> stays its giver's to dispose.
    /// </summary>
    public NodeSet(
        ChainSettings settings,
        Func<RpcNode, Task> identify,
        TimeProvider time,
        IHeadReader? heads = null,
        HttpMessageHandler? handler = null
    )
    {
        if (settings.Fault() is { } fault)
            throw new ArgumentException(fault.Detail, nameof(settings));

        _http = new HttpClient(handler ?? OwnHandler(settings), disposeHandler: handler is null) { Timeout = Timeout.InfiniteTimeSpan };
        _nodes = [.. settings.Nodes.Select((node, index) => new RpcNode(node.Name ?? $"node {index + 1}", node, settings, _http, time))];
        _maxLag = (ulong)settings.MaxLag;
        Quorum = settings.Quorum ?? (_nodes.Length / 2) + 1;
        _standings = new NodeStandings(_nodes, Quorum, settings, identify, heads, time);
    }

    public int Quorum { get; }

    public IReadOnlyList<RpcNode> All => _nodes;

    /// <summary>The answer that a quorum gives. Answers are the same where their <paramref name="identity"/> is.</summary>
    public async Task<Outcome<T>> AgreeAsync<T>(
        Func<RpcNode, Task<T>> question,
        Func<T, object> identity,
        CancellationToken cancellationToken
    )
        where T : notnull
    {
        var poll = await PollAsync(question, (heard, _) => heard.Agreed(identity) is not null, cancellationToken);
        return poll.Agreed(identity) ?? poll.Failure(identity);
    }

    /// <summary>
    /// Answers in which honest nodes may differ, such as fees: at least a quorum of them, and of all nodes that aren't silent unless a
    /// quorum says the same.
    /// </summary>
    public async Task<Outcome<Poll<T>>> GatherAsync<T>(Func<RpcNode, Task<T>> question, CancellationToken cancellationToken)
        where T : notnull
    {
        var poll = await PollAsync(question, IsGathered, cancellationToken);
        return poll.HasQuorum ? poll : poll.Agreed(value => value)?.Refusal ?? poll.Failure(_ => 0);
    }

    /// <summary>The same where each node's answer counts: all that aren't silent are heard, whatever a quorum says.</summary>
    public async Task<Outcome<Poll<T>>> GatherAllAsync<T>(Func<RpcNode, Task<T>> question, CancellationToken cancellationToken)
        where T : notnull
    {
        var poll = await PollAsync(question, (heard, open) => heard.IsAllHeard(open), cancellationToken);
        return poll.HasQuorum ? poll : poll.Failure(_ => 0);
    }

    /// <summary>
    /// The highest block that a quorum has. Its nodes must be close to each other, or one of them could take the others back to an old
    /// state.
    /// </summary>
    public async Task<Outcome<ulong>> HeightAsync(Func<RpcNode, Task<ulong>> question, CancellationToken cancellationToken)
    {
        if (!(await GatherAsync(question, cancellationToken)).Is(out var poll, out var refusal))
            return refusal;
        var heights = poll.Values.OrderDescending().ToList();
        foreach (var (highest, lowest) in heights.Zip(heights.Skip(Quorum - 1)))
            if (highest - lowest <= _maxLag)
                return lowest;
        return new Refusal(
            RefusalCode.ChainDisputed,
            $"the blockchain nodes are more than {_maxLag} blocks apart (MaxLag): at {string.Join(", ", heights)}"
        );
    }

    /// <summary>The height that a quorum names, with one call to each node. A syncing node counts too, so this is only a hint.</summary>
    public async Task<Outcome<ulong>> GlimpseHeightAsync(Func<RpcNode, Task<ulong>> question, CancellationToken cancellationToken)
    {
        var poll = await PollAsync(question, _standings.IdentifyAsync, IsGathered, cancellationToken);
        return poll.HasQuorum ? poll.AtLeast(height => height) : poll.Failure(_ => 0);
    }

    /// <summary>Asks one node after the other, for an answer that proves itself. Each call begins with another node.</summary>
    public async Task<Outcome<T>> AnyAsync<T>(Func<RpcNode, Task<T>> question, CancellationToken cancellationToken)
        where T : notnull
    {
        var (poll, first) = (new Poll<T>(quorum: 1), (int)((uint)Interlocked.Increment(ref _turn) % _nodes.Length));
        foreach (var node in _nodes[first..].Concat(_nodes[..first]).OrderBy(node => node.IsSilent))
        {
            var answer = await Task.Run(() => AskAsync(node, _standings.IdentifyAsync, question), cancellationToken)
                .WaitAsync(cancellationToken);
            if (answer.Refusal is null)
                return answer;
            poll.Add(node, answer);
        }

        return poll.Failure(value => value);
    }

    /// <summary>
    /// Asks all nodes, and listens until <paramref name="isEnough"/> says so of what was heard and who is still to answer.
    /// </summary>
    public Task<Poll<T>> PollAsync<T>(
        Func<RpcNode, Task<T>> question,
        Func<Poll<T>, IEnumerable<RpcNode>, bool> isEnough,
        CancellationToken cancellationToken
    )
        where T : notnull => PollAsync(question, _standings.AdmitAsync, isEnough, cancellationToken);

    public void Dispose()
    {
        _http.Dispose();
        foreach (var node in _nodes)
            node.Dispose();
    }

    private static bool IsGathered<T>(Poll<T> heard, IEnumerable<RpcNode> open)
        where T : notnull => heard.Agreed(value => value) is not null || heard.IsAllHeard(open);

    private async Task<Poll<T>> PollAsync<T>(
        Func<RpcNode, Task<T>> question,
        Func<RpcNode, Task> admit,
        Func<Poll<T>, IEnumerable<RpcNode>, bool> isEnough,
        CancellationToken cancellationToken
    )
        where T : notnull
    {
        // On the thread pool, because a slow node may outlive the grain that asked.
        var open = _nodes.ToDictionary(node => Task.Run(() => AskAsync(node, admit, question), cancellationToken));
        var poll = new Poll<T>(Quorum);
        do
        {
            var answered = await NextAnswerAsync(open).WaitAsync(cancellationToken);
            poll.Add(open[answered], await answered);
            open.Remove(answered);
        } while (open.Count > 0 && !isEnough(poll, open.Values));
        return poll;
    }

    private static SocketsHttpHandler OwnHandler(ChainSettings settings) =>
        new()
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            AutomaticDecompression = System.Net.DecompressionMethods.All,
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),

            // Without a propagator there are no HTTP traces, which would record the address with its API key.
            ActivityHeadersPropagator = null,
            MaxConnectionsPerServer = settings.NodeFamily.MaxConnections,
        };

    // The quickest answer, unless a node that is ahead of its giver is still to answer.
    private async Task<Task<T>> NextAnswerAsync<T>(Dictionary<Task<T>, RpcNode> open)
    {
        var quickest = await Task.WhenAny(open.Keys);
        var ahead = open.Keys.Where(answer => _standings.IsAhead(open[answer], of: open[quickest])).ToList();
        if (ahead.Count == 0)
            return quickest;
        await _standings.WaitBrieflyAsync(Task.WhenAny(ahead));
        return ahead.Find(answer => answer.IsCompleted) ?? quickest;
    }

    private static async Task<Outcome<T>> AskAsync<T>(RpcNode node, Func<RpcNode, Task> admit, Func<RpcNode, Task<T>> question)
        where T : notnull
    {
        try
        {
            await admit(node);
            var answer = await question(node);

            // A call that was repeated after an outage may have reached a node that has started anew.
            if (!node.IsIdentified)
                await admit(node);
            return answer;
        }
        catch (NodeException failure)
        {
            return new Refusal(failure.Code, failure.Message);
        }
        catch (ObjectDisposedException)
        {
            return new Refusal(RefusalCode.ChainUnavailable, "the client was closed");
        }
        catch (Exception failure) when (NodeJson.IsMisshapen(failure))
        {
            return new Refusal(RefusalCode.ChainUnavailable, "its answer is malformed");
        }
    }
}
