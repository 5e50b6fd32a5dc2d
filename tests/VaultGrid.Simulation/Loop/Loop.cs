namespace VaultGrid.Simulation;

/// <summary>
/// The thread pool, cut down to one thread. Grain turns, <c>Task.Run</c> and continuations all end there, so they have one order.
/// </summary>
internal static class Loop
{
    /// <summary>True in a process that <c>eng/on-loop</c> has started.</summary>
    public static bool IsOn
    {
        get
        {
            ThreadPool.GetMaxThreads(out var workers, out _);
            return workers == 1;
        }
    }

    /// <summary>Holds the loop until a real thread is done. <c>Task.Wait</c> would reorder the pool's queues whenever it blocks.</summary>
    public static void Block(Task work)
    {
        if (!work.IsCompleted)
            ((IAsyncResult)work).AsyncWaitHandle.WaitOne();
    }
}
