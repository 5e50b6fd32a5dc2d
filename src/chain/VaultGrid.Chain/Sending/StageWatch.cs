namespace VaultGrid.Chain;

/// <summary>
/// Looks at a transaction until it has reached a stage or is conflicted. Outages and disputes of the nodes are waited out.
/// </summary>
internal sealed class StageWatch(TimeSpan interval, TimeProvider time)
{
    public async Task<Outcome<T>> UntilAsync<T>(
        Func<Task<Outcome<T>>> look,
        Func<T, TransactionStage> stageOf,
        TransactionStage until,
        TimeSpan patience,
        IProgress<T>? progress,
        CancellationToken cancellationToken
    )
        where T : class
    {
        var started = time.GetTimestamp();
        T? reported = null;
        while (true)
        {
            if ((await look()).Is(out var status, out var refusal))
            {
                if (!status.Equals(reported))
                    progress?.Report(reported = status);
                if (stageOf(status) >= until)
                    return status;
                refusal = new Refusal(
                    RefusalCode.ChainUnavailable,
                    $"the transaction is still {stageOf(status).ToString().ToLowerInvariant()} after {patience.TotalSeconds:0} seconds; it may yet become final"
                );
            }

            if (refusal.Code == RefusalCode.ChainMismatch || time.GetElapsedTime(started) >= patience)
                return refusal;
            await Task.Delay(interval, time, cancellationToken);
        }
    }
}
