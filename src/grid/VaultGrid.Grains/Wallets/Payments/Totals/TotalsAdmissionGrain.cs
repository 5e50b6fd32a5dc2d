using Orleans.Concurrency;

namespace VaultGrid.Grains.Wallets;

/// <inheritdoc cref="ITotalsAdmissionGrain"/>
/// <remarks>It also has the holders pool their counts in the background, so that little is unpooled when one of them fails.</remarks>
[Reentrant]
internal sealed class TotalsAdmissionGrain(WalletTotals totals, TimeProvider time) : Grain, ITotalsAdmissionGrain
{
    private static readonly TimeSpan DoubtPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan DoubtPatience = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PoolAfter = TimeSpan.FromMilliseconds(500);

    // While a holder is away, or payments keep coming.
    private static readonly TimeSpan PoolAgainAfter = TimeSpan.FromSeconds(5);

    private readonly AdmissionBook _book = new(time);
    private readonly SharedCall<bool> _reading = new();
    private IGrainTimer? _pooling;

    public async Task<TotalsVerdict> AdmitAsync(TotalsClaim claim, CancellationToken cancellationToken)
    {
        if (_book.TryAdmitWithoutReading(claim))
            return AdmissionBook.Admitted;
        try
        {
            for (var began = time.GetTimestamp(); ; await Task.Delay(DoubtPause, time, cancellationToken))
            {
                if (!await ReadAsync(claim.Cluster, claim.KeyId))
                    return AdmissionBook.Admitted;
                var verdict = _book.Decide(claim);
                if (verdict.Refusal?.ToRefusal().Code != RefusalCode.GridUnavailable || time.GetElapsedTime(began) > DoubtPatience)
                    return verdict;
            }
        }
        finally
        {
            _book.LeaveQueue(claim.Payment);
        }
    }

    public Task SettleAsync(string payment, CancellationToken cancellationToken)
    {
        _book.Settle(payment);
        SchedulePooling();
        return Task.CompletedTask;
    }

    public Task NoticeNewHoldersAsync(ClusterId cluster, KeyId name, CancellationToken cancellationToken) => ReadAsync(cluster, name);

    // False where the key can't be read.
    private Task<bool> ReadAsync(ClusterId cluster, KeyId name)
    {
        return _reading.RunAsync(ReadNowAsync, Freshness.StartedAfterNow);

        async Task<bool> ReadNowAsync()
        {
            var hash = Hash256.Parse(this.GetPrimaryKeyString());
            if (!(await WalletKey.FindAsync(GrainFactory, cluster, name, hash, _book.Key, CancellationToken.None)).Is(out var key, out _))
                return false;
            await _book.ReadAsync(key, () => totals.ReadAsync(key, CancellationToken.None));
            SchedulePooling();
            return true;
        }
    }

    private void SchedulePooling()
    {
        if (_pooling is null && _book.IsWorthPooling)
            _pooling = this.RegisterGrainTimer(PoolAsync, new GrainTimerCreationOptions(PoolAfter, PoolAgainAfter) { Interleave = true });
    }

    private async Task PoolAsync(CancellationToken cancellationToken)
    {
        if (_book.IsTurnTaken)
            return;
        try
        {
            var key = _book.Key!;
            await _book.WhilePoolingAsync(() => totals.PoolAsync(key, cancellationToken));
            var isRead = await ReadAsync(key.Clusters[0], key.Policy.KeyId);
            if (isRead && _book.IsWorthPooling)
                return;
            _pooling!.Dispose();
            _pooling = null;
        }
        catch (Exception exception) when (exception.MayPass())
        {
            // The timer tries again.
        }
    }
}
