using System.Threading.RateLimiting;
using VaultGrid.Client.Operations;

namespace VaultGrid.Relay;

/// <summary>
/// How much is admitted: at once and by rate for each caller (<c>caller.rate</c>), and at once for all (<c>grid.overloaded</c>). Nothing is
/// queued:
/// whoever is too much is told so at once, with a time to come back. Calls that only read are counted apart from those that give the grid
/// work, so they pass by them.
/// </summary>
internal sealed class CallerLimits : IDisposable
{
    private static readonly Admission Overloaded = new(
        new Refusal(RefusalCode.GridOverloaded, "the relay has as many requests under way as it takes: come back later"),
        TimeSpan.FromSeconds(1)
    );

    private readonly PartitionedRateLimiter<bool> _all;
    private readonly PartitionedRateLimiter<(string Account, bool IsWork)> _rate;
    private readonly PartitionedRateLimiter<(string Account, bool IsWork)> _atOnce;
    private readonly Backlog? _backlog;

    public CallerLimits(RelayOptions options, TimeProvider time)
    {
        // A relay in front of another can't tell a long way from a busy grid: the last one does.
        var limits = options.Limits;
        _backlog = options is { Upstream: null, Channel: null } ? new Backlog(limits, time) : null;
        Payments = new TakenPayments(limits, time);
        _all = AtOnce<bool>(limits.ConcurrentRequests);
        _rate = PartitionedRateLimiter.Create<(string, bool), (string, bool)>(account =>
            RateLimitPartition.GetTokenBucketLimiter(account, _ => new()
                {
                    TokenLimit = limits.BurstPerCaller,
                    TokensPerPeriod = limits.RequestsPerSecondPerCaller,
                    ReplenishmentPeriod = TimeSpan.FromSeconds(1),
                    QueueLimit = 0,
                })
        );
        _atOnce = AtOnce<(string, bool)>(limits.ConcurrentRequestsPerCaller);
    }

    public TakenPayments Payments { get; }

    public Admission Admit(Caller caller, bool isWork, PaymentStep step)
    {
        var account = caller.ToString();
        if (step is PaymentStep.Call or PaymentStep.End && Payments.Redeem(account, step) is { } owed)
            return new Admission(owed, null, null);
        if (step == PaymentStep.Order && Payments.IsBehind)
            return Overloaded;

        var rate = _rate.AttemptAcquire((account, isWork));
        if (!rate.IsAcquired)
        {
            var after = rate.TryGetMetadata(MetadataName.RetryAfter, out var asked) ? asked : TimeSpan.FromSeconds(1);
            rate.Dispose();
            return new Admission(
                new Refusal(RefusalCode.CallerRate, "this caller asks faster than it may: wait as Retry-After says"),
                after
            );
        }

        rate.Dispose();
        var own = _atOnce.AttemptAcquire((account, isWork));
        if (!own.IsAcquired)
        {
            own.Dispose();
            return new Admission(
                new Refusal(RefusalCode.CallerRate, "this caller has too many requests under way: wait for some to end"),
                TimeSpan.FromSeconds(1)
            );
        }

        var all = _all.AttemptAcquire(isWork);

        // The end of a payment that another relay has taken.
        if (all.IsAcquired && (!isWork || _backlog is null || step == PaymentStep.End))
            return new Admission(own, all, null);
        if (all.IsAcquired && _backlog?.Enter(account) is { } place)
            return new Admission(own, all, place);

        all.Dispose();
        own.Dispose();
        return Overloaded;
    }

    public void Dispose()
    {
        _all.Dispose();
        _rate.Dispose();
        _atOnce.Dispose();
    }

    private static PartitionedRateLimiter<TKey> AtOnce<TKey>(int limit)
        where TKey : notnull =>
        PartitionedRateLimiter.Create<TKey, TKey>(key =>
            RateLimitPartition.GetConcurrencyLimiter(key, _ => new() { PermitLimit = limit, QueueLimit = 0 })
        );
}
