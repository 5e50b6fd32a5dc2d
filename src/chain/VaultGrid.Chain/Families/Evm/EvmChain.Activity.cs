using System.Collections.Concurrent;

namespace VaultGrid.Chain.Evm;

// What a block moves. Receipts are read rather than logs: they have no range limits, and a node that lacks them can't pass for one that
// found nothing.
public sealed partial class EvmChain
{
    private const int ReceiptsAtOnce = 8;

    // On Gnosis and its test network Chiado, validators stake a token, and a withdrawal moves no coin.
    private bool WithdrawsCoin => Settings.ChainId is not (100 or 10200);

    /// <summary>
    /// The transfers of a block, as a quorum tells them. Coin that contracts paid needs <c>debug_traceBlockByHash</c>: where the nodes
    /// forbid it, the answer has <see cref="BlockActivity.LacksTraces"/>.
    /// </summary>
    /// <param name="number">The block's height.</param>
    /// <param name="mayLackTraces">
    /// Also does without traces where the nodes fail to give them, as they do for an old or heavy block. Receipts that they fail to give
    /// together are then read one by one.
    /// </param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<BlockActivity>> ActivityAsync(ulong number, bool mayLackTraces, CancellationToken cancellationToken = default)
    {
        var agreed = await _nodes.AgreeAsync(node => TransfersOfAsync(node, number, mayLackTraces), block => block, cancellationToken);
        if (!agreed.Is(out var read, out var refusal))
            return refusal;
        var (activity, calls) = read;
        if (calls.Count == 0)
            return activity;
        if (!Settings.Traces)
            return activity with { LacksTraces = true };

        var (isForbidden, isAsked, isLimited) = (false, false, false);
        if ((await _nodes.AgreeAsync(TraceAsync, inner => inner, cancellationToken)).Is(out var traced, out refusal))
            return activity with { Transfers = [.. activity.Transfers, .. traced] };

        // A node that is only busy, or was not reached, may still have the traces.
        return (isForbidden && refusal.Code == RefusalCode.ChainRefused) || (mayLackTraces && isAsked && !isLimited)
            ? activity with
            {
                LacksTraces = true,
            }
            : refusal with
            {
                Detail = $"block {number} can't be traced ({refusal.Detail})",
            };

        async Task<ValueList<ValueTransfer>> TraceAsync(RpcNode node)
        {
            isAsked = true;
            try
            {
                var traces = await node.CallAsync("debug_traceBlockByHash", activity.Hash, new JsonObject { ["tracer"] = "callTracer" });
                return new(CallTraces.InnerTransfers(traces, calls));
            }
            catch (NodeException failure) when (failure.IsLimited)
            {
                isLimited = true;
                throw;
            }
            catch (NodeException failure) when (failure.IsForbidden)
            {
                isForbidden = true;
                throw;
            }
        }
    }

    /// <summary>The transfers of a block without the coin that contracts paid. No node is asked to trace.</summary>
    public async Task<Outcome<BlockActivity>> UntracedActivityAsync(ulong number, CancellationToken cancellationToken = default) =>
        (
            await _nodes.AgreeAsync(node => TransfersOfAsync(node, number, isHeavy: true), block => block, cancellationToken)
        ).Then<BlockActivity>(read => read.Activity with { LacksTraces = read.Activity.LacksTraces || read.Calls.Count > 0 });

    private async Task<(BlockActivity Activity, ValueList<TracedCall> Calls)> TransfersOfAsync(RpcNode node, ulong number, bool isHeavy)
    {
        var read = await ReceiptsOfAsync(node, await WholeBlockAsync(node, number), isHeavy);
        return (read.Activity(WithdrawsCoin), new(read.Calls()));
    }

    private static async Task<JsonElement> WholeBlockAsync(RpcNode node, ulong number) =>
        (await node.CallAsync("eth_getBlockByNumber", EvmJson.Quantity(number), true)).OrNull() is { } block
        && block.Count("number") == number
            ? block
            : throw new NodeException(RefusalCode.ChainUnavailable, $"it doesn't have block {number} yet");

    private static async Task<BlockTransfers> ReceiptsOfAsync(RpcNode node, JsonElement block, bool isHeavy)
    {
        var transactions = block.GetProperty("transactions");
        if (transactions.GetArrayLength() == 0)
        {
            return block.Member("gasUsed")?.Number() is { IsZero: false }
                ? throw new NodeException(RefusalCode.ChainUnavailable, $"it gives block {block.Count("number")} without its transactions")
                : new(block, [], []);
        }

        try
        {
            if ((await node.CallAsync("eth_getBlockReceipts", block.Text("hash"))).OrNull() is { } all)
                return new(block, all.EnumerateArray(), []);
        }
        catch (NodeException failure) when (failure.Code == RefusalCode.ChainRefused || (isHeavy && !failure.IsLimited))
        {
            // Older nodes lack the method, and gateways limit the size of its answer and its time.
        }

        var (receipts, tooLarge) = (new List<JsonElement?>(), new ConcurrentBag<Hash256>());
        foreach (var some in transactions.EnumerateArray().Chunk(ReceiptsAtOnce))
            receipts.AddRange(await Task.WhenAll(some.Select(ReceiptOfAsync)));
        return new(block, receipts.OfType<JsonElement>(), [.. tooLarge]);

        // Anybody can fill a receipt with logs, and that must not stop all deposits for good.
        async Task<JsonElement?> ReceiptOfAsync(JsonElement transaction)
        {
            try
            {
                return (await node.CallAsync("eth_getTransactionReceipt", transaction.Text("hash"))).OrNull();
            }
            catch (NodeException failure) when (failure.IsTooLarge)
            {
                tooLarge.Add(transaction.Hash("hash"));
                return null;
            }
        }
    }
}
