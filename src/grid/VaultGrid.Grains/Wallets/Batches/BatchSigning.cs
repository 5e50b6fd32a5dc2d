using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Gets an account's EVM batches signed: files a batch's request, signs each approved payout, and closes the request after the last. Each
/// step starts from stored state, so any may be repeated after a crash.
/// </summary>
internal sealed class BatchSigning(
    WalletSigningRequests requests,
    AccountState state,
    StoredBatches batches,
    PaymentChecks checks,
    PaymentSigning signing,
    PaymentSending sending,
    TimeProvider time
)
{
    // The pause before a refused batch is retried without a new approval. Each attempt adds a line to the enclaves' audit logs.
    private static readonly TimeSpan Backoff = TimeSpan.FromMinutes(1);

    private readonly GrainLock _lock = new();

    // The batches with open signing requests, each with the request's row version and the time of the last complete attempt.
    private readonly Dictionary<BatchPlace, (long Version, DateTimeOffset At)?> _open = [];

    private long _verdicts;

    public bool HasOpenRequests => _open.Count > 0;

    /// <summary>Takes every batch as far as it can go.</summary>
    public Task AdvanceAsync(CancellationToken cancellationToken) =>
        _lock.TakeAsync(async () =>
        {
            foreach (var payout in state.Open.Where(IsWaiting).OrderBy(payment => payment.Number))
                _open.TryAdd(payout.Batch!, null);
            foreach (var batch in _open.Keys.ToList())
            {
                if (Waiting(batch).Count > 0)
                    await SignAsync(batch, cancellationToken);
                if (Waiting(batch).Count > 0)
                    continue;
                await requests.ExecuteAsync(batch.Request, cancellationToken);
                _open.Remove(batch);
            }

            return true;
        });

    /// <summary>Ensures that a batch's request is closed once no payout waits, even if a replay has finished the payouts.</summary>
    public void CloseWhenDone(BatchPlace batch) => _open.TryAdd(batch, null);

    /// <summary>Lets every batch be retried at once, because screeners' verdicts have arrived.</summary>
    public void ResetBackoff()
    {
        foreach (var batch in _open.Keys.ToList())
            _open[batch] = null;
        _verdicts++;
    }

    /// <summary>Files a batch's signing request. Idempotent. Returns why filing failed, or null.</summary>
    public async Task<Refusal?> FileAsync(string id, CancellationToken cancellationToken)
    {
        var batch = (await batches.FindAsync(id)).StillStored();
        _open.TryAdd(new BatchPlace(batch.Id, batch.RequestId, Carrier: null), null);
        var command = new SubmitRequest(batch.Request, batch.Document, batch.Caller);
        return (await requests.SubmitAsync(batch.RequestId, command, cancellationToken)).Refusal?.ToRefusal();
    }

    private static bool IsWaiting(Payment payout) => payout.Phase() is PaymentPhase.AwaitsBatch;

    private List<Payment> Waiting(BatchPlace batch) =>
        [.. state.Open.Where(payment => payment.Batch == batch && IsWaiting(payment)).OrderBy(payment => payment.Number)];

    private async Task SignAsync(BatchPlace batch, CancellationToken cancellationToken)
    {
        var record = await requests.FindAsync(batch.Request, cancellationToken);
        if (record.Report is null)
        {
            if (await FileAsync(batch.Id, cancellationToken) is { } unfiled)
                await state.ChangeAsync([.. Waiting(batch).Select(payout => (payout, payout.WaitingFor(unfiled)))]);
            return;
        }

        if (record.Report.IsRejected())
        {
            foreach (var some in Waiting(batch).Chunk(WalletLimits.Questions))
                await Task.WhenAll(some.Select(payout => signing.RejectPayoutAsync(payout, record.Report, cancellationToken)));
            return;
        }

        var (now, verdicts) = (time.GetUtcNow(), _verdicts);
        if (
            record is { Approvals.IsEmpty: true, HasLapsed: false }
            || (_open[batch] is { } last && last.Version == record.Version && now.IsWithin(Backoff, last.At))
        )
            return;

        var (approved, lacking) = (new List<Payment>(), new List<(Payment, Payment)>());
        foreach (var payout in Waiting(batch))
        {
            var candidate = new SigningCandidate(payout, payout.Versions[0], record.Approvals);
            if (await checks.BeforeSigningAsync(candidate, cancellationToken) is { } notReady)
                lacking.Add((payout, payout.WaitingFor(notReady)));
            else
                approved.Add(payout);
        }

        await state.ChangeAsync(lacking);
        foreach (var some in approved.Chunk(WalletLimits.Questions))
        {
            var answered = await Task.WhenAll(some.Select(payout => signing.SignPayoutAsync(payout, record.Approvals, cancellationToken)));
            await sending.SendAsync();
            if (answered.Contains(false))
                return;
        }

        _open[batch] = verdicts == _verdicts ? (record.Version, now) : null;
    }
}
