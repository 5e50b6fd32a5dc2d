using System.Diagnostics.Metrics;
using VaultGrid.Relay;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Silo.Webhooks;

/// <summary>
/// Finds the webhooks that have something to do, on every silo. All progress is in the database, so no webhook depends on one silo, and
/// none waits for another webhook.
/// </summary>
/// <remarks>Not a <see cref="PeriodicJob"/>, because workers wake its loop early, and are drained at shutdown.</remarks>
internal sealed class WebhookDispatcher(
    WebhookStore store,
    WebhookDesk desk,
    DeliveryQueue queue,
    FeedPulse pulse,
    WebhookSeal seal,
    SiloOptions silo,
    TimeProvider time,
    IMeterFactory meters,
    JobMonitor monitor,
    ILogger<WebhookDispatcher> logger
) : BackgroundService
{
    public const string JobName = "webhook-dispatch";

    private static readonly TimeSpan BusyPause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan NoWebhookPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan IdlePause = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, WebhookWorker> _workers = [];
    private readonly DeliveryEndings _endings = new(queue, time);

    // With SQLite there is no other silo to wait for.
    private readonly WebhookSecrets _secrets = new(store, seal, time, TimeSpan.FromSeconds(silo.Storage.Kind == "sqlite" ? 0 : 30));

    // Set by a worker that has left work, so that this doesn't wait for the next round.
    private volatile TaskCompletionSource _news = new();
    private volatile int _disabled;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        meters
            .Create("VaultGrid.Webhooks")
            .CreateObservableGauge(
                "vaultgrid.webhooks.disabled",
                () => _disabled,
                description: "Webhooks that get no events until they are enabled."
            );
        var health = monitor.Track(JobName, IdlePause);
        for (var isEarly = false; !stoppingToken.IsCancellationRequested; )
        {
            _news = new(TaskCreationOptions.RunContinuationsAsynchronously);
            var hasWebhooks = await health.RunAsync(RoundAsync, onFailure: false, stoppingToken);

            // While events keep coming, they are collected by the page and not one by one.
            var shortest = hasWebhooks ? BusyPause : NoWebhookPause;
            var pause = Task.Delay(shortest, time, stoppingToken);
            isEarly = await (isEarly ? Task.WhenAny([pause]) : Task.WhenAny(_news.Task, pause)) != pause;
            await pulse.PauseAsync(shortest, IdlePause, stoppingToken);
        }

        foreach (var worker in _workers.Values)
        {
            await worker.WaitUntilIdleAsync();
            worker.Dispose();
        }
    }

    // Returns whether any webhook is enabled.
    private async Task<bool> RoundAsync(CancellationToken stoppingToken)
    {
        var all = await store.ListWorkAsync(time.GetUtcNow(), stoppingToken);
        var signable = await _secrets.TendAsync(all.Select(work => work.Webhook));
        var enabled = all.FindAll(work => work.Webhook.Disabled is null);
        _disabled = all.Count - enabled.Count;
        var served = enabled.FindAll(work => signable.Contains(work.Webhook.Id));
        foreach (var (id, worker) in _workers.Where(known => !served.Exists(work => work.Webhook.Id == known.Key)).ToList())
        {
            worker.Recall();
            if (worker.IsIdle && _workers.Remove(id))
                worker.Dispose();
        }

        if (served.Exists(work => work.IsDue || work.HasNews) || _workers.Values.Any(worker => !worker.IsIdle))
            pulse.Beat();
        foreach (var work in served)
            Start(work, stoppingToken);
        return enabled.Count > 0;
    }

    private void Start(WebhookWork work, CancellationToken stoppingToken)
    {
        if (!_workers.TryGetValue(work.Webhook.Id, out var worker))
            _workers[work.Webhook.Id] = worker = new WebhookWorker(store, desk, _endings, seal, time, logger);
        worker.Start(work, () => _news.TrySetResult(), stoppingToken);
    }
}
