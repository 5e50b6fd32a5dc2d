using System.Diagnostics.Metrics;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Silo.Webhooks;

/// <summary>
/// Finds the webhooks that have something to do, on every silo. All progress is in the database, so no webhook depends on one silo, and
/// none waits for another webhook.
/// </summary>
internal sealed partial class WebhookDispatcher(
    EventStore feed,
    WebhookStore store,
    WebhookDesk desk,
    WebhookSeal seal,
    SiloOptions silo,
    TimeProvider time,
    IMeterFactory meters,
    ILogger<WebhookDispatcher> logger
) : BackgroundService
{
    private static readonly TimeSpan BusyPause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan IdlePause = TimeSpan.FromSeconds(2);

    private readonly Dictionary<string, Worker> _workers = [];

    // With SQLite there is no other silo to wait for.
    private readonly WebhookSecrets _secrets = new(store, seal, time, TimeSpan.FromSeconds(silo.Storage.Kind == "sqlite" ? 0 : 30));

    // Set by a worker that has added deliveries, so that they don't wait for the next round.
    private volatile TaskCompletionSource _news = new();
    private volatile int _disabled;
    private bool _isFailing;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        meters
            .Create("VaultGrid.Webhooks")
            .CreateObservableGauge(
                "vaultgrid.webhooks.disabled",
                () => _disabled,
                description: "Webhooks that get no events until they are enabled."
            );
        for (var isEarly = false; !stoppingToken.IsCancellationRequested; )
        {
            _news = new(TaskCreationOptions.RunContinuationsAsynchronously);
            var isBusy = await RoundAsync(stoppingToken);

            // While events keep coming, they are collected by the page and not one by one.
            var pause = Task.Delay(isBusy ? BusyPause : IdlePause, time, stoppingToken);
            isEarly = await (isEarly ? Task.WhenAny([pause]) : Task.WhenAny(_news.Task, pause)) != pause;
        }

        await Task.WhenAll(_workers.Values.SelectMany(worker => (Task[])[worker.Collecting, worker.Delivering]));
    }

    // False where no webhook is enabled, or the database can't be read.
    private async Task<bool> RoundAsync(CancellationToken stoppingToken)
    {
        try
        {
            var all = await store.ListWorkAsync(time.GetUtcNow(), stoppingToken);
            var signable = await _secrets.TendAsync(all.Select(work => work.Webhook));
            var enabled = all.FindAll(work => work.Webhook.Disabled is null);
            _disabled = all.Count - enabled.Count;
            var head = enabled.Count > 0 ? await feed.Head.CatchUpAsync(stoppingToken) : 0;
            foreach (var (id, worker) in _workers.Where(known => !enabled.Exists(work => work.Webhook.Id == known.Key)).ToList())
            {
                if (worker.Collecting.IsCompleted && worker.Delivering.IsCompleted)
                    _workers.Remove(id);
            }

            foreach (var work in enabled.Where(work => signable.Contains(work.Webhook.Id)))
                Start(work, head, stoppingToken);
            _isFailing = false;
            return enabled.Count > 0;
        }
        catch (Exception fault)
        {
            if (!_isFailing && !stoppingToken.IsCancellationRequested)
                LogUnlisted(logger, fault);
            _isFailing = true;
            return false;
        }
    }

    private void Start(WebhookWork work, long head, CancellationToken stoppingToken)
    {
        if (!_workers.TryGetValue(work.Webhook.Id, out var worker))
            _workers[work.Webhook.Id] = worker = new Worker(new WebhookCourier(store, desk, seal, time));
        if (worker.Collecting.IsCompleted && FeedCursor.From(work.Reached).Value.Position != head)
            worker.Collecting = RunAsync(work, CollectAsync, stoppingToken);
        if (worker.Delivering.IsCompleted && work.IsDue)
            worker.Delivering = RunAsync(work, () => worker.Courier.RunAsync(work.Webhook, stoppingToken), stoppingToken);

        async Task CollectAsync()
        {
            if (await desk.CollectAsync(work, stoppingToken))
                _news.TrySetResult();
        }
    }

    // A fault of one webhook stops neither the others nor the silo.
    private async Task RunAsync(WebhookWork work, Func<Task> step, CancellationToken stoppingToken)
    {
        try
        {
            await step();
        }
        catch (Exception fault)
        {
            if (!stoppingToken.IsCancellationRequested)
                LogInterrupted(logger, fault, work.Webhook.Name);
            await Task.Delay(IdlePause, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    [LoggerMessage(EventId = 7312, Level = LogLevel.Warning, Message = "Webhooks could not be read; it is tried again")]
    private static partial void LogUnlisted(ILogger logger, Exception exception);

    [LoggerMessage(EventId = 7313, Level = LogLevel.Warning, Message = "Webhook {Webhook} could not go on; it is tried again")]
    private static partial void LogInterrupted(ILogger logger, Exception exception, string webhook);

    private sealed class Worker(WebhookCourier courier)
    {
        public WebhookCourier Courier => courier;

        public Task Collecting { get; set; } = Task.CompletedTask;

        public Task Delivering { get; set; } = Task.CompletedTask;
    }
}
