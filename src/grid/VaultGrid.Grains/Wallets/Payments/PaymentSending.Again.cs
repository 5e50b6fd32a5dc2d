using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <content>Rebroadcasts transactions that the nodes refused, or lost in a restart or from a full mempool.</content>
internal sealed partial class PaymentSending
{
    private const int PollsUntilResent = 10;

    private readonly SharedCall _resending = new();

    /// <summary>Rebroadcasts the transactions that block the account. Waits for at most one poll interval.</summary>
    public async Task ResendAsync()
    {
        var resending = _resending.RunAsync(onChain is INonceAccount ? ResendInOrderAsync : ResendEachAsync, Freshness.InFlight);
        if (await resending.EndsWithinAsync(pollInterval, time, CancellationToken.None))
            await resending;
    }

    // Nothing is mined before the lowest nonce. While nodes still have that transaction, later accepted ones are not resent.
    private async Task ResendInOrderAsync()
    {
        var (queue, next) = (Resendable(), ((INonceAccount)onChain).NextNonce);
        var isLost = false;
        for (var (at, taken) = (0, 0); at < queue.Count; )
        {
            var some = queue.Skip(at).TakeWhile(IsWanted).Take(BroadcastGroupSize(taken * Few)).ToList();
            at += Math.Max(1, some.Count);
            if (some.Count == 0)
            {
                if (queue[at - 1] is { State: PaymentState.AwaitsNode } refused && refused.Nonce >= next)
                    return;
                continue;
            }

            var answers = await BroadcastAsync(some);
            await RecordBroadcastResultsAsync([.. some.Zip(answers)]);
            if (answers.Exists(answer => !answer.IsAccepted && answer.Verdict != SendVerdict.Spent))
                return;
            (isLost, taken) = (answers[^1].Verdict == SendVerdict.Accepted, taken + some.Count);
        }

        bool IsWanted(Payment payment) => isLost || (IsDue(payment) && (payment.State == PaymentState.AwaitsNode || payment.Nonce <= next));
    }

    // Nodes that had lost a transaction have also lost those that depend on it.
    private async Task ResendEachAsync()
    {
        var (accepted, offered) = (new HashSet<string>(), new List<(Payment, SendAnswer)>());
        SendAnswer? silence = null;
        foreach (var payment in Resendable().Where(payment => IsDue(payment) || onChain.ParentHashes(payment).Any(accepted.Contains)))
        {
            if (silence is not null)
            {
                offered.Add((payment, silence));
                continue;
            }

            var answer = await BroadcastAsync(payment);
            if (answer.Verdict == SendVerdict.Unknown && !ReferenceEquals(answer, NotOffered))
                silence = answer;
            if (answer.IsAccepted)
                accepted.Add(TransactionHashOf(payment));
            offered.Add((payment, answer));
        }

        await RecordBroadcastResultsAsync(offered);
    }

    // The attempts for mined or replaced transactions are forgotten, so a transaction counts as new after a reorganisation.
    private List<Payment> Resendable()
    {
        var sendable = Sendable();
        var hashes = sendable.Select(TransactionHashOf).ToHashSet();
        _logged.IntersectWith(hashes);
        foreach (var hash in _tried.Keys.Except(hashes).ToList())
            _tried.Remove(hash);

        // A transaction whose nonce or coins were spent before its first broadcast is not in the ledger, and must not be resent.
        return sendable.FindAll(payment =>
            !IsUnsent(payment) && (payment.State != PaymentState.Unknown || _tried.ContainsKey(TransactionHashOf(payment)))
        );
    }

    // A transaction that nodes keep refusing is rebroadcast less and less often.
    private bool IsDue(Payment payment)
    {
        if (!_tried.TryGetValue(TransactionHashOf(payment), out var tried))
            return true;
        var polls = payment.State == PaymentState.AwaitsNode ? Math.Min(tried.Times, PollsUntilResent) : PollsUntilResent;
        return time.GetElapsedTime(tried.At) >= pollInterval * polls;
    }
}
