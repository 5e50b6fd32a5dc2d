namespace VaultGrid.Grains.Wallets;

/// <summary>Sets of nonces, as ascending runs that don't touch. Pure.</summary>
internal static class NonceRuns
{
    public static ImmutableArray<NonceRun> Below(ulong count) => count == 0 ? [] : [new(0, count - 1)];

    /// <summary>The nonces that a payment uses. A cancellation has no authorisations.</summary>
    public static NonceRun Of(Payment payment) =>
        new(payment.Nonce!.Value, payment.Nonce.Value + (payment.State == PaymentState.Cancelled ? 0 : (ulong)payment.FurtherNonces));

    public static bool Has(this NonceRun run, ulong? nonce) => run.First <= nonce && nonce <= run.Last;

    public static ImmutableArray<NonceRun> With(this ImmutableArray<NonceRun> runs, params IEnumerable<NonceRun> more)
    {
        var joined = new List<NonceRun>();
        foreach (var run in runs.Concat(more).OrderBy(run => run.First))
        {
            if (joined is [.., var last] && run.First <= last.Last + 1)
                joined[^1] = last with { Last = Math.Max(last.Last, run.Last) };
            else
                joined.Add(run);
        }

        return runs.OrChanged(joined);
    }

    public static ImmutableArray<NonceRun> Without(this ImmutableArray<NonceRun> runs, params IEnumerable<NonceRun> others)
    {
        var left = new List<NonceRun>();
        var holes = runs.IsEmpty ? [] : With([], others);
        foreach (var run in runs)
        {
            var first = run.First;
            foreach (var hole in holes.Where(hole => hole.Last >= run.First && hole.First <= run.Last))
            {
                if (hole.First > first)
                    left.Add(new(first, hole.First - 1));
                first = hole.Last + 1;
            }

            if (first <= run.Last)
                left.Add(run with { First = first });
        }

        return runs.OrChanged(left);
    }

    /// <summary>As <c>wallet adopt --nonces</c> takes it.</summary>
    public static string Words(this NonceRun run) => run.First == run.Last ? $"{run.First}" : $"{run.First}-{run.Last}";

    /// <summary>The account once these nonces need no further look.</summary>
    public static WalletAccount Examining(this WalletAccount account, params IReadOnlyList<NonceRun> runs) =>
        account with
        {
            Search = account.Search with { Examined = account.Search.Examined.With(runs), Unread = account.Search.Unread.Without(runs) },
        };

    // Records compare arrays by reference, and an account that hasn't changed isn't stored again.
    private static ImmutableArray<NonceRun> OrChanged(this ImmutableArray<NonceRun> runs, List<NonceRun> next) =>
        runs.SequenceEqual(next) ? runs : [.. next];
}
