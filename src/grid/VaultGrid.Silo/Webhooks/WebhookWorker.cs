using VaultGrid.Grains;

namespace VaultGrid.Silo.Webhooks;

/// <summary>Supplies one webhook's courier on this silo: with due deliveries first, then with new events from the feed.</summary>
internal sealed partial class WebhookWorker(
    WebhookStore store,
    WebhookDesk desk,
    DeliveryEndings endings,
    WebhookSeal seal,
    TimeProvider time,
    ILogger logger
) : IDisposable
{
    private static readonly TimeSpan Gathering = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan HeadStart = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan FaultPause = TimeSpan.FromSeconds(2);

    private readonly WebhookCourier _courier = new(desk, endings, time);
    private readonly Lock _gate = new();
    private readonly List<Task> _carrying = [];
    private Task _taking = Task.CompletedTask;
    private Task _collecting = Task.CompletedTask;
    private long _version;

    public bool IsIdle => _taking.IsCompleted && _collecting.IsCompleted && Carrying().IsCompleted;

    /// <summary>Starts what a round has found to do, and calls <paramref name="hurry"/> if that leaves work for the next.</summary>
    public void Start(WebhookWork work, Action hurry, CancellationToken stoppingToken)
    {
        var webhook = work.Webhook;
        if (webhook.Version != _version)
            Recall();
        _version = webhook.Version;
        if (work.IsDue && _taking.IsCompleted)
            _taking = RunAsync(webhook, () => TakeAsync(webhook, stoppingToken), stoppingToken);
        if (work.HasNews && _collecting.IsCompleted)
            _collecting = RunAsync(webhook, () => CollectAsync(work, hurry, stoppingToken), stoppingToken);
    }

    public void Recall() => _courier.Recall();

    public async Task WaitUntilIdleAsync()
    {
        await Task.WhenAll(_taking, _collecting);
        await Carrying();
    }

    public void Dispose() => _courier.Dispose();

    private async Task TakeAsync(Webhook known, CancellationToken stoppingToken)
    {
        while (true)
        {
            await _courier.WaitForSlotAsync(stoppingToken);

            // Tries that end together share their trips to the database.
            await Task.Delay(Gathering, time, stoppingToken);
            var (room, recalls) = (_courier.Room, _courier.Recalls);
            if (room == 0)
                return;

            // It may have been removed, disabled, or given another secret.
            if (await store.FindAsync(known.Name, stoppingToken) is not { Disabled: null } webhook || webhook.Id != known.Id)
                return;
            if (seal.Open(webhook) is not { } opened)
                return;
            var taken = await desk.TakeAsync(webhook, room, stoppingToken);
            Carry(webhook, opened, taken, recalls, stoppingToken);
            if (taken.Count < room)
                return;
        }
    }

    private async Task CollectAsync(WebhookWork work, Action hurry, CancellationToken stoppingToken)
    {
        var recalls = _courier.Recalls;

        // New events pass no backlog: they join the queue behind it.
        var taking = _taking;
        await taking.WaitAsync(HeadStart, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var (taken, hasMore) = await desk.CollectAsync(work, taking.IsCompleted ? _courier.Room : 0, stoppingToken);
        if (taken.Count > 0 && seal.Open(work.Webhook) is { } opened)
            Carry(work.Webhook, opened, taken, recalls, stoppingToken);
        if (hasMore)
            hurry();
    }

    private void Carry(Webhook webhook, Webhook opened, List<Delivery> taken, int recalls, CancellationToken stoppingToken)
    {
        var carrying = RunAsync(webhook, () => _courier.CarryAsync(webhook, opened, taken, recalls, stoppingToken), stoppingToken);
        lock (_gate)
        {
            _carrying.RemoveAll(task => task.IsCompleted);
            _carrying.Add(carrying);
        }
    }

    private Task Carrying()
    {
        lock (_gate)
            return Task.WhenAll(_carrying);
    }

    // A fault of one webhook stops neither the others nor the silo.
    private async Task RunAsync(Webhook webhook, Func<Task> step, CancellationToken stoppingToken)
    {
        try
        {
            await step();
        }
        catch (Exception fault)
        {
            if (!stoppingToken.IsCancellationRequested)
                LogInterrupted(logger, fault, webhook.Name);
            await Task.Delay(FaultPause, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    [LoggerMessage(EventId = 7313, Level = LogLevel.Warning, Message = "Webhook {Webhook} could not go on; it is tried again")]
    private static partial void LogInterrupted(ILogger logger, Exception exception, string webhook);
}
