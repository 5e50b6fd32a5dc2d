using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Brings an account's batches on an EVM chain to their signatures: files the request, has each payout signed once it has its approvals,
/// and closes the request after the last. Each step starts from what is stored, so any may be repeated after a crash.
/// </summary>
internal sealed class BatchSigning(
    WalletRequests requests,
    AccountState ledger,
    PaymentSigning signing,
    PaymentSending sending,
    TimeProvider time
)
{
    // Without a new approval only time helps: a delay of the rules, a limit that is used up. Each try is a line of the audit log.
    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(1);

    private readonly GrainLock _lock = new();

    // The batches whose requests are open, each with the version of its request's row at the last whole try.
    private readonly Dictionary<BatchPlace, (long Version, DateTimeOffset At)?> _open = [];

    private long _verdicts;

    public bool HasOpenRequests => _open.Count > 0;

    /// <summary>Takes every batch as far as it can go.</summary>
    public Task AdvanceAsync(CancellationToken cancellationToken) =>
        _lock.TakeAsync(async () =>
        {
            foreach (var payout in ledger.Open.Where(IsWaiting).OrderBy(payment => payment.Number))
                _open.TryAdd(payout.Batch!, null);
            foreach (var batch in _open.Keys.ToList())
            {
                if (Waiting(batch).Count > 0)
                    await SignAsync(batch, cancellationToken);
                if (Waiting(batch).Count > 0)
                    continue;
                await requests.GrainOf(batch.Request).ExecuteAsync(cancellationToken);
                _open.Remove(batch);
            }

            return true;
        });

    /// <summary>Has a batch's request closed once none of its payouts waits, though they have ended without this.</summary>
    public void Follow(BatchPlace batch) => _open.TryAdd(batch, null);

    /// <summary>Has every batch tried again at once: verdicts have come.</summary>
    public void Reconsider()
    {
        foreach (var batch in _open.Keys.ToList())
            _open[batch] = null;
        _verdicts++;
    }

    /// <summary>Files a batch's request, unless it is filed. Answers why it could not be, if it could not.</summary>
    public async Task<Refusal?> FileAsync(string id, CancellationToken cancellationToken)
    {
        var batch = (await ledger.FindBatchAsync(id)).StillStored();
        _open.TryAdd(new BatchPlace(batch.Id, batch.RequestId, Carrier: null), null);
        var command = new SubmitRequest(batch.Request, batch.Document, batch.Caller);
        return (await requests.SubmitAsync(batch.RequestId, command, cancellationToken)).Refusal?.ToRefusal();
    }

    private static bool IsWaiting(Payment payout) => payout.Phase() is PaymentPhase.AwaitsBatch;

    private List<Payment> Waiting(BatchPlace batch) =>
        [.. ledger.Open.Where(payment => payment.Batch == batch && IsWaiting(payment)).OrderBy(payment => payment.Number)];

    private async Task SignAsync(BatchPlace batch, CancellationToken cancellationToken)
    {
        var record = await requests.FindAsync(batch.Request, cancellationToken);
        if (record.Report is null)
        {
            if (await FileAsync(batch.Id, cancellationToken) is { } unfiled)
                await ledger.ChangeAsync([.. Waiting(batch).Select(payout => (payout, payout with { Detail = unfiled.Detail }))]);
            return;
        }

        if (record.Report.IsRejected())
        {
            foreach (var some in Waiting(batch).Chunk(WalletLimits.Questions))
                await Task.WhenAll(some.Select(payout => signing.EndItemAsync(payout, record.Report, cancellationToken)));
            return;
        }

        var (now, verdicts) = (time.GetUtcNow(), _verdicts);
        if (
            record is { Approvals.IsEmpty: true, HasLapsed: false }
            || (_open[batch] is { } last && last.Version == record.Version && now.IsWithin(Pause, last.At))
        )
            return;

        var (approved, lacking) = (new List<Payment>(), new List<(Payment, Payment)>());
        foreach (var payout in Waiting(batch))
        {
            if (await signing.LackAsync(payout, record.Approvals, cancellationToken) is { } lack)
                lacking.Add((payout, payout with { Detail = lack }));
            else
                approved.Add(payout);
        }

        await ledger.ChangeAsync(lacking);
        foreach (var some in approved.Chunk(WalletLimits.Questions))
        {
            var answered = await Task.WhenAll(some.Select(payout => signing.SignItemAsync(payout, record.Approvals, cancellationToken)));
            await sending.SendAsync();
            if (answered.Contains(false))
                return;
        }

        _open[batch] = verdicts == _verdicts ? (record.Version, now) : null;
    }
}
