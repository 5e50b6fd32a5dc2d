using System.Diagnostics;

namespace VaultGrid.LoadTest;

/// <summary>Puts the load on, tells every second how it goes, and collects what callers saw.</summary>
internal sealed class LoadRun(ICalls calls, LoadPlan plan)
{
    // An open loop against a grid that stands still would pile up calls without end.
    private const int MostUnderWay = 4096;

    // A refusal comes at once: without a pause a caller would spend the run's payments on refusals within a second.
    private static readonly TimeSpan PauseAfterRefusal = TimeSpan.FromMilliseconds(100);

    private readonly OperationRecord[] _operations = [.. Enum.GetValues<Operation>().Select(operation => new OperationRecord(operation))];
    private readonly SecondRecord[] _seconds =
    [
        .. Enumerable.Range(0, (int)plan.Duration.TotalSeconds + 1).Select(_ => new SecondRecord()),
    ];
    private long _started;
    private long _next = -1;
    private volatile bool _isSpent;

    public async Task<LoadResult> RunAsync(CancellationToken cancellationToken)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        Console.Error.WriteLine($"{(plan.IsWarmUp ? "warm-up: " : "")}{plan}, {plan.Duration.TotalSeconds:0} s");
        var before = calls.SiloMemory;
        _started = Stopwatch.GetTimestamp();
        ending.CancelAfter(plan.Duration);
        var telling = Task.Run(() => TellAsync(ending.Token), CancellationToken.None);
        await (plan.Rate is { } rate ? OpenAsync(rate, ending.Token) : ClosedAsync(ending.Token));
        var elapsed = Stopwatch.GetElapsedTime(_started);
        await ending.CancelAsync();
        await telling;
        var used = (int)Math.Min(_seconds.Length, Math.Ceiling(elapsed.TotalSeconds));
        return new LoadResult(plan, elapsed, _operations, _seconds[..used], before is { } was ? (was, calls.SiloMemory!.Value) : null)
        {
            EndedEarly = _isSpent || cancellationToken.IsCancellationRequested,
        };
    }

    private Task ClosedAsync(CancellationToken stop) =>
        Task.WhenAll(Enumerable.Range(0, plan.Callers).Select(_ => Task.Run(() => KeepCallingAsync(stop), CancellationToken.None)));

    private async Task KeepCallingAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested && !_isSpent)
        {
            var succeeded = await CallAsync(Interlocked.Increment(ref _next), null, stop);
            if (!succeeded)
                await Task.Delay(PauseAfterRefusal, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task OpenAsync(double rate, CancellationToken stop)
    {
        using var underWay = new SemaphoreSlim(MostUnderWay);
        for (long call = 0; !stop.IsCancellationRequested && !_isSpent; call++)
        {
            var due = _started + (long)(call / rate * Stopwatch.Frequency);
            var wait = TimeSpan.FromSeconds((due - Stopwatch.GetTimestamp()) / (double)Stopwatch.Frequency);
            if (wait > TimeSpan.FromMilliseconds(1))
                await Task.Delay(wait, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (stop.IsCancellationRequested || call / rate >= plan.Duration.TotalSeconds)
                break;
            await underWay.WaitAsync(CancellationToken.None);
            _ = LaterAsync(call, due);
        }

        for (var left = 0; left < MostUnderWay; left++)
            await underWay.WaitAsync(CancellationToken.None);

        async Task LaterAsync(long call, long due)
        {
            await Task.Yield();
            try
            {
                await CallAsync(call, due, stop);
            }
            finally
            {
                underWay.Release();
            }
        }
    }

    // What is made ready is not timed, unless an open loop has to wait for it. A call that was begun is waited for: it counts.
    private async Task<bool> CallAsync(long call, long? due, CancellationToken stop)
    {
        if (await calls.NextAsync(call, stop) is not var (operation, make))
        {
            _isSpent |= !stop.IsCancellationRequested;
            return false;
        }

        var begun = due ?? Stopwatch.GetTimestamp();
        var refusal = await make();
        var latency = Stopwatch.GetElapsedTime(begun);
        _operations[(int)operation].Add(refusal, latency);
        _seconds[Math.Min(_seconds.Length - 1, (int)Stopwatch.GetElapsedTime(_started).TotalSeconds)].Add(refusal, latency);
        return refusal is null;
    }

    private async Task TellAsync(CancellationToken stop)
    {
        using var everySecond = new PeriodicTimer(TimeSpan.FromSeconds(1));
        for (var second = 0; second < _seconds.Length; second++)
        {
            try
            {
                await everySecond.WaitForNextTickAsync(stop);
            }
            catch (OperationCanceledException)
            {
                return;
            }

            var last = _seconds[second];
            var (p50, p99) = (last.Latencies.Percentile(0.5).TotalMilliseconds, last.Latencies.Percentile(0.99).TotalMilliseconds);
            var latencies = last.Succeeded == 0 ? "" : $"  p50 {p50, 7:0.00} ms  p99 {p99, 7:0.00} ms";
            Console.Error.WriteLine($"{second + 1, 5} s  {last.Succeeded, 6} done {last.Refused, 6} refused{latencies}");
        }
    }
}
