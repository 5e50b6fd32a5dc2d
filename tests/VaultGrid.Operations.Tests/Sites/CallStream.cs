using System.Collections.Concurrent;
using System.Diagnostics;

namespace VaultGrid.Operations.Tests.Sites;

/// <summary>
/// Three callers who use every key in turn, and repeat nothing that the SDK refuses. One is at home at the site that fails and one at the
/// next, so that two sites coordinate. The third starts anew for each call, and so meets the faulty site every time.
/// </summary>
internal sealed class CallStream : IAsyncDisposable
{
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(250);

    private readonly IReadOnlyList<KeyUse> _keys;
    private readonly CancellationToken _cancellation;
    private readonly ConcurrentQueue<TimeSpan> _times = [];
    private readonly ConcurrentQueue<string> _failures = [];
    private readonly int[] _calls = new int[3];
    private readonly Task[] _callers;
    private volatile bool _isEnding;

    public CallStream(FaultySites sites, SiteFault fault, IReadOnlyList<KeyUse> keys, CancellationToken cancellationToken)
    {
        (_keys, _cancellation) = (keys, cancellationToken);
        var (faulty, next) = (sites.Addresses(fault.Site, fault), sites.Addresses(FaultySites.From(fault.Site)[1], fault));
        _callers = [StayAsync(0, new SiteCaller(sites, faulty)), StayAsync(1, new SiteCaller(sites, next)), RepeatAsync(2, async key =>
            {
                using var caller = new SiteCaller(sites, faulty);
                return await caller.CallAsync(key, cancellationToken);
            })];
    }

    /// <summary>The time of each call.</summary>
    public IReadOnlyCollection<TimeSpan> Times => _times;

    public IReadOnlyCollection<string> Failures => _failures;

    /// <summary>Waits until each caller has used each key in a call that began after now.</summary>
    public async Task RoundAsync()
    {
        int[] goals = [.. _calls.Select(calls => calls + _keys.Count + 1)];
        while (_calls.Zip(goals).Any(each => each.First < each.Second))
            await await Task.WhenAny([.. _callers, Task.Delay(Between, _cancellation)]);
    }

    /// <summary>Lets the calls that are under way end.</summary>
    public async ValueTask DisposeAsync()
    {
        _isEnding = true;
        await Task.WhenAll(_callers);
    }

    private async Task StayAsync(int number, SiteCaller caller)
    {
        using (caller)
            await RepeatAsync(number, key => caller.CallAsync(key, _cancellation));
    }

    private async Task RepeatAsync(int caller, Func<KeyUse, Task<Refusal?>> call)
    {
        for (; !_isEnding; Interlocked.Increment(ref _calls[caller]))
        {
            await Task.Delay(Between, _cancellation);
            var (key, started) = (_keys[(caller + _calls[caller]) % _keys.Count], Stopwatch.GetTimestamp());
            var refusal = await call(key);
            var took = Stopwatch.GetElapsedTime(started);
            _times.Enqueue(took);
            if (refusal is not null)
                _failures.Enqueue($"{DateTime.UtcNow:HH:mm:ss.f} caller {caller}, {key.Name}, after {took.TotalSeconds:0.0} s: {refusal}");
        }
    }
}
