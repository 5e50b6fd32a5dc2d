namespace VaultGrid.Silo.Storage;

/// <summary>
/// Serves all who wait with one trip to the database. One group is under way at a time, and who comes meanwhile is in the next: a caller
/// alone waits for nobody, and the more there are, the less each costs.
/// </summary>
/// <param name="time">Measures how long a trip takes.</param>
/// <param name="serve">Answers a group, each in its place. What it throws, the whole group hears.</param>
internal sealed class Grouped<TAsked, TAnswer>(TimeProvider time, Func<IReadOnlyList<TAsked>, Task<TAnswer[]>> serve) : IThreadPoolWorkItem
{
    private const int LargestGroup = 512;
    private const int MostBytes = 4 << 20;

    // A trip that waits for a lock, or on a dead connection, holds up the others no longer.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly Queue<Waiting> _waiting = new();
    private bool _isServing;

    /// <param name="asked">What is wanted.</param>
    /// <param name="bytes">How much it adds to a group.</param>
    public Task<TAnswer> AskAsync(TAsked asked, int bytes = 0)
    {
        var waiting = new Waiting(asked, bytes);
        lock (_gate)
        {
            _waiting.Enqueue(waiting);
            if (_isServing)
                return waiting.Task;
            _isServing = true;
        }

        ServeNext();
        return waiting.Task;
    }

    void IThreadPoolWorkItem.Execute() => _ = ServeAsync();

    // Behind the work that waits for a thread, which often brings more; and outside of any caller's grain and trace.
    private void ServeNext() => ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);

    private async Task ServeAsync()
    {
        await AnswerAsync(Take()).WaitAsync(Patience, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (_gate)
        {
            _isServing = _waiting.Count > 0;
            if (!_isServing)
                return;
        }

        ServeNext();
    }

    private async Task AnswerAsync(List<Waiting> group)
    {
        try
        {
            var answers = await serve(group.ConvertAll(waiting => waiting.Asked));
            for (var at = 0; at < group.Count; at++)
                group[at].SetResult(answers[at]);
        }
        catch (Exception failure)
        {
            foreach (var waiting in group)
                waiting.TrySetException(failure);
        }
    }

    private List<Waiting> Take()
    {
        var group = new List<Waiting>();
        lock (_gate)
        {
            for (var bytes = 0; bytes < MostBytes && group.Count < LargestGroup && _waiting.TryDequeue(out var next); bytes += next.Bytes)
                group.Add(next);
        }

        return group;
    }

    private sealed class Waiting(TAsked asked, int bytes)
        : TaskCompletionSource<TAnswer>(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        public TAsked Asked => asked;

        public int Bytes => bytes;
    }
}
