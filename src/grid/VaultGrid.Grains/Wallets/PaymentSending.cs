using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Hands an account's signed transactions to the nodes in the order of their nonces, or else of their orders. It sends only what is
/// stored and what the journal has, and the same bytes as often as it takes.
/// </summary>
internal sealed class PaymentSending(
    IGrainFactory grains,
    IChainAccount onChain,
    AccountLedger ledger,
    TimeSpan pollInterval,
    TimeProvider time
)
{
    // Nodes forget what they accepted: when they restart, and when their pools are full.
    private const int PollsUntilResent = 10;

    private readonly Turns _turns = new();
    private Dictionary<string, (long At, int Times)> _tried = [];
    private Task? _waiting;

    /// <summary>Sends what is due. All who ask while a round is under way share the next one.</summary>
    public Task SendAsync() =>
        _waiting ??= _turns.TakeAsync(async () =>
        {
            await Task.Yield();
            _waiting = null;
            await RoundAsync();
            return true;
        });

    /// <summary>Has a transaction noted that is in a block before the wallet has sent it: its signer may have.</summary>
    public Task<Refusal?> NoteMinedAsync(Payment payment, string hash) =>
        grains.NoteAsync(ledger.Account, payment.State == PaymentState.AwaitsNode ? NotesOf(payment, hash) : []);

    private async Task RoundAsync()
    {
        var barrier = onChain.FirstUnsignedNonce();
        var signed = ledger
            .UnderWay.Where(payment => payment.Receipt is null && payment.CanBeSent() && !(payment.Nonce > barrier))
            .OrderBy(payment => payment.Nonce)
            .ThenBy(payment => payment.Number)
            .ToList();
        _tried = signed
            .Select(payment => payment.LastSigned()!.Hash!)
            .Where(_tried.ContainsKey)
            .ToDictionary(hash => hash, hash => _tried[hash]);

        var fresh = signed.FindAll(payment => payment.State == PaymentState.AwaitsNode && !_tried.ContainsKey(payment.LastSigned()!.Hash!));
        if (await grains.NoteAsync(ledger.Account, fresh.SelectMany(payment => NotesOf(payment, hash: null))) is { } unnoted)
        {
            await ledger.ChangeAsync([
                .. fresh.Select(payment => (payment, payment with { Detail = $"it is not sent yet: {unnoted.Detail}" })),
            ]);
            signed.RemoveAll(fresh.Contains);
        }

        var changes = new List<(Payment, Payment)>();
        SendAnswer? silence = null;

        // Nodes that had lost a transaction have also lost those that depend on it.
        var accepted = new HashSet<string>();
        foreach (var payment in signed.Where(payment => IsDue(payment) || onChain.ParentHashes(payment).Any(accepted.Contains)))
        {
            var version = payment.LastSigned()!;
            var answer = silence ?? await onChain.SendAsync(version, CancellationToken.None);
            if (answer.Verdict == SendVerdict.Unknown)
                silence = answer;
            if (answer.IsAccepted)
                accepted.Add(version.Hash!);
            _tried[version.Hash!] = (time.GetTimestamp(), answer.IsAccepted ? 1 : _tried.GetValueOrDefault(version.Hash!).Times + 1);
            changes.Add((payment, payment.AfterSending(version, answer) with { BlockedBy = null }));
        }

        await ledger.ChangeAsync(changes);
    }

    private IEnumerable<WalletNote> NotesOf(Payment payment, string? hash) =>
        ledger.WithPayouts(payment).Select(payout => payout.ToNote(hash));

    // What nodes keep refusing is offered less and less often.
    private bool IsDue(Payment payment)
    {
        if (!_tried.TryGetValue(payment.LastSigned()!.Hash!, out var tried))
            return true;
        var polls = payment.State == PaymentState.AwaitsNode ? Math.Min(tried.Times, PollsUntilResent) : PollsUntilResent;
        return time.GetElapsedTime(tried.At) >= pollInterval * polls;
    }
}
