using VaultGrid.Grains;

namespace VaultGrid.Silo.Webhooks;

/// <summary>
/// Works off one webhook's due deliveries on this silo. Several are under way at once, and each has its own retries, so one that fails or
/// hangs holds back no other.
/// </summary>
internal sealed class WebhookCourier(WebhookStore store, WebhookDesk desk, WebhookSeal seal, TimeProvider time)
{
    private const int AtOnce = 8;

    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan Gathering = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan SlowPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(1);

    // Set while the receiver says that it is overloaded: one try starts at a time, and none before this moment.
    private DateTimeOffset? _slowUntil;

    /// <summary>Ends when nothing is due and nothing is under way.</summary>
    public async Task RunAsync(Webhook known, CancellationToken cancellationToken)
    {
        var underWay = new List<Task<PostResult?>>();
        try
        {
            while (await StartDueAsync(known, underWay, cancellationToken) || underWay.Count > 0)
            {
                // Tries that end together share their trips to the database.
                await Task.WhenAny([.. underWay, Task.Delay(LookEvery, time, cancellationToken)]);
                await Task.WhenAny(Task.WhenAll(underWay), Task.Delay(Gathering, time, cancellationToken));
                cancellationToken.ThrowIfCancellationRequested();
                foreach (var ended in underWay.FindAll(task => task.IsCompleted))
                {
                    underWay.Remove(ended);
                    Heed(await ended);
                }
            }
        }
        finally
        {
            await ((Task)Task.WhenAll(underWay)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    // The webhook is read anew each time: it may have been removed, disabled, or given another secret.
    private async Task<bool> StartDueAsync(Webhook known, List<Task<PostResult?>> underWay, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (underWay.Count == AtOnce || now < _slowUntil)
            return false;
        if (await store.FindAsync(known.Name, cancellationToken) is not { Disabled: null } webhook || webhook.Id != known.Id)
            return false;

        if (seal.Open(webhook) is not { } opened)
            return false;
        var due = await desk.TakeAsync(webhook, _slowUntil is null ? AtOnce - underWay.Count : 1);
        if (due.Count == 0)
            return false;
        foreach (var taken in due)
            underWay.Add(desk.TryAsync(webhook, opened.Keys, taken, cancellationToken));
        if (_slowUntil is not null)
            _slowUntil = now + SlowPause;
        return true;
    }

    private void Heed(PostResult? result)
    {
        if (result is { Problem: null })
            _slowUntil = null;
        else if (result is { Status: 429 or 502 or 504 } or { Status: 503, RetryAfter: not null })
            _slowUntil =
                time.GetUtcNow() + TimeSpan.FromTicks(Math.Clamp(result.RetryAfter?.Ticks ?? 0, SlowPause.Ticks, LongestPause.Ticks));
    }
}
