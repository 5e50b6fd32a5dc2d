namespace VaultGrid.Chain;

/// <summary>One node's answers about its head, shared by all who ask within a round.</summary>
internal sealed class NodeStanding(RpcNode node, Func<RpcNode, Task> identify, IHeadReader? reader, bool readsHeight, TimeProvider time)
{
    // A gateway that forbids the question about syncing is asked again only now and then.
    private const int RoundsUnasked = 30;

    private readonly Lock _lock = new();
    private Task<NodeHead>? _look;
    private NodeHead? _head;
    private long _round;
    private long _nextSyncRound;

    public RpcNode Node => node;

    /// <summary>The last head whose height the node told while it wasn't syncing.</summary>
    public NodeHead? LastHead { get; private set; }

    /// <summary>The height that its last look found, unless it has been late or silent since.</summary>
    public ulong? Height => IsLate || node.IsSilent ? null : _head?.Height;

    /// <summary>True where the other nodes needn't wait for its look, because the last one failed or took too long.</summary>
    public bool IsLate { get; set; }

    /// <summary>The node's head in this round. A node that has failed is asked anew, so that it is used as soon as it is back.</summary>
    public Task<NodeHead> LookAsync(long round, TimeSpan grace)
    {
        lock (_lock)
        {
            if (_look is { IsCompleted: false })
                return _look;
            if (_look is { IsCompletedSuccessfully: true } && _round >= round && node.IsIdentified)
                return _look;
            _round = round;
            return _look = Task.Run(() => ReadAsync(round, grace));
        }
    }

    public async Task IdentifyAsync()
    {
        if (node.IsIdentified)
            return;
        await identify(node);

        // What was seen before the outage may be of another node.
        lock (_lock)
        {
            if (_look is { IsCompleted: true })
                _look = null;
        }

        node.IsIdentified = true;
    }

    private async Task<NodeHead> ReadAsync(long round, TimeSpan grace)
    {
        var started = time.GetTimestamp();
        var isInTime = false;
        try
        {
            await IdentifyAsync();
            var progress = reader is not null && round >= _nextSyncRound ? await SyncProgressAsync(reader, round) : null;
            var height = reader is not null && readsHeight && progress is null ? await HeightAsync(reader) : null;
            var head = new NodeHead(progress, height, time.GetUtcNow(), new(() => reader!.BlockTimeAsync(node)));
            _head = head;
            if (height is not null)
                LastHead = head;
            isInTime = time.GetElapsedTime(started) <= grace;
            return head;
        }
        finally
        {
            IsLate = !isInTime;
        }
    }

    // A node that was syncing isn't believed again merely because it is too busy to say so.
    private async Task<string?> SyncProgressAsync(IHeadReader heads, long round, bool isRepeated = false)
    {
        try
        {
            return await heads.SyncProgressAsync(node);
        }
        catch (NodeException failure) when (failure.Code == RefusalCode.ChainRefused || _head?.SyncProgress is null)
        {
            // This throws where the node is down. Otherwise it has just restarted, or only the one method fails.
            await IdentifyAsync();
            if (failure.IsTransient && !isRepeated)
                return await SyncProgressAsync(heads, round, isRepeated: true);
            _nextSyncRound = round + RoundsUnasked;
            return null;
        }
    }

    private async Task<ulong?> HeightAsync(IHeadReader heads)
    {
        try
        {
            return await heads.HeightAsync(node);
        }
        catch (NodeException failure) when (failure.Code == RefusalCode.ChainRefused)
        {
            return null;
        }
    }
}

/// <summary>A node's head at one moment.</summary>
/// <param name="SyncProgress">Its progress in words, where it is syncing.</param>
/// <param name="Height">Its height, where that was asked and told.</param>
/// <param name="SeenAt">When it answered.</param>
/// <param name="BlockTime">When its newest block was made; asked only when needed.</param>
internal sealed record NodeHead(string? SyncProgress, ulong? Height, DateTimeOffset SeenAt, Lazy<Task<DateTimeOffset>> BlockTime);
