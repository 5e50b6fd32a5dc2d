namespace VaultGrid.Silo.Webhooks;

/// <summary>
/// Gathers a silo's ended deliveries into few commits. Nothing waits for the record of one that has arrived, and if a crash loses it, the
/// event only comes again. Any other ending is written at once, as is everything when the silo stops.
/// </summary>
internal sealed class DeliveryEndings(DeliveryQueue queue, TimeProvider time)
{
    private static readonly TimeSpan Gathering = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private List<DeliveryEnding> _gathered = [];
    private TaskCompletionSource _urgent = new();
    private Task _written = Task.CompletedTask;

    /// <summary>Ends when the ending is stored.</summary>
    public Task RecordAsync(DeliveryEnding ending, CancellationToken stoppingToken)
    {
        lock (_gate)
        {
            _gathered.Add(ending);
            if (_gathered.Count == 1)
            {
                _urgent = new(TaskCreationOptions.RunContinuationsAsynchronously);
                _written = WriteAsync(_written, _urgent.Task, stoppingToken);
            }

            if (ending.State != DeliveryState.Arrived)
                _urgent.TrySetResult();
            return _written;
        }
    }

    private async Task WriteAsync(Task earlier, Task urgent, CancellationToken stoppingToken)
    {
        await Task.WhenAll(earlier, urgent)
            .WaitAsync(Gathering, time, stoppingToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        List<DeliveryEnding> endings;
        lock (_gate)
            (endings, _gathered) = (_gathered, []);
        await queue.FinishAsync(endings);
    }
}
