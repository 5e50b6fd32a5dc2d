namespace VaultGrid.Chain.Evm;

// What a block moves. Receipts are read rather than logs: they have no range limits, and a node that lacks them can't pass for one that
// found nothing.
public sealed partial class EvmChain
{
    /// <summary>
    /// The transfers of a block that a quorum agrees on, transaction by transaction. What none agrees on is named in
    /// <see cref="BlockActivity.Unread"/>. Coin that contracts paid needs <c>debug_traceBlockByHash</c>. Nodes that limit their calls
    /// are no reason to do without a part: the call is refused then.
    /// </summary>
    /// <param name="number">The block's height.</param>
    /// <param name="isThorough">Asks one by one for the receipts and traces that the nodes fail to give together.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<BlockActivity>> ReadActivityAsync(
        ulong number,
        bool isThorough,
        CancellationToken cancellationToken = default
    )
    {
        if (!(await AgreeOnBlockAsync(number, isThorough, cancellationToken)).Is(out var block, out var refusal))
            return refusal;
        return block.Calls.Count > 0 && Settings.Traces ? await TraceAsync(block, isThorough, cancellationToken) : Untraced(block);
    }

    /// <summary>The same for a caller that wants a whole block, or as much as these nodes will ever give of it.</summary>
    /// <param name="number">The block's height.</param>
    /// <param name="mayLackTraces">Also does without the traces that the nodes fail to give, as they do for an old or heavy block.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<BlockActivity>> ActivityAsync(
        ulong number,
        bool mayLackTraces,
        CancellationToken cancellationToken = default
    ) =>
        (await ReadActivityAsync(number, mayLackTraces, cancellationToken)).Then<BlockActivity>(block =>
            block.Unread is { IsLasting: false } unread && (block.LacksReceipts || !mayLackTraces)
                ? new Refusal(RefusalCode.ChainUnavailable, $"block {number} can't be read whole: {unread.Detail}")
                : block
        );

    /// <summary>Like <see cref="ReadActivityAsync"/>, without the coin that contracts paid. No node is asked to trace.</summary>
    public async Task<Outcome<BlockActivity>> UntracedActivityAsync(ulong number, CancellationToken cancellationToken = default) =>
        (await AgreeOnBlockAsync(number, isThorough: true, cancellationToken)).Then<BlockActivity>(block => Untraced(block));

    /// <summary>Who called whom in a transaction. It needs <c>debug_traceTransaction</c>; null where tracing is switched off.</summary>
    public async Task<TransactionCallers?> CallersAsync(string transaction, CancellationToken cancellationToken = default) =>
        Settings.Traces ? await TransactionCallers.ReadAsync(_nodes, transaction, cancellationToken) : null;

    private static BlockActivity Untraced(AgreedBlock block) =>
        block.Calls.Count == 0 ? block.Activity : block.With([], new(BlockPart.Traces, [], "tracing is switched off") { IsLasting = true });

    // A document, because its memory is pooled.
    internal static async Task<JsonDocument> WholeBlockAsync(RpcNode node, ulong number, bool hasLater = false)
    {
        var block = await node.ReadAsync("eth_getBlockByNumber", JsonDocument.ParseValue, EvmJson.Quantity(number), true);
        if (block?.RootElement.Count("number") == number)
            return block;
        block?.Dispose();
        throw hasLater
            ? new NodeException(RefusalCode.ChainRefused, $"it has pruned block {number}")
            : new NodeException(RefusalCode.ChainUnavailable, $"it doesn't have block {number} yet");
    }

    private async Task<Outcome<AgreedBlock>> AgreeOnBlockAsync(ulong number, bool isThorough, CancellationToken cancellationToken)
    {
        var poll = await _nodes.PollAsync(
            node => TransfersOfAsync(node, number, isThorough),
            (heard, open) => AgreedBlock.Of(heard) is { } block && (block.Activity.Unread is null || heard.IsAllHeard(open)),
            cancellationToken
        );
        return AgreedBlock.Of(poll) is { } agreed ? agreed : poll.Failure(answer => answer.Frame);
    }

    private async Task<BlockTransfers> TransfersOfAsync(RpcNode node, ulong number, bool isThorough)
    {
        using var whole = await WholeBlockAsync(node, number);
        var block = new ListedBlock(whole.RootElement);
        var receipts = new BlockReceipts(block);
        await receipts.ReadAsync(node, isThorough);
        return new(block, receipts, Profile);
    }

    private async Task<Outcome<BlockActivity>> TraceAsync(AgreedBlock block, bool isThorough, CancellationToken cancellationToken)
    {
        var poll = await _nodes.PollAsync(
            async node =>
            {
                var traces = new BlockTraces(block);
                await traces.ReadAsync(node, isThorough);
                return traces;
            },
            (heard, open) => Agreed(heard).All(paid => paid is not null) || heard.IsAllHeard(open),
            cancellationToken
        );
        if (!poll.HasQuorum)
        {
            var refusal = poll.Failure(_ => 0);
            return refusal with { Detail = $"block {block.Activity.Number} can't be traced ({refusal.Detail})" };
        }

        var traced = Agreed(poll).ToList();
        var missing = block.Calls.Where((_, place) => traced[place] is null).Select(call => call.Transaction.ToString()).ToList();
        var failures = poll.Values.Select(traces => traces.Failure).OfType<NodeException>().ToList();
        var untraced = new UnreadPart(
            BlockPart.Traces,
            failures.Count > 0 && missing.Count == traced.Count ? [] : missing,
            failures.FirstOrDefault()?.Message ?? "the blockchain nodes give no trace, or not the same"
        )
        {
            IsLasting = Settings.Nodes.Count - failures.Count(failure => failure.IsForbidden) < _nodes.Quorum,
        };
        return block.With(traced.OfType<ValueList<ValueTransfer>>().SelectMany(paid => paid), missing.Count > 0 ? untraced : null);

        IEnumerable<ValueList<ValueTransfer>?> Agreed(Poll<BlockTraces> heard) =>
            block.Calls.Select(call => heard.AgreedOn(traces => traces.TransfersOf(call)));
    }
}
