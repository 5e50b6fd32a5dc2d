namespace VaultGrid.Agent.Ethereum;

/// <summary>Judges the nonce that a new send gives. A client that has read it as a count knows nothing of the sends that wait.</summary>
/// <param name="core">The agent.</param>
/// <param name="recent">What was paid lately.</param>
/// <param name="awaitsApproval">Says whether a nonce is held by a payment that isn't signed.</param>
/// <param name="firstFree">Gives the pending count.</param>
internal sealed class GivenNonces(
    AgentCore core,
    RecentPayments recent,
    Func<ulong, Task<bool>> awaitsApproval,
    Func<Task<Outcome<ulong>>> firstFree
)
{
    private (ulong Nonce, long Noted)? _mistaken;

    /// <summary>A client believes that its send has this nonce, which has another, and may count on from there.</summary>
    public void NoteMistaken(ulong given) => _mistaken = (given, core.Time.GetTimestamp());

    /// <summary>Refuses the call, or marks it to take the next free nonce, or leaves it. In the account's turn.</summary>
    public async Task<Refusal?> CheckAsync(AccountCall call, bool isNonceTold)
    {
        var draft = call.Transaction.Draft;
        var isCancellation = draft.To == call.Transaction.From && draft.Value.IsZero && draft.Data.IsEmpty;
        if (call.Transaction.Nonce is not { } given || isCancellation)
            return null;

        // Its caller means to repeat it or to raise its fee, and both transactions would be mined.
        if (recent.FindMoved(call.Transaction.Intent, given) is { } moved)
            return Conflict(
                $"this call was sent with a later nonce, as {moved}: for a second payment, give the 'pending' count as the nonce"
            );

        if (core.Waits.Patience > TimeSpan.Zero && isNonceTold && await awaitsApproval(given))
        {
            // A contract's address follows from its nonce.
            if (draft.To is null)
                return Conflict(
                    $"a payment that awaits approval has nonce {given}: deploy after it, or give the 'pending' count as the nonce"
                );
            call.TakesFreeNonce = true;
            return null;
        }

        // Counting on would leave a gap, or replace the client's own send.
        var mayCountOn = _mistaken is var (nonce, noted) && given > nonce && core.Time.GetElapsedTime(noted) < ToldCounts.Fresh;
        return mayCountOn && (await firstFree()).Is(out var free, out _) && given != free
            ? Conflict($"the call with nonce {_mistaken!.Value.Nonce} has another, so the next nonce is {free}")
            : null;
    }

    private static Refusal Conflict(string detail) => new(RefusalCode.StateConflict, detail);
}
