namespace VaultGrid.Client;

/// <summary>The tries of one operation at several sites. None outlives the round: they may use the caller's secrets.</summary>
internal sealed class SiteRound<T>(
    Func<int, CancellationToken, Task<Outcome<T>>> attempt,
    SiteRefusals refusals,
    TimeProvider time,
    CancellationToken cancellationToken
) : IAsyncDisposable
    where T : notnull
{
    private readonly CancellationTokenSource _rest = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
    private readonly Dictionary<int, Task<Outcome<T>>> _running = [];
    private int _thrown;

    public IReadOnlyCollection<int> Running => _running.Keys;

    public SiteRefusals Refusals => refusals;

    public void Start(int site) => _running.Add(site, attempt(site, _rest.Token));

    /// <summary>The next try that ends; null if none does in time.</summary>
    public async Task<(int Site, Outcome<T> Outcome)?> NextAsync(TimeSpan timeout)
    {
        await Task.WhenAny([.. _running.Values, Task.Delay(timeout, time, _rest.Token)]).ConfigureAwait(false);
        cancellationToken.ThrowIfCancellationRequested();
        if (_running.FirstOrDefault(each => each.Value.IsCompleted) is not (var site, { } ended))
            return null;

        _running.Remove(site);

        // A lying site may find an answer that makes its reader throw. What throws at every site is a bug, and must be seen.
        var outcome =
            ended.Exception?.InnerException is { } fault && ++_thrown < refusals.Sites
                ? Unverified.Because($"the site's answer can't be used ({fault.GetType().Name})")
                : await ended.ConfigureAwait(false);
        if (outcome.Refusal is { } refusal)
            refusals.Add(site, refusal);
        return (site, outcome);
    }

    public async ValueTask DisposeAsync()
    {
        await _rest.CancelAsync().ConfigureAwait(false);
        foreach (var late in _running.Values)
        {
            await ((Task)late).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (late.IsCompletedSuccessfully && (await late.ConfigureAwait(false)).Is(out var value, out _))
                (value as IDisposable)?.Dispose();
        }

        _rest.Dispose();
    }
}
