using System.Collections.Concurrent;

namespace VaultGrid.Relay;

public static class JobItems
{
    /// <summary>Processes the independent items of a job's run, such as accounts. An item that throws doesn't stop the others.</summary>
    /// <exception cref="AggregateException">Holds the exception of each failed item.</exception>
    public static async Task ProcessAllAsync<T>(
        IEnumerable<T> items,
        int atOnce,
        Func<T, Task> process,
        CancellationToken cancellationToken
    )
    {
        var faults = new ConcurrentQueue<Exception>();
        var options = new ParallelOptions { MaxDegreeOfParallelism = atOnce, CancellationToken = cancellationToken };
        await Parallel.ForEachAsync(items, options, (item, _) => TryProcessAsync(item));
        if (!faults.IsEmpty)
            throw new AggregateException(faults);

        async ValueTask TryProcessAsync(T item)
        {
            try
            {
                await process(item);
            }
            catch (Exception fault)
            {
                faults.Enqueue(fault);
            }
        }
    }
}
