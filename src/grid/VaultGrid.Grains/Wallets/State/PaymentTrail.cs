using System.Diagnostics;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Lets an operator follow a payment by its id. Each committed move gets a log line, and a span for the state that the payment has left.
/// The spans belong to the trace of the order, as long as this silo remembers that trace.
/// </summary>
public sealed partial class PaymentTrail(WalletMetrics metrics, TimeProvider time, ILogger<PaymentTrail> logger)
{
    private const int TracedPayments = 65_536;

    private static readonly ActivitySource Source = new(WalletMetrics.Name);

    private readonly RecentlyUsed<(string Account, string Id), Traced> _traced = new(TracedPayments);

    /// <summary>Names the payment on the span of the running call. The first call is the order, and later calls link to it.</summary>
    internal void OnCall(string account, string id)
    {
        if (Activity.Current is not { } call)
            return;
        var order = _traced.GetOrAdd((account, id), new(call.Context, Since: null)).Order;
        if (order != call.Context && order != default)
            call.AddLink(new(order));
        Tag(call, account, id);
    }

    /// <summary>Tells of a stored payment, whose earlier version is <paramref name="before"/> unless it is new or had ended.</summary>
    internal void OnCommitted(Payment? before, Payment after)
    {
        if (before?.State != after.State)
        {
            metrics.CountPayment(before, after);
            if (Source.HasListeners())
                TraceMove(before, after);
        }

        if (logger.IsEnabled(LogLevel.Information) && Move.Of(after) is var move && (before is null || move != Move.Of(before)))
            LogMove(logger, after.Id, after.Account, move);
    }

    private static Activity? Tag(Activity? span, string account, string id) =>
        span?.SetTag("vaultgrid.account", account).SetTag("vaultgrid.payment", id);

    private void TraceMove(Payment? before, Payment after)
    {
        var (key, now) = ((after.Account, after.Id), time.GetUtcNow());
        var traced = _traced.Find(key) ?? new(default, Since: null);
        if (after.HasEnded())
            _traced.TryRemove(key, out _);
        else
            _traced.Set(key, traced with { Since = now });
        if (before is null)
            return;

        // A commit is shared by many calls, so the running call's span is not this span's parent.
        var running = Activity.Current;
        Activity.Current = null;
        var name = $"payment {before.State.Name()}";
        using (var span = Source.StartActivity(name, ActivityKind.Internal, traced.Order, startTime: traced.Since ?? before.Changed))
        {
            Tag(span, after.Account, after.Id)
                ?.SetTag("vaultgrid.payment.next", after.State.Name())
                .SetTag("vaultgrid.block", (long?)after.Receipt?.BlockNumber)
                .SetEndTime(now.UtcDateTime);
        }

        Activity.Current = running;
    }

    [LoggerMessage(EventId = 7110, Level = LogLevel.Information, Message = "Payment {Payment} of account {Account} is {Move}")]
    private static partial void LogMove(ILogger logger, string payment, string account, Move move);

    /// <summary>A payment's order, and when the payment came into its state.</summary>
    private sealed record Traced(ActivityContext Order, DateTimeOffset? Since);

    /// <summary>What a line says of a payment. It has no payee, amount or purpose.</summary>
    private readonly record struct Move(PaymentState State, string? Transaction, ulong? Block, string? Reason)
    {
        public static Move Of(Payment payment) =>
            new(
                payment.State,
                payment.Receipt?.Hash ?? payment.LastSigned()?.Hash,
                payment.Receipt?.BlockNumber,
                (payment.HasEnded() ? payment.Reason : payment.WaitReason()) is { Kind: not ReasonKind.InProgress } why ? why.Name : null
            );

        public override string ToString() =>
            State.Name()
            + (Transaction is null ? "" : $", transaction {Transaction}")
            + (Block is null ? "" : $", block {Block}")
            + (Reason is null ? "" : $", reason {Reason}");
    }
}
