using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Hands an account's signed transactions to the nodes in the order of their nonces, or else of their orders. It sends only what is
/// stored and what a firm note has, and the same bytes as often as it takes. New transactions never wait for those that are sent again.
/// </summary>
internal sealed partial class PaymentSending(
    ILedger notes,
    IChainAccount onChain,
    AccountState ledger,
    TimeSpan pollInterval,
    TimeProvider time
)
{
    // A few are sent and recorded one by one, and a longer queue in groups.
    private const int Few = 4,
        MostAtOnce = 16;

    // A group goes side by side only to nodes that would else set the account's pace. Some strand a transaction that overtakes another.
    private static readonly TimeSpan Far = TimeSpan.FromMilliseconds(10);

    // How long the caller of a quiet account waits to hear what the nodes say.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private readonly Dictionary<string, (long At, int Times)> _tried = [];
    private readonly HashSet<string> _noted = [];
    private TaskCompletionSource _progress = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Task? _sending;
    private TimeSpan? _quickest;

    /// <summary>Has the new transactions sent. It waits for them only where they are few, and not for long.</summary>
    public async Task SendAsync()
    {
        if (Unsent() is not [_, ..] unsent)
            return;
        var sending = UnderWay.Share(ref _sending, SendAllAsync);
        if (unsent.Count <= Few)
            await UntilTriedAsync().EndsWithinAsync(Patience, time, CancellationToken.None);
        if (sending.IsCompleted)
            await sending;

        async Task UntilTriedAsync()
        {
            while (!sending.IsCompleted && Unsent().Select(HashOf).Intersect(unsent.Select(HashOf)).Any())
                await _progress.Task;
        }
    }

    /// <summary>Has a transaction noted that is in a block before the wallet has sent it: its signer may have.</summary>
    public Task<Refusal?> NoteMinedAsync(Payment payment, string hash) =>
        NoteAsync(payment.State == PaymentState.AwaitsNode ? [payment] : [], _ => hash);

    private static string HashOf(Payment payment) => payment.LastSigned()!.Hash!;

    private List<Payment> Sendable()
    {
        var barrier = onChain.FirstUnsignedNonce();
        var signed = ledger.Open.Where(payment => payment.CanBeSent() && !(payment.Nonce > barrier));
        return [.. signed.OrderBy(payment => payment.Nonce).ThenBy(payment => payment.Number)];
    }

    private bool IsUnsent(Payment payment) => payment.State == PaymentState.AwaitsNode && !_tried.ContainsKey(HashOf(payment));

    private List<Payment> Unsent() => ledger.Open.Any(IsUnsent) ? Sendable().FindAll(IsUnsent) : [];

    private int AtOnce(int queued) => onChain is INonceAccount ? Math.Clamp(queued / Few, 1, MostAtOnce) : 1;

    // The queue is looked at anew for each step, so a replacement of the first payment goes before a long queue behind it.
    private async Task SendAllAsync()
    {
        try
        {
            while (Unsent() is [_, ..] unsent && await NoteAsync(unsent))
            {
                var some = unsent[..AtOnce(unsent.Count)];
                var answers = await OfferAsync(some);

                // Nodes that are silent would keep each of the others waiting as long.
                if (answers.Find(answer => answer.Verdict == SendVerdict.Unknown) is { } silence)
                    answers.AddRange(Enumerable.Repeat(silence, unsent.Count - some.Count));
                await RecordAsync([.. unsent.Zip(answers)]);
                TellProgress();
            }
        }
        finally
        {
            TellProgress();
        }
    }

    private void TellProgress()
    {
        _progress.SetResult();
        _progress = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    // False where their notes are not firm now. The next poll tries again.
    private async Task<bool> NoteAsync(List<Payment> unsent)
    {
        var unnoted = unsent.FindAll(payment => !_noted.Contains(HashOf(payment)));
        if (await NoteAsync(unnoted, HashOf) is { } refusal)
        {
            await ledger.ChangeAsync([
                .. unnoted.Select(payment => (payment, payment with { Detail = $"it is not sent yet: {refusal.Detail}" })),
            ]);
            return false;
        }

        _noted.UnionWith(unnoted.Select(HashOf));
        return true;
    }

    private async Task<Refusal?> NoteAsync(List<Payment> payments, Func<Payment, string> hashOf)
    {
        var written = new List<WalletNote>();
        foreach (var payment in payments)
            written.Add(await ledger.Notes.OfAsync([payment, .. ledger.WithPayouts(payment).Where(Payouts.IsCarried)], hashOf(payment)));
        var refusal = await notes.AppendAsync(written);
        if (refusal is null)
            ledger.Unnoted.ExceptWith(payments.Select(hashOf));
        return refusal;
    }

    private async Task<List<SendAnswer>> OfferAsync(List<Payment> some)
    {
        List<SendAnswer> answers = [];
        if (_quickest > Far)
            answers.AddRange(await Task.WhenAll(some.Select(OfferAsync)));
        foreach (var payment in some.Skip(answers.Count))
            answers.Add(answers is [.., { Verdict: SendVerdict.Unknown } silence] ? silence : await OfferAsync(payment));

        // A sequencer keeps no queue: it refuses what has overtaken the one before.
        for (var at = 1; at < some.Count; at++)
        {
            if (answers[at].Verdict == SendVerdict.NonceGap && answers[at - 1].IsAccepted)
                answers[at] = await OfferAsync(some[at]);
        }

        return answers;
    }

    private async Task<SendAnswer> OfferAsync(Payment payment)
    {
        var begun = time.GetTimestamp();
        var answer = await onChain.SendAsync(payment.LastSigned()!, CancellationToken.None);
        if (answer.IsAccepted && time.GetElapsedTime(begun) is var taken && !(_quickest < taken))
            _quickest = taken;
        return answer;
    }

    private async Task RecordAsync(List<(Payment Payment, SendAnswer Answer)> offered)
    {
        await ledger.ChangeAsync([.. offered.Select(one => (one.Payment.Id, ChangeOf(one.Payment.LastSigned()!, one.Answer)))]);
        foreach (var (payment, answer) in offered)
        {
            var hash = HashOf(payment);
            _tried[hash] = (time.GetTimestamp(), answer.IsAccepted ? 1 : _tried.GetValueOrDefault(hash).Times + 1);
            _noted.Remove(hash);
        }

        static Func<Payment, Payment> ChangeOf(PaymentVersion sent, SendAnswer answer) =>
            current => current.AfterSending(sent, answer) with { BlockedBy = null };
    }
}
