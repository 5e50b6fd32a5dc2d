namespace VaultGrid.Grains.Wallets;

/// <summary>What an account has stored and not noted yet, as runs of payments' numbers, which keep its row small. Pure.</summary>
internal static class LedgerBacklog
{
    /// <summary>So many ends share a note, and ride on the next call.</summary>
    public const int SettlementsPerEntry = 16;

    /// <summary>So many are worth a call of their own.</summary>
    public const int SettlementsPerCall = 256;

    /// <summary>A noted end that has become wrong waits for no others.</summary>
    public static bool HasSettlementsDue(this LedgerState state, int least) =>
        state.Corrections > 0 || state.UnnotedEnds.Sum(run => (long)(run.Last - run.First + 1)) >= least;

    public static bool LacksSignatureOf(this LedgerState state, Payment payment) =>
        state.UnnotedSignatures.Any(run => run.Has((ulong)payment.Number));

    /// <summary>The backlog after a commit, given the payments that were under way before it.</summary>
    public static LedgerState After(this LedgerState state, IEnumerable<Payment> changed, IEnumerable<string> replayed, IReadOnlyDictionary<string, Payment> before)
    {
        var own = changed.Where(payment => !replayed.Contains(payment.Id)).ToList();
        var ends = own.FindAll(payment => payment.SettlementRevision() > (before.GetValueOrDefault(payment.Id)?.SettlementRevision() ?? 0));
        var signed = own.Where(payment =>
            state.IsSeeded
            && payment is { State: PaymentState.AwaitsNode, Versions: [{ RequestId: not null }] }
            && before.GetValueOrDefault(payment.Id) is { State: PaymentState.AwaitsSignature }
        );
        var advanced = changed.Where(payment => payment.State != PaymentState.AwaitsNode);
        return state with
        {
            UnnotedEnds = state.UnnotedEnds.With(NumbersOf(ends)),
            Corrections = state.Corrections + ends.Count(payment => !payment.LostEnds.IsEmpty),
            UnnotedSignatures = state.UnnotedSignatures.With(NumbersOf(signed)).Without(NumbersOf(advanced)),
        };
    }

    public static LedgerState WithSignaturesNoted(this LedgerState state, IEnumerable<Payment> noted) =>
        state with
        {
            UnnotedSignatures = state.UnnotedSignatures.Without(NumbersOf(noted)),
        };

    /// <summary>Ends that may have been corrected since they were read stay due.</summary>
    public static LedgerState WithEndsNoted(this LedgerState state, DueSettlements noted)
    {
        if (state.Corrections != noted.Corrections)
            return state;
        var left = state.UnnotedEnds.Without(noted.Numbers);
        return state with { UnnotedEnds = left, Corrections = left.IsEmpty ? 0 : state.Corrections };
    }

    /// <summary>The numbers of the ends that the next call takes.</summary>
    public static IEnumerable<NonceRun> NextSettlements(this LedgerState state)
    {
        ulong room = SettlementsPerCall;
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

    private static IEnumerable<NonceRun> NumbersOf(IEnumerable<Payment> payments) =>
        payments.Select(payment => new NonceRun((ulong)payment.Number, (ulong)payment.Number));
}

/// <summary>Notes of ends, and the part of the backlog that they were read for.</summary>
internal sealed record DueSettlements(ImmutableArray<WalletNote> Notes, ImmutableArray<NonceRun> Numbers, int Corrections);
