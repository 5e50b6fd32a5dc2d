namespace VaultGrid.Client;

/// <summary>Waiting for a batch. It goes on whether anybody waits or not.</summary>
public static class BatchWaiting
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(3);

    /// <summary>
    /// Asks until every payout has come as far as a state, has ended, or is <c>unknown</c>. A grid that is away meanwhile is waited for.
    /// </summary>
    /// <param name="wallet">The wallet.</param>
    /// <param name="batch">The batch as it was seen last.</param>
    /// <param name="until"><c>signed</c>, <c>sent</c>, <c>included</c> or <c>final</c>.</param>
    /// <param name="progress">Told when a payout's state has changed.</param>
    /// <param name="cancellationToken">Ends the wait, not the batch.</param>
    /// <returns>The batch: look at the state of each payout.</returns>
    public static async Task<Outcome<BatchStatus>> WaitAsync(
        this IWallet wallet,
        BatchStatus batch,
        string until,
        IProgress<BatchStatus>? progress,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(wallet);
        ArgumentNullException.ThrowIfNull(batch);
        var earlier = PaymentWaiting.StatesBefore(until);
        var pause = FirstPause;
        while (batch.Payouts.Any(payout => earlier.Contains(payout.State)))
        {
            await Task.Delay(pause, cancellationToken).ConfigureAwait(false);
            pause = TimeSpan.FromTicks(Math.Min(pause.Ticks * 3 / 2, LongestPause.Ticks));
            var answer = await wallet.GetBatchAsync(batch.Account, batch.Id, cancellationToken).ConfigureAwait(false);
            if (!answer.Is(out var now, out var refusal))
            {
                if (refusal.Code.IsRetriable())
                    continue;
                return refusal;
            }

            if (!now.Payouts.Select(payout => payout.State).SequenceEqual(batch.Payouts.Select(payout => payout.State)))
                progress?.Report(now);
            batch = now;
        }

        return batch;
    }
}
