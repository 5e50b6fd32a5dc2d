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

        // In rounds, so that no stuck id keeps another from being read. Unsigned ones come first: later nonces wait for them.
        var open = ordered.OrderBy(one => one.IsSigned).Select(one => new Followed(one)).ToList();
        while (open.Count > 0 && !IsOutOfTime)
        {
            var begun = Stopwatch.GetTimestamp();
            await Parallel.ForEachAsync(open, Some, (one, _) => FollowAsync(one));
            open.RemoveAll(one => one.HasEnded);
            if (open.Count > 0)
                await Task.Delay(Pause + Stopwatch.GetElapsedTime(begun), stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        foreach (var one in open)
        {
            var wayOut = one.IsSigned ? "" : $"; if it is unsigned, run 'vaultgrid wallet cancel {account} {one.Order.Id}'";
            _faults.Enqueue($"{one.Order.Id} is {one.LastSeen}{wayOut}");
        }

        foreach (var same in _paid.GroupBy(payment => payment.Nonce?.ToString(null, null) ?? payment.Hash).Where(same => same.Count() > 1))
            _faults.Enqueue($"{string.Join(" and ", same.Select(payment => payment.Id))} claim the same transaction or nonce");
        if (_faults.IsEmpty && balance is not null && await balance.FindDifferenceAsync(_paid.Count) is { } difference)
            _faults.Enqueue(difference);
        return new PaymentCheck(ordered.Count, _paid.Count, _paidUnanswered, _signedLate, balance is not null, [.. _faults]);

        void Tell() => Console.Error.WriteLine($"checking {ordered.Count} ids: {_paid.Count} are final");
    }

    // A refusal that may be repeated leaves open whether the payment is made.
    private static bool IsFinal(Refusal? refusal) => refusal?.Code.IsRetriable() is false;

    private async ValueTask FollowAsync(Followed one)
    {
        if (IsOutOfTime)
            return;
        if (!(await wallet.GetPaymentAsync(account, one.Order.Id, CancellationToken.None)).Is(out var payment, out var unread))
        {
            one.LastSeen = $"not read: {unread.Detail}";
            if (unread.Code == RefusalCode.ResourceUnknown)
                Judge(one, null);
            return;
        }

        one.LastSeen = $"still {payment.State}: {payment.Detail ?? "not final"}";
        if (PaymentStates.IsEnd(payment.State))
            Judge(one, payment);
        else if (payment.State == PaymentStates.Unsigned && !one.IsSigned)
            await FinishAsync(one);
    }

    private async Task FinishAsync(Followed one)
    {
        if (IsFinal(one.Refusal))
        {
            _ = await wallet.CancelAsync(account, one.Order.Id, new() { FreeId = true }, CancellationToken.None);
            return;
        }

        var paid = await payer.PayAsync(account, one.Order, CancellationToken.None);
        one.Refusal = paid.Refusal;
        if (!paid.Is(out var payment, out _) || payment.State == PaymentStates.Unsigned)
            return;
        one.IsSigned = true;
        Interlocked.Increment(ref _signedLate);
        Volatile.Write(ref _lastProgress, Stopwatch.GetTimestamp());
    }

    private void Judge(Followed one, PaymentStatus? payment)
    {
        one.HasEnded = true;
        Volatile.Write(ref _lastProgress, Stopwatch.GetTimestamp());
        var isPaid = payment?.State == PaymentStates.Final;
        if (isPaid)
            _paid.Enqueue(payment!);
        if (isPaid && !one.IsSigned)
            Interlocked.Increment(ref _paidUnanswered);
        if (!isPaid && (one.IsSigned || payment?.State == PaymentStates.Reverted))
            _faults.Enqueue($"{one.Order.Id} was signed, and is {payment?.State ?? "unknown to the wallet"} {payment?.Detail}".TrimEnd());
        if (isPaid && IsFinal(one.Refusal))
            _faults.Enqueue($"{one.Order.Id} was refused with {one.Refusal!.Code.Name()}, and is paid");
    }

    private sealed class Followed(OrderedPayment ordered)
    {
        public PaymentOrder Order => ordered.Order;

        public bool IsSigned { get; set; } = ordered.IsSigned;

        public Refusal? Refusal { get; set; } = ordered.Refusal;

        public string LastSeen { get; set; } = "not checked";

        public bool HasEnded { get; set; }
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
