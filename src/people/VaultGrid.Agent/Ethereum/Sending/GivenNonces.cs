namespace VaultGrid.Agent.Ethereum;

/// <summary>
/// Judges the nonce that a new send gives. A client that has only read it as a count knows nothing of the sends that wait.
/// </summary>
/// <param name="recent">What was paid lately.</param>
/// <param name="waits">True if calls wait for approval.</param>
/// <param name="awaitsApproval">Says whether a nonce is held by a payment that isn't signed.</param>
/// <param name="firstFree">Gives the pending count.</param>
internal sealed class GivenNonces(
    RecentPayments recent,
    bool waits,
    Func<ulong, Task<bool>> awaitsApproval,
    Func<Task<Outcome<ulong>>> firstFree
)
{
    // The nonce that a client believes to have used, while its send has an earlier one.
    private ulong? _skipped;

    public void NoteRepetition(ulong given, ulong used) => _skipped = given > used ? given : _skipped;

    /// <summary>Refuses the call, or marks it to take the next free nonce, or leaves it. In the account's turn.</summary>
    public async Task<Refusal?> CheckAsync(AccountCall call, bool isNonceTold)
    {
        if (call.Transaction.Nonce is not { } given)
            return null;

        // A client that counts on from there would get a hash, and its payment would wait behind the gap.
        if (given > _skipped)
        {
            if ((await firstFree()).Is(out var free, out _) && free <= _skipped)
                return Conflict(
                    $"nonce too high: the call with nonce {_skipped} has repeated an earlier send, so the next nonce is {free}"
                );
            _skipped = null;
        }

        var (draft, wasPaid) = (call.Transaction.Draft, recent.Has(call.Transaction.Intent));
        var isCancellation = draft.To == call.Transaction.From && draft.Value.IsZero && draft.Data.IsEmpty;
        if (!waits || isCancellation || !(isNonceTold || wasPaid) || !await awaitsApproval(given))
            return null;

        // A contract's address follows from its nonce. And a send that got another nonce must not be paid again as a raised fee.
        if (draft.To is null || wasPaid)
            return Conflict(
                $"a payment that awaits approval has nonce {given}: for another payment, give the 'pending' count as the nonce"
            );
        call.TakesFreeNonce = true;
        return null;
    }

    private static Refusal Conflict(string detail) => new(RefusalCode.StateConflict, detail);
}
