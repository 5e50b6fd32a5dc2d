using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Events;

/// <summary>The feed's newest position. All of a silo's readers share their queries for it, and nobody asks while nobody waits.</summary>
internal sealed class FeedHead
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan IdlePollInterval = TimeSpan.FromSeconds(2);

    private readonly FeedPulse _pulse;
    private readonly TimeProvider _time;
    private readonly Grouped<Done, long> _newest;
    private readonly SharedCall<long> _poll = new() { OnThreadPool = true };
    private volatile bool _wasRead;

    public FeedHead(ISqlTables tables, FeedPulse pulse, TimeProvider time)
    {
        // Where writes commit in order, they are numbered as they come.
        var query = new SqlStatement(tables.OrdersWrites ? "SELECT max(position) FROM event_feed" : "SELECT number_events()");
        (_pulse, _time) = (pulse, time);
        _newest = new(time, async askers =>
        {
            var position = (await tables.ListAsync(query, row => row.GetInt64(0), CancellationToken.None))[0];
            _wasRead = true;
            return [.. askers.Select(_ => position)];
        });
    }

    /// <summary>An SQL expression that writes nothing: the newest position, or null while events wait to be numbered.</summary>
    public static string SettledEnd(ISqlTables tables) =>
        tables.OrdersWrites
            ? "(SELECT max(position) FROM event_feed)"
            : "CASE WHEN (SELECT min(arrival) FROM event_outbox) IS NULL THEN (SELECT max(position) FROM event_feed) END";

    /// <summary>Numbers events, unless a reader has done so since the last call.</summary>
    public async Task KeepUpAsync(CancellationToken cancellationToken)
    {
        if (!_wasRead)
            await CatchUpAsync(cancellationToken);
        _wasRead = false;
    }

    /// <summary>Numbers the events that were committed before this call.</summary>
    public Task<long> CatchUpAsync(CancellationToken cancellationToken) => _newest.AskAsync(default).WaitAsync(cancellationToken);

    /// <summary>Waits until the feed goes on behind a position. False if the time runs out first.</summary>
    public async Task<bool> WaitBeyondAsync(long position, TimeSpan timeout, CancellationToken cancellationToken)
    {
        for (var started = _time.GetTimestamp(); timeout - _time.GetElapsedTime(started) is { Ticks: > 0 } left; )
        {
            var polling = _poll.RunAsync(PollAsync, Freshness.InFlight);
            await ((Task)polling).WaitAsync(left, _time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
            if (!polling.IsCompleted)
                break;
            if (await polling == position)
                continue;
            _pulse.Beat();
            return true;
        }

        return false;
    }

    private async Task<long> PollAsync()
    {
        await Task.Delay(PollInterval, _time);
        await _pulse.PauseAsync(PollInterval, IdlePollInterval, CancellationToken.None);
        return await _newest.AskAsync(default);
    }
}
