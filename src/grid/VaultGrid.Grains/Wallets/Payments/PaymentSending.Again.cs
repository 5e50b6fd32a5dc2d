using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <content>Sends again what the nodes have refused or forgotten: they forget when they restart, and when their pools are full.</content>
internal sealed partial class PaymentSending
{
    private const int PollsUntilResent = 10;

    private Task? _resending;

    /// <summary>Has that sent again which holds the account up. It waits for a poll interval at most.</summary>
    public async Task ResendAsync()
    {
        var resending = UnderWay.Share(ref _resending, onChain is INonceAccount ? ResendInOrderAsync : ResendEachAsync);
        if (await resending.EndsWithinAsync(pollInterval, time, CancellationToken.None))
            await resending;
    }

    // The chain can take none before the first, so nodes that have the first are asked about no other that they once took.
    private async Task ResendInOrderAsync()
    {
        var (queue, next) = (Resendable(), ((INonceAccount)onChain).NextNonce);
        var isLost = false;
        for (var (at, taken) = (0, 0); at < queue.Count; )
        {
            var some = queue.Skip(at).TakeWhile(IsWanted).Take(AtOnce(taken * Few)).ToList();
            at += Math.Max(1, some.Count);
            if (some.Count == 0)
            {
                if (queue[at - 1] is { State: PaymentState.AwaitsNode } refused && refused.Nonce >= next)
                    return;
                continue;
            }

            var answers = await OfferAsync(some);
            await RecordAsync([.. some.Zip(answers)]);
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
            var answer = silence ?? await OfferAsync(payment);
            if (answer.Verdict == SendVerdict.Unknown)
                silence = answer;
            if (answer.IsAccepted)
                accepted.Add(HashOf(payment));
            offered.Add((payment, answer));
        }

        await RecordAsync(offered);
    }

    // What is in a block or replaced is forgotten here, so it is new again if the chain loses that block.
    private List<Payment> Resendable()
    {
        var sendable = Sendable();
        var hashes = sendable.Select(HashOf).ToHashSet();
        _noted.IntersectWith(hashes);
        foreach (var hash in _tried.Keys.Except(hashes).ToList())
            _tried.Remove(hash);

        // One whose place was spent before its turn has no note. If the place becomes free again, it is new.
        return sendable.FindAll(payment =>
            !IsUnsent(payment) && (payment.State != PaymentState.Unknown || _tried.ContainsKey(HashOf(payment)))
        );
    }

    // What nodes keep refusing is offered less and less often.
    private bool IsDue(Payment payment)
    {
        if (!_tried.TryGetValue(HashOf(payment), out var tried))
            return true;
        var polls = payment.State == PaymentState.AwaitsNode ? Math.Min(tried.Times, PollsUntilResent) : PollsUntilResent;
        return time.GetElapsedTime(tried.At) >= pollInterval * polls;
    }
}
