namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Tracks the payments' signatures and final states that the database has and the ledger still lacks, as ranges of payment numbers. A final
/// state is a payment's result in a final block, or the loss of that block in a reorg. Pure.
/// </summary>
internal static class LedgerBacklog
{
    /// <summary>How many payments' final states fill one ledger entry, which is then sent along with the next append.</summary>
    public const int FinalStatesPerEntry = 16;

    /// <summary>How many payments' final states must wait to justify a ledger append of their own.</summary>
    public const int FinalStatesPerCall = 256;

    /// <summary>True if enough payments' final states wait to be appended, or a reorg has undone one in the ledger.</summary>
    public static bool HasFinalPaymentsToAppend(this LedgerState state, int minimum) =>
        state.Corrections > 0 || state.UnnotedEnds.Sum(run => (long)(run.Last - run.First + 1)) >= minimum;

    /// <summary>True for an entry that says only that the database had unsigned orders (Ledgers/SPEC.md, "The database").</summary>
    public static bool IsCheckpoint(this WalletNote entry) => entry is EndsNote { Payments: [] };

    public static bool IsSignatureUnlogged(this LedgerState state, Payment payment) =>
        state.UnnotedSignatures.Any(run => run.Has((ulong)payment.Number));

    public static bool HasFinalityChanged(Payment? before, Payment after) =>
        after.FinalityChangeCount() > (before?.FinalityChangeCount() ?? 0);

    /// <summary>
    /// True if the enclaves have just signed the payment's first transaction. A caller who signs may already have broadcast.
    /// </summary>
    public static bool IsNewlySigned(Payment? before, Payment after) =>
        before is { State: PaymentState.AwaitsSignature }
        && after is { State: PaymentState.AwaitsNode, Versions: [{ RequestId: not null }] };

    /// <summary>The numbers of the payments whose final states go into the next ledger append.</summary>
    public static IEnumerable<NonceRun> NextFinalPaymentsToAppend(this LedgerState state)
    {
        ulong room = FinalStatesPerCall;
        foreach (var run in state.UnnotedEnds.TakeWhile(_ => room > 0))
        {
            var count = Math.Min(room, run.Last - run.First + 1);
            room -= count;
            yield return run with
            {
                Last = run.First + count - 1,
            };
        }
    }
}

/// <summary>
/// Ledger entries with payments' final states, ready to append, and the sequence numbers of the payments that they cover.
/// </summary>
internal sealed record UnloggedFinalStates(ImmutableArray<WalletNote> Entries, ImmutableArray<NonceRun> Numbers, int Corrections);
