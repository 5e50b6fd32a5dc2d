using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Holders' files behind a network that delays and loses calls, on one thread, in an order that a seed decides.</summary>
internal sealed class LedgerWorld(int seed) : SynchronizationContext
{
    private static readonly Refusal Lost = new(RefusalCode.EnclaveDetached, "the call was lost");

    private readonly PriorityQueue<Action, (long Due, long Order)> _queue = new();
    private long _now;
    private long _order;

    public Dice Dice { get; } = new((ulong)seed);

    public TimeProvider Clock { get; } = new Ticking();

    public Dictionary<NodeId, List<(ReadOnlyMemory<byte> Record, LedgerPosition End)>> Files { get; } =
        Enumerable
            .Range(1, 6)
            .ToDictionary(index => new NodeId(VaultSite.Cluster, (uint)index), _ => new List<(ReadOnlyMemory<byte>, LedgerPosition)>());

    /// <summary>Who holds the account's key.</summary>
    public ImmutableArray<NodeId> Holders { get; init; } =
    [new(VaultSite.Cluster, 1), new(VaultSite.Cluster, 2), new(VaultSite.Cluster, 3)];

    public bool IsLossy { get; set; }

    public int Calls { get; private set; }

    public override void Post(SendOrPostCallback d, object? state) => _queue.Enqueue(() => d(state), (_now, _order++));

    /// <summary>Runs work, and all that it leaves behind, to the end.</summary>
    public void Run(Func<Task> work)
    {
        var outer = Current;
        SetSynchronizationContext(this);
        try
        {
            var running = work();
            while (_queue.TryDequeue(out var step, out var when))
            {
                _now = when.Due;
                step();
            }

            Assert.True(running.IsCompleted, $"seed {seed} hangs");
            Assert.True(running.IsCompletedSuccessfully, $"seed {seed}: {running.Exception}");
        }
        finally
        {
            SetSynchronizationContext(outer);
        }
    }

    public async Task TravelAsync()
    {
        var arrival = new TaskCompletionSource();
        _queue.Enqueue(arrival.SetResult, (_now + Dice.Between(1, Dice.Of(5, 5, 5, 200)), _order++));
        await arrival.Task;
    }

    public async Task<Outcome<LedgerPage>> AppendAsync(NodeId node, LedgerPosition at, IReadOnlyList<ReadOnlyMemory<byte>> records)
    {
        Calls++;
        await TravelAsync();
        if (IsLossy && Dice.OneIn(8))
            return Lost;
        var crashes = IsLossy && Dice.OneIn(8);
        var page = Append(node, at, crashes ? records.Take(Dice.Between(0, records.Count)) : records);
        await TravelAsync();
        return crashes ? Lost : page;
    }

    private LedgerPage Append(NodeId node, LedgerPosition at, IEnumerable<ReadOnlyMemory<byte>> records)
    {
        var file = Files[node];
        if (file.ElementAtOrDefault((int)at.Count - 1).End != at)
            return new(LedgerFit.Contradicted, [], default, file.LastOrDefault().End);
        if (file.Skip((int)at.Count).Take(16).ToList() is [.., var last] missed)
            return new(LedgerFit.Behind, missed.ConvertAll(one => one.Record), last.End, file[^1].End);
        foreach (var record in records)
            file.Add((record, at = at.After(record.Span)));
        return new(LedgerFit.AtEnd, [], at, at);
    }

    // No two terms are drawn in one instant, and no patience runs out.
    private sealed class Ticking : TimeProvider
    {
        private long _seconds;

        public override DateTimeOffset GetUtcNow() => DateTimeOffset.FromUnixTimeSeconds(++_seconds);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }
}
