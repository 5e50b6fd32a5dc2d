using VaultGrid.Grains;

namespace VaultGrid.Silo.Webhooks;

/// <summary>
/// Makes the tries of the deliveries that this silo has taken for one webhook. Several are under way at once, so one that fails or hangs
/// holds back no other. For a quick receiver more are taken than can start, and those that don't start soon go back to the queue.
/// </summary>
internal sealed class WebhookCourier(WebhookDesk desk, DeliveryEndings endings, TimeProvider time) : IDisposable
{
    private const int AtOnce = 8;
    private const int MostTurnsAhead = 15;

    private static readonly TimeSpan LongestHold = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan SlowPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(1);

    private readonly SemaphoreSlim _slots = new(AtOnce);
    private readonly Lock _gate = new();
    private int _held;
    private int _turnsAhead;
    private int _recalls;

    // Set while the receiver says that it is overloaded: one try starts at a time, and none before this moment.
    private DateTimeOffset? _slowUntil;

    /// <summary>How many more deliveries are likely to start in time.</summary>
    public int Room
    {
        get
        {
            lock (_gate)
            {
                if (_slowUntil is { } until)
                    return time.GetUtcNow() < until || _held >= AtOnce ? 0 : 1;
                return Math.Max(0, (AtOnce * (1 + _turnsAhead)) - _held);
            }
        }
    }

    /// <summary>How often deliveries were recalled so far.</summary>
    public int Recalls => Volatile.Read(ref _recalls);

    /// <summary>Waits until another try could start.</summary>
    public async Task WaitForSlotAsync(CancellationToken cancellationToken)
    {
        await _slots.WaitAsync(cancellationToken);
        _slots.Release();
    }

    /// <summary>
    /// Starts the tries in their order, with the webhook's opened secrets, and ends when all are recorded. Callers read
    /// <paramref name="recalls"/> before they take the deliveries, so that a recall during that commit counts too.
    /// </summary>
    public async Task CarryAsync(
        Webhook webhook,
        Webhook opened,
        IReadOnlyList<Delivery> taken,
        int recalls,
        CancellationToken cancellationToken
    )
    {
        using var hold = new CancellationTokenSource(LongestHold, time);
        lock (_gate)
            _held += taken.Count;
        await Task.WhenAll(taken.Select(DeliverAsync));

        async Task DeliverAsync(Delivery delivery)
        {
            if (await TryInTurnAsync(delivery) is { } ending)
                await endings.RecordAsync(ending, cancellationToken);
        }

        async Task<DeliveryEnding?> TryInTurnAsync(Delivery delivery)
        {
            var slot = _slots.WaitAsync(hold.Token);
            await slot.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var started = time.GetTimestamp();
            try
            {
                if (slot.IsCanceled || cancellationToken.IsCancellationRequested || !MayStart(recalls))
                    return GiveBack(delivery);
                if (await desk.TryAsync(webhook, opened.Keys, delivery, cancellationToken) is not var (result, report))
                    return null;
                Heed(result, time.GetElapsedTime(started));
                return new DeliveryEnding(delivery, report);
            }
            finally
            {
                lock (_gate)
                    _held--;
                if (!slot.IsCanceled)
                    _slots.Release();
            }
        }
    }

    /// <summary>Starts none of the deliveries that wait or are being taken now, because their webhook has changed.</summary>
    public void Recall()
    {
        lock (_gate)
            _recalls++;
    }

    public void Dispose() => _slots.Dispose();

    private bool MayStart(int recalls)
    {
        var now = time.GetUtcNow();
        lock (_gate)
        {
            if (recalls != _recalls || now < _slowUntil)
                return false;
            if (_slowUntil is not null)
                _slowUntil = now + SlowPause;
            return true;
        }
    }

    private DeliveryEnding GiveBack(Delivery delivery)
    {
        lock (_gate)
            _turnsAhead = 0;
        return new DeliveryEnding(delivery, Tried: null);
    }

    private void Heed(PostResult result, TimeSpan took)
    {
        lock (_gate)
        {
            // As many as would start within half of their hold, at this pace.
            _turnsAhead = result.Problem is null ? (int)Math.Min(LongestHold / 2 / took, MostTurnsAhead) : 0;
            if (result.Problem is null)
                _slowUntil = null;
            else if (result.Status == StatusCodes.Status410Gone)
                _recalls++;
            else if (result is { Status: 429 or 502 or 504 } or { Status: 503, RetryAfter: not null })
                _slowUntil =
                    time.GetUtcNow() + TimeSpan.FromTicks(Math.Clamp(result.RetryAfter?.Ticks ?? 0, SlowPause.Ticks, LongestPause.Ticks));
        }
    }
}
