using System.Collections.Concurrent;
using System.Diagnostics;
using VaultGrid.Client.Hosting;

namespace VaultGrid.LoadTest;

/// <summary>Follows each ordered payment into a block, and checks that it was paid once; or never, if it was refused.</summary>
/// <param name="wallet">Tells of the payments.</param>
/// <param name="payer">Finishes those that the load has left unsigned, which would hold up the account.</param>
/// <param name="account">The account that paid.</param>
/// <param name="patience">How long it waits while no payment ends.</param>
internal sealed class PaymentAudit(IWallet wallet, IOwnCallWallet payer, string account, TimeSpan patience)
{
    private const int AtOnce = 8;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    private readonly ConcurrentQueue<PaymentStatus> _paid = new();
    private readonly ConcurrentQueue<string> _faults = new();
    private long _lastEnd = Stopwatch.GetTimestamp();

    public async Task<PaymentCheck> RunAsync(IReadOnlyList<OrderedPayment> ordered, PayeeBalance? balance)
    {
        await Console.Error.WriteLineAsync($"checking {ordered.Count} payments");
        var some = new ParallelOptions { MaxDegreeOfParallelism = AtOnce };

        // Unsigned ones first: later nonces wait for them.
        await Parallel.ForEachAsync(ordered.Where(one => !one.IsSigned), some, (one, _) => FollowAsync(one, untilMined: false));
        if (_faults.IsEmpty)
            await Parallel.ForEachAsync(ordered, some, (one, _) => FollowAsync(one, untilMined: true));

        foreach (var same in _paid.GroupBy(payment => payment.Nonce?.ToString(null, null) ?? payment.Hash).Where(same => same.Count() > 1))
            _faults.Enqueue($"{string.Join(" and ", same.Select(payment => payment.Id))} claim the same transaction or nonce");
        if (_faults.IsEmpty && balance is not null && await balance.FindDifferenceAsync(_paid.Count) is { } difference)
            _faults.Enqueue(difference);
        return new PaymentCheck(ordered.Count, _paid.Count, balance is not null, [.. _faults]);
    }

    private async ValueTask FollowAsync(OrderedPayment one, bool untilMined)
    {
        var id = one.Order.Id;
        while (true)
        {
            var asked = await wallet.GetPaymentAsync(account, id, CancellationToken.None);
            var payment = asked.Is(out var found, out var refusal) ? found : null;
            if (payment is { State: PaymentStates.Unsigned })
                refusal = (await payer.PayAsync(account, one.Order, CancellationToken.None)).Refusal;
            else if (payment is null ? refusal!.Code == RefusalCode.ResourceUnknown : !untilMined || HasEnded(payment))
            {
                if (untilMined)
                    Judge(one, payment);
                Volatile.Write(ref _lastEnd, Stopwatch.GetTimestamp());
                return;
            }

            if (Stopwatch.GetElapsedTime(Volatile.Read(ref _lastEnd)) > patience)
            {
                _faults.Enqueue($"{id} is {payment?.State ?? "not found"}: {refusal?.Detail ?? payment?.Detail ?? "in no block yet"}");
                return;
            }

            await Task.Delay(Pause);
        }
    }

    private static bool HasEnded(PaymentStatus payment) => payment.State == PaymentStates.Included || PaymentStates.IsEnd(payment.State);

    // A refusal that may be repeated leaves open whether the payment was made.
    private void Judge(OrderedPayment one, PaymentStatus? payment)
    {
        var isPaid = payment?.State is PaymentStates.Final or PaymentStates.Included;
        if (isPaid)
            _paid.Enqueue(payment!);
        if (one.IsSigned && !isPaid)
            _faults.Enqueue($"{one.Order.Id} was signed, and is {payment?.State ?? "unknown to the wallet"} {payment?.Detail}".TrimEnd());
        if (isPaid && one.Refusal is { } refusal && !refusal.Code.IsRetriable())
            _faults.Enqueue($"{one.Order.Id} was refused with {refusal.Code.Name()}, and is paid");
    }
}

/// <summary>What has become of a run's payments.</summary>
/// <param name="Ordered">How many ids were ordered.</param>
/// <param name="Paid">How many of them are in a block.</param>
/// <param name="OnChain">True where a node of the chain was asked too; otherwise this is the wallet's word.</param>
/// <param name="Faults">Empty where each id that was accepted was paid once.</param>
internal sealed record PaymentCheck(int Ordered, int Paid, bool OnChain, IReadOnlyList<string> Faults);
