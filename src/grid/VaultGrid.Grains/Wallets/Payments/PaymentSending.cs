using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Broadcasts an account's signed transactions, by nonce or else oldest first. A transaction is sent only once the database and the ledger
/// have it, and is then resent unchanged as often as needed. New transactions never wait for resent ones.
/// A freeze holds back all that no node has, and a stop all but a cancellation.
/// </summary>
internal sealed partial class PaymentSending(
    ILedger ledger,
    PayoutEntries entries,
    IChainAccount onChain,
    AccountState state,
    FreezeHold hold,
    TimeSpan pollInterval,
    TimeProvider time
)
{
    // A short queue of transactions is broadcast and recorded one by one, and a longer queue in groups.
    private const int Few = 4,
        MostAtOnce = 16;

    // Transactions are broadcast in parallel only to nodes slower than this, because some nodes strand one that arrives out of order.
    private static readonly TimeSpan SlowNodeLatency = TimeSpan.FromMilliseconds(10);

    // Signatures are made side by side and broadcast in turn, so callers who never waited would outrun the broadcasts.
    private const int Backlog = Few * MostAtOnce;

    // The longest that a caller waits for the result of its broadcast, or for a backlog to shrink.
    private static readonly TimeSpan CallerTimeout = TimeSpan.FromSeconds(2);

    // Stands for the answer to a transaction that a freeze has kept back at the last moment. It is not recorded.
    private static readonly SendAnswer NotOffered = new(SendVerdict.Unknown, "it was not offered");

    private readonly Dictionary<string, (long At, int Times)> _tried = [];
    private readonly HashSet<string> _logged = [];
    private TaskCompletionSource _progress = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly SharedCall _sending = new();
    private TimeSpan? _lowestLatency;

    /// <summary>Starts broadcasting the new transactions. Waits briefly for the result, unless the queue is long.</summary>
    public async Task SendAsync()
    {
        if (Unsent() is not [_, ..] unsent)
            return;
        var sending = _sending.RunAsync(SendAllAsync, Freshness.InFlight);
        if (unsent.Count <= Few)
            await UntilTriedAsync().EndsWithinAsync(CallerTimeout, time, CancellationToken.None);
        if (sending.IsCompleted)
            await sending;

        async Task UntilTriedAsync()
        {
            while (!sending.IsCompleted && Unsent().Select(TransactionHashOf).Intersect(unsent.Select(TransactionHashOf)).Any())
                await _progress.Task;
        }
    }

    /// <summary>Stops the signed payments to removed payees, also those whose turn has not come.</summary>
    public Task StopRemovedAsync() => hold.StopRemovedAsync(state.Open);

    /// <summary>Waits briefly while many transactions are still to be broadcast.</summary>
    public async Task WhileBackloggedAsync()
    {
        var begun = time.GetTimestamp();
        while (IsBacklogged() && CallerTimeout - time.GetElapsedTime(begun) is { Ticks: > 0 } left)
            await _progress.Task.EndsWithinAsync(left, time, CancellationToken.None);

        bool IsBacklogged() => _sending.Latest is { IsCompleted: false } && state.Open.Count(IsUnsent) > Backlog;
    }

    /// <summary>Appends to the ledger a transaction that was mined before the wallet sent it, as when its signer sent it.</summary>
    public Task<Refusal?> AppendMinedToLedgerAsync(Payment payment, string hash) =>
        AppendToLedgerAsync(payment.State == PaymentState.AwaitsNode ? [payment] : [], _ => hash);

    private static string TransactionHashOf(Payment payment) => payment.LastSigned()!.Hash!;

    // The cancellation is signed when the freeze is lifted, and must then reach the nodes first.
    private static bool IsCancelledInFreeze(Payment payment) =>
        payment is { State: PaymentState.AwaitsNode, Reason.Kind: ReasonKind.Frozen } && payment.Pending() is { Cancels: true };

    // No block takes what is behind a withheld nonce, and once nodes have it, nobody can hold it back. A cancellation must get there.
    private static List<Payment> Without(List<Payment> queue, Predicate<Payment> isWithheld)
    {
        var first = queue.Find(payment => payment.State == PaymentState.AwaitsNode && isWithheld(payment))?.Nonce;
        return queue.FindAll(payment =>
            !isWithheld(payment) && !(payment.Nonce > first && payment.State == PaymentState.AwaitsNode && !payment.LastSigned()!.Cancels)
        );
    }

    private List<Payment> Sendable()
    {
        var firstUnsigned = onChain.FirstUnsignedNonce();
        var signed = state.Open.Where(payment => payment.CanBeSent() && !(payment.Nonce > firstUnsigned));
        return Without([.. signed.OrderBy(payment => payment.Nonce).ThenBy(payment => payment.Number)], IsWithheld);

        static bool IsWithheld(Payment payment) => IsCancelledInFreeze(payment) || payment.IsStopped();
    }

    private bool IsUnsent(Payment payment) => payment.State == PaymentState.AwaitsNode && !_tried.ContainsKey(TransactionHashOf(payment));

    private List<Payment> Unsent() => state.Open.Any(IsUnsent) ? Sendable().FindAll(IsUnsent) : [];

    private int BroadcastGroupSize(int queued) => onChain is INonceAccount ? Math.Clamp(queued / Few, 1, MostAtOnce) : 1;

    // The broadcast queue is recomputed for each step, so a fee replacement of the first payment goes before a long queue behind it.
    private async Task SendAllAsync()
    {
        try
        {
            while (state.Open.Any(IsUnsent) && Sendable() is var queue && queue.Exists(IsUnsent))
            {
                var isHeld = await hold.ApplyAsync(queue);
                if (Without(Sendable(), isHeld).FindAll(IsUnsent) is not [_, ..] unsent)
                    return;
                var isLogged = await AppendToLedgerAsync(unsent);
                if (!isLogged)
                    return;

                var some = unsent[..BroadcastGroupSize(unsent.Count)];
                var answers = await BroadcastAsync(some);
                if (answers.TrueForAll(answer => ReferenceEquals(answer, NotOffered)))
                    return;

                // After a time-out, the rest of the queue is not tried: each transaction would time out as well.
                if (answers.Find(answer => answer.Verdict == SendVerdict.Unknown) is { } silence)
                    answers.AddRange(Enumerable.Repeat(silence, unsent.Count - some.Count));
                await RecordBroadcastResultsAsync([.. unsent.Zip(answers)]);
                SignalProgress();
            }
        }
        finally
        {
            SignalProgress();
        }
    }

    private void SignalProgress()
    {
        _progress.SetResult();
        _progress = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    // Returns false if the ledger could not commit the transactions. The next poll tries again.
    private async Task<bool> AppendToLedgerAsync(List<Payment> unsent)
    {
        var unlogged = unsent.FindAll(payment => !_logged.Contains(TransactionHashOf(payment)));
        if (await AppendToLedgerAsync(unlogged, TransactionHashOf) is { } refusal)
        {
            await state.ChangeAsync([.. unlogged.Select(payment => (payment, payment.Unsent(refusal)))]);
            return false;
        }

        _logged.UnionWith(unlogged.Select(TransactionHashOf));
        return true;
    }

    private async Task<Refusal?> AppendToLedgerAsync(List<Payment> payments, Func<Payment, string> hashOf)
    {
        var written = new List<WalletNote>();
        foreach (var payment in payments)
            written.Add(
                await entries.OfAsync([payment, .. state.PaymentsSharingTransaction(payment).Where(Payouts.IsCarried)], hashOf(payment))
            );
        var refusal = await ledger.AppendAsync(written);
        if (refusal is null)
            state.UnloggedHashes.ExceptWith(payments.Select(hashOf));
        return refusal;
    }

    private async Task<List<SendAnswer>> BroadcastAsync(List<Payment> some)
    {
        List<SendAnswer> answers = [];
        if (_lowestLatency > SlowNodeLatency)
            answers.AddRange(await Task.WhenAll(some.Select(BroadcastAsync)));
        foreach (var payment in some.Skip(answers.Count))
        {
            if (answers is [.., { Verdict: SendVerdict.Unknown } silence])
                answers.Add(silence);
            else
                answers.Add(await BroadcastAsync(payment));
        }

        // A rollup's sequencer has no mempool and refuses a nonce that arrives early, so such a transaction is sent again.
        for (var at = 1; at < some.Count; at++)
        {
            if (answers[at].Verdict == SendVerdict.NonceGap && answers[at - 1].IsAccepted)
                answers[at] = await BroadcastAsync(some[at]);
        }

        return answers;
    }

    // The ledger and slow nodes take their time, so freezes and stops are looked at again before each transaction.
    private async Task<SendAnswer> BroadcastAsync(Payment payment)
    {
        if (!await hold.LetsLeaveAsync(payment))
            return NotOffered;
        var begun = time.GetTimestamp();
        var answer = await onChain.SendAsync(payment.LastSigned()!, CancellationToken.None);
        if (answer.IsAccepted && time.GetElapsedTime(begun) is var taken && !(_lowestLatency < taken))
            _lowestLatency = taken;
        return answer;
    }

    private async Task RecordBroadcastResultsAsync(List<(Payment Payment, SendAnswer Answer)> offered)
    {
        offered.RemoveAll(one => ReferenceEquals(one.Answer, NotOffered));
        await state.ChangeAsync([.. offered.Select(one => (one.Payment.Id, ChangeOf(one.Payment.LastSigned()!, one.Answer)))]);
        foreach (var (payment, answer) in offered)
        {
            var hash = TransactionHashOf(payment);
            _tried[hash] = (time.GetTimestamp(), answer.IsAccepted ? 1 : _tried.GetValueOrDefault(hash).Times + 1);
            _logged.Remove(hash);
        }

        static Func<Payment, Payment> ChangeOf(PaymentVersion sent, SendAnswer answer) =>
            current => current.AfterSending(sent, answer) with { BlockedBy = null };
    }
}
