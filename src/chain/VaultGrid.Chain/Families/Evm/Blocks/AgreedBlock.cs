namespace VaultGrid.Chain.Evm;

/// <summary>What a quorum says of a block without its traces. A transaction that the nodes lack or dispute keeps no other out.</summary>
/// <param name="Activity">Its transfers.</param>
/// <param name="Listed">Its transactions, in order.</param>
/// <param name="Calls">Those that must be traced.</param>
internal sealed record AgreedBlock(BlockActivity Activity, IReadOnlyList<Hash256> Listed, List<TracedCall> Calls)
{
    /// <summary>Null where no quorum has the same block.</summary>
    public static AgreedBlock? Of(Poll<BlockTransfers> poll)
    {
        if (poll.AgreedOn(answer => answer.Frame) is not { } frame)
            return null;
        var answers = poll.Values.Where(answer => answer.Frame == frame).ToList();
        var listed = poll.AgreedOn(answer => answer.Frame == frame ? answer.Listed : null);

        var (agreed, missing) = (new List<TransactionTransfers>(), new List<string>());
        foreach (var hash in (listed ?? new([])).Union(answers.SelectMany(answer => answer.Transactions.Keys)))
        {
            if (poll.AgreedOn(answer => answer.Frame == frame ? answer.Transactions.GetValueOrDefault(hash) : null) is { } transaction)
                agreed.Add(transaction);
            else
                missing.Add(hash.ToString());
        }

        var unread =
            missing.Count > 0 ? NoReceipts(missing, answers.Select(answer => answer.Failure).FirstOrDefault(failure => failure is not null))
            : answers.Exists(answer => answer.FitsHeader && answer.Listed.Equals(listed)) ? null
            : new UnreadPart(BlockPart.Transactions, [], "the blockchain nodes list fewer transactions than its header stands for");

        // The amount is part of a deposit's id, so a part of the tips would be counted again with the whole.
        var tips = unread is null ? agreed.Aggregate(UInt256.Zero, (sum, transaction) => sum.Plus(transaction.Tip)) : UInt256.Zero;
        List<ValueTransfer> transfers =
        [
            .. agreed.SelectMany(transaction => transaction.Transfers),
            .. frame.Withdrawals,
            .. BlockTransfers.Effective([new(null, $"tips of block {frame.Number}", null, frame.Miner, tips)]),
        ];
        List<TracedCall> calls = [.. agreed.Select(transaction => transaction.Call).OfType<TracedCall>()];
        var callsByHash = calls.ToLookup(call => call.Transaction.ToString(), call => call.Own);
        var activity = new BlockActivity(frame.Number, frame.Hash, frame.ParentHash, frame.Time, transfers)
        {
            Payees = [.. answers.SelectMany(answer => answer.Payees).Distinct()],
            Succeeded = [.. callsByHash.Select(call => call.Key)],
            SendersOf = hash => callsByHash[hash].SelectMany(call => new[] { call.From.ToString(), call.To.ToString() }),
            MayLackLogs = answers.Exists(answer => !answer.FitsBloom),
        };
        return new(Lacking(activity, unread), listed ?? new([]), calls);
    }

    /// <summary>The block with what its traces show, and with what they lack.</summary>
    public BlockActivity With(IEnumerable<ValueTransfer> traced, UnreadPart? untraced) =>
        Lacking(Activity with { Transfers = [.. Activity.Transfers, .. traced] }, Activity.Unread ?? untraced);

    private static BlockActivity Lacking(BlockActivity block, UnreadPart? unread) =>
        block with
        {
            Unread = unread,
            LacksTraces = unread is not null,
            LacksReceipts = unread is { Part: not BlockPart.Traces },
        };

    private static UnreadPart NoReceipts(List<string> transactions, NodeException? failure) =>
        new(BlockPart.Receipts, transactions, failure?.Message ?? "the blockchain nodes give no whole receipt, or not the same")
        {
            IsLasting = failure is { IsTooLarge: true },
        };
}
