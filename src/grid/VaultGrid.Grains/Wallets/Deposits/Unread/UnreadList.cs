using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>How a watcher's list of unread blocks changes. Pure. It is stored with each step, so it must stay short.</summary>
internal static class UnreadList
{
    private const int Longest = 100,
        MostTransactions = 8;

    public static UnreadBlocks Of(ulong block, UnreadPart part) =>
        new(block, block, CauseOf(part.Part), part.Detail)
        {
            Transactions = [.. part.Transactions.Take(MostTransactions).Select(hash => new UnreadTransaction(block, hash))],
            IsOverdue = part.IsLasting,
        };

    /// <summary>The entry that has a block, of an account's rescans or else of the chain.</summary>
    public static UnreadBlocks? EntryOf(this ImmutableList<UnreadBlocks> list, ulong block, string? account) =>
        list.Find(entry => entry.Account == account && entry.Has(block));

    /// <summary>The list without some blocks of the chosen entries.</summary>
    public static ImmutableList<UnreadBlocks> Without(
        this ImmutableList<UnreadBlocks> list,
        BlockRange blocks,
        Func<UnreadBlocks, bool> isChosen
    ) =>
        Tidy(
            list.SelectMany(entry =>
                isChosen(entry) && entry.From <= blocks.Through && blocks.From <= entry.Through ? Around(entry, blocks) : [entry]
            )
        );

    /// <summary>The list with blocks that it doesn't have yet.</summary>
    public static ImmutableList<UnreadBlocks> With(this ImmutableList<UnreadBlocks> list, UnreadBlocks entry) => Tidy(list.Add(entry));

    /// <summary>The list after a try that has failed for one block.</summary>
    public static ImmutableList<UnreadBlocks> Failed(
        this ImmutableList<UnreadBlocks> list,
        UnreadBlocks failure,
        RetryTimes times,
        DateTimeOffset now
    )
    {
        var before = list.EntryOf(failure.From, failure.Account);

        // A block that was read in part stays so, though the nodes now give nothing of it.
        if (before is not null && (before.Cause == failure.Cause || failure.Cause == UnreadCause.Blocks))
        {
            var isSame = before.Cause == failure.Cause;

            // Balances are overdue only by a try that began so. One that merely ends late has raised no alarm, and no later one would.
            var isLate = failure.Cause != UnreadCause.Balances && times.IsOverdue(before with { Cause = failure.Cause }, now);
            var again = before with
            {
                Detail = failure.Detail,
                Transactions = isSame
                    ? Few(before.Transactions.Where(one => one.Block != failure.From).Concat(failure.Transactions))
                    : before.Transactions,
                Since = before.Since ?? now,
                Tried = now,
                Next = failure.From > before.From ? failure.From - 1 : null,
                IsOverdue = failure.IsOverdue || before.IsOverdue || isLate,
            };
            return Tidy(list.Replace(before, again));
        }

        var earlier = before is { Cause: not UnreadCause.Blocks } ? before : null;
        var others = list.SelectMany(entry => entry == before ? Around(entry, new(failure.From, failure.From)) : [entry]);
        return Tidy(
            others.Append(
                failure with
                {
                    Since = earlier?.Since ?? now,
                    Tried = now,
                    IsOverdue = failure.IsOverdue || earlier is { IsOverdue: true },
                }
            )
        );
    }

    private static UnreadCause CauseOf(BlockPart part) =>
        part switch
        {
            BlockPart.Transactions => UnreadCause.Transactions,
            BlockPart.Receipts => UnreadCause.Receipts,
            _ => UnreadCause.Traces,
        };

    private static IEnumerable<UnreadBlocks> Around(UnreadBlocks entry, BlockRange blocks)
    {
        // A gap that is being filled has not failed, however old it is.
        var rest = entry.Cause == UnreadCause.Blocks ? entry with { Since = null, Tried = null } : entry;
        if (entry.From < blocks.From)
            yield return Cut(rest with { Through = blocks.From - 1 });
        if (blocks.Through < entry.Through)
            yield return Cut(rest with { From = blocks.Through + 1 });

        static UnreadBlocks Cut(UnreadBlocks part) =>
            part with
            {
                Transactions = [.. part.Transactions.Where(one => part.Has(one.Block))],
                Next = part.Next is { } next && part.Has(next) ? next : null,
            };
    }

    // Neighbours of one kind are one entry. In a list that is too long the nearest are, too: to read a block again does no harm.
    private static ImmutableList<UnreadBlocks> Tidy(IEnumerable<UnreadBlocks> entries)
    {
        var list = entries.OrderBy(entry => entry.From).ToImmutableList();
        while (Nearest(list) is var (lower, upper) && (upper.From <= lower.Through + 1 || list.Count > Longest))
            list = list.Remove(upper).Replace(lower, Joined(lower, upper));
        return list;
    }

    private static (UnreadBlocks Lower, UnreadBlocks Upper)? Nearest(ImmutableList<UnreadBlocks> list) =>
        list.GroupBy(entry => entry.Account)
            .SelectMany(ofAccount => ofAccount.Zip(ofAccount.Skip(1)))
            .Where(pair => list.Count > Longest || KindOf(pair.First) == KindOf(pair.Second))
            .OrderBy(pair => IsGap(pair.First) != IsGap(pair.Second))
            .ThenBy(pair => pair.Second.From - pair.First.Through)
            .Select(pair => ((UnreadBlocks, UnreadBlocks)?)pair)
            .FirstOrDefault();

    private static bool IsGap(UnreadBlocks entry) => entry.Cause == UnreadCause.Blocks;

    private static (UnreadCause, bool) KindOf(UnreadBlocks entry) => (entry.Cause, entry.IsOverdue);

    private static UnreadBlocks Joined(UnreadBlocks lower, UnreadBlocks upper) =>
        lower with
        {
            Through = upper.Through,

            // Blocks that are awaited stay so, and receipts that are missing keep a surplus from being booked.
            Cause = lower.Cause < upper.Cause ? lower.Cause : upper.Cause,
            Transactions = Few(lower.Transactions.Concat(upper.Transactions)),
            Since = new[] { lower.Since, upper.Since }.Min(),
            Tried = new[] { lower.Tried, upper.Tried }.Min(),
            Next = lower.Next ?? upper.Next,
            IsOverdue = lower.IsOverdue || upper.IsOverdue,
        };

    private static ImmutableArray<UnreadTransaction> Few(IEnumerable<UnreadTransaction> transactions) =>
        [.. transactions.OrderBy(one => one.Block).Take(MostTransactions)];
}
