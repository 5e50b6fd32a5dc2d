using System.Collections.Concurrent;
using System.Diagnostics;
using VaultGrid.Client.Hosting;

namespace VaultGrid.LoadTest;

/// <summary>Follows each ordered payment to its end, and checks that it was paid once; or never, if it was refused.</summary>
/// <param name="wallet">Tells of the payments.</param>
/// <param name="payer">Signs those that the load has left halfway, which would hold up the account.</param>
/// <param name="account">The account that paid.</param>
/// <param name="patience">How long it waits while no payment ends.</param>
/// <param name="stop">Ends the waiting sooner.</param>
internal sealed class PaymentAudit(IWallet wallet, IOwnCallWallet payer, string account, TimeSpan patience, CancellationToken stop)
{
    private static readonly ParallelOptions Some = new() { MaxDegreeOfParallelism = 8 };
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan TellEvery = TimeSpan.FromSeconds(10);

    private readonly ConcurrentQueue<PaymentStatus> _paid = new();
    private readonly ConcurrentQueue<string> _faults = new();
    private long _lastProgress = Stopwatch.GetTimestamp();
    private int _signedLate;
    private int _paidUnanswered;

    private bool IsOutOfTime => stop.IsCancellationRequested || Stopwatch.GetElapsedTime(Volatile.Read(ref _lastProgress)) > patience;

    public async Task<PaymentCheck> RunAsync(IReadOnlyList<OrderedPayment> ordered, PayeeBalance? balance)
    {
        await using var telling = new Timer(_ => Tell(), null, TimeSpan.Zero, TellEvery);

        // Unsigned ones first: later nonces wait for them.
        await Parallel.ForEachAsync(ordered.Where(one => !one.IsSigned), Some, (one, _) => FinishAsync(one));
        await Parallel.ForEachAsync(ordered, Some, (one, _) => FollowAsync(one));

        foreach (var same in _paid.GroupBy(payment => payment.Nonce?.ToString(null, null) ?? payment.Hash).Where(same => same.Count() > 1))
            _faults.Enqueue($"{string.Join(" and ", same.Select(payment => payment.Id))} claim the same transaction or nonce");
        if (_faults.IsEmpty && balance is not null && await balance.FindDifferenceAsync(_paid.Count) is { } difference)
            _faults.Enqueue(difference);
        return new PaymentCheck(ordered.Count, _paid.Count, _paidUnanswered, _signedLate, balance is not null, [.. _faults]);

        void Tell() => Console.Error.WriteLine($"checking {ordered.Count} ids: {_paid.Count} are final");
    }

    // A refusal that may be repeated leaves open whether the payment is made.
    private static bool IsFinal(Refusal? refusal) => refusal?.Code.IsRetriable() is false;

    private async ValueTask FinishAsync(OrderedPayment one)
    {
        for (var refusal = one.Refusal; !IsOutOfTime; await Task.Delay(Pause, CancellationToken.None))
        {
            var asked = await wallet.GetPaymentAsync(account, one.Order.Id, CancellationToken.None);
            if (asked.Is(out var payment, out var unread) ? payment.State != PaymentStates.Unsigned : IsFinal(unread))
                return;
            if (payment is null)
                continue;
            if (IsFinal(refusal))
                _ = await wallet.CancelAsync(account, one.Order.Id, new() { FreeId = true }, CancellationToken.None);
            else if ((await payer.PayAsync(account, one.Order, CancellationToken.None)).Is(out payment, out refusal))
            {
                if (payment.State == PaymentStates.Unsigned)
                    continue;
                Interlocked.Increment(ref _signedLate);
                Volatile.Write(ref _lastProgress, Stopwatch.GetTimestamp());
                return;
            }
        }
    }

    private async ValueTask FollowAsync(OrderedPayment one)
    {
        var id = one.Order.Id;
        if (stop.IsCancellationRequested)
        {
            _faults.Enqueue(
                $"{id} is not checked{(one.IsSigned ? "" : $"; if it is unsigned, run 'vaultgrid wallet cancel {account} {id}'")}"
            );
            return;
        }

        for (; ; await Task.Delay(Pause, CancellationToken.None))
        {
            var asked = await wallet.GetPaymentAsync(account, id, CancellationToken.None);
            if (
                asked.Is(out var payment, out var refusal)
                    ? PaymentStates.IsEnd(payment.State)
                    : refusal.Code == RefusalCode.ResourceUnknown
            )
            {
                Judge(one, payment);
                return;
            }

            if (!IsOutOfTime)
                continue;
            var wayOut = payment?.State == PaymentStates.Unsigned ? $"; run 'vaultgrid wallet cancel {account} {id}'" : "";
            _faults.Enqueue($"{id} is still {payment?.State ?? "not found"}: {refusal?.Detail ?? payment?.Detail ?? "not final"}{wayOut}");
            return;
        }
    }

    private void Judge(OrderedPayment one, PaymentStatus? payment)
    {
        Volatile.Write(ref _lastProgress, Stopwatch.GetTimestamp());
        var isPaid = payment?.State == PaymentStates.Final;
        if (isPaid)
            _paid.Enqueue(payment!);
        if (isPaid && !one.IsSigned)
            Interlocked.Increment(ref _paidUnanswered);
        if (one.IsSigned && !isPaid)
            _faults.Enqueue($"{one.Order.Id} was signed, and is {payment?.State ?? "unknown to the wallet"} {payment?.Detail}".TrimEnd());
        if (isPaid && IsFinal(one.Refusal))
            _faults.Enqueue($"{one.Order.Id} was refused with {one.Refusal!.Code.Name()}, and is paid");
    }
}

/// <summary>What has become of a run's payments.</summary>
/// <param name="Ordered">How many ids were ordered.</param>
/// <param name="Paid">How many of them are final.</param>
/// <param name="PaidUnanswered">How many of those had ended in a refusal that leaves the outcome open, such as a lost answer.</param>
/// <param name="SignedLate">How many the load had left halfway, so that later ones waited until its end.</param>
/// <param name="OnChain">True where a node of the chain was asked too; otherwise this is the wallet's word.</param>
/// <param name="Faults">Empty where each id that was accepted was paid once.</param>
internal sealed record PaymentCheck(int Ordered, int Paid, int PaidUnanswered, int SignedLate, bool OnChain, IReadOnlyList<string> Faults);
