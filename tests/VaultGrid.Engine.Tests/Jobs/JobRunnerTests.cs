using System.Diagnostics.Metrics;
using VaultGrid.Relay;

namespace VaultGrid.Engine.Tests.Jobs;

public sealed class JobRunnerTests : IAsyncDisposable
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private readonly ServiceProvider _services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly ManualTime _time = new();
    private readonly JobLog _log = new();
    private JobRunner? _runner;
    private Exception? _fault;
    private int _runs;

    private IMeterFactory Meters => _services.GetRequiredService<IMeterFactory>();

    private IEnumerable<Type?> Logged => _log.Lines.Select(line => line.Fault);

    [Fact]
    public async Task A_lasting_fault_is_logged_every_ten_minutes_and_at_once_after_a_recovery()
    {
        _fault = new IOException();
        await StartAsync(new("job", Minute, RunAsync));
        await PassAsync(minutes: 10);
        Assert.Equal(10, _runs);
        Assert.Equal([typeof(IOException)], Logged);

        await PassAsync(minutes: 1);
        _fault = null;
        await PassAsync(minutes: 2);
        _fault = new IOException();
        await PassAsync(minutes: 1);
        Assert.Equal([typeof(IOException), typeof(IOException), null, typeof(IOException)], Logged);
    }

    [Fact]
    public async Task The_gauge_counts_from_the_last_success()
    {
        await StartAsync(new("job", Minute, RunAsync));
        await PassAsync(minutes: 2);
        Assert.Equal(0, Gauge("vaultgrid.job.success.age"));
        _fault = new IOException();
        await PassAsync(minutes: 3);
        Assert.Equal(180, Gauge("vaultgrid.job.success.age"));
        Assert.Equal(60, Gauge("vaultgrid.job.interval"));
    }

    [Fact]
    public async Task The_retry_delay_applies_after_a_failure_and_while_the_job_asks_for_it()
    {
        _fault = new IOException();
        await StartAsync(
            new("job", 60 * Minute, RunAsync)
            {
                FirstDelay = TimeSpan.Zero,
                RetryDelay = Minute,
                NeedsRetry = () => _runs == 2,
            }
        );
        Assert.Equal(1, _runs);
        _fault = null;
        await PassAsync(minutes: 5);
        Assert.Equal(3, _runs);
    }

    [Fact]
    public async Task A_failed_item_neither_stops_nor_hides_the_other_items()
    {
        Task[] items = [Task.FromException(new IOException()), Task.CompletedTask, Task.FromException(new FormatException())];
        await StartAsync(new("job", Minute, stopping => JobItems.ProcessAllAsync(items, atOnce: 1, item => item, stopping)));
        await PassAsync(minutes: 1);
        Assert.Equal([typeof(IOException), typeof(FormatException)], Logged);
    }

    [Fact]
    public async Task A_cancellation_before_shutdown_is_a_failure_like_any_other()
    {
        _fault = new OperationCanceledException();
        await StartAsync(new("job", Minute, RunAsync));
        await PassAsync(minutes: 2);
        Assert.Equal(2, _runs);
        Assert.Equal([typeof(OperationCanceledException)], Logged);
    }

    [Fact]
    public async Task Shutdown_cancels_a_run_and_logs_nothing()
    {
        await StartAsync(new("job", Minute, stopping => Task.Delay(Minute, _time, stopping)) { FirstDelay = TimeSpan.Zero });
        await _runner!.StopAsync(default);
        Assert.True(_runner.ExecuteTask!.IsCompletedSuccessfully);
        Assert.Empty(Logged);
    }

    public ValueTask DisposeAsync()
    {
        _runner?.Dispose();
        return _services.DisposeAsync();
    }

    private Task RunAsync(CancellationToken _)
    {
        _runs++;
        return _fault is null ? Task.CompletedTask : throw _fault;
    }

    private async Task StartAsync(PeriodicJob job)
    {
        _runner = new JobRunner([job], new JobMonitor(Meters, _time, _log), _time);
        await _runner.StartAsync(default);
        await UntilJobWaitsAsync();
    }

    private async Task PassAsync(int minutes)
    {
        for (var minute = 0; minute < minutes; minute++)
        {
            _time.Advance(Minute);
            await UntilJobWaitsAsync();
        }
    }

    private Task UntilJobWaitsAsync() => Wait.UntilAsync("the job sets its timer", () => _time.TimersSet == 1);

    private int Gauge(string name)
    {
        var values = new List<double>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Name == name && instrument.Meter.Scope == Meters)
                listener.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<double>((_, value, _, _) => values.Add(value));
        listener.Start();
        listener.RecordObservableInstruments();
        return (int)Assert.Single(values);
    }
}
