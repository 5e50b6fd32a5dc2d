namespace VaultGrid.Chain.Evm;

/// <summary>One node's prices for the next block, in wei, from whichever methods its gateway allows.</summary>
/// <param name="BaseFee">The base fee; 0 on a chain without one.</param>
/// <param name="Tip">The tip; without a base fee, the whole price.</param>
internal sealed record GasQuote(UInt256 BaseFee, UInt256 Tip)
{
    private const ulong RecentBlocks = 10;

    public static async Task<GasQuote> AskAsync(RpcNode node, Urgency urgency)
    {
        var percentile = urgency switch
        {
            Urgency.Slow => 20,
            Urgency.Fast => 80,
            _ => 50,
        };
        var history = await node.TryCallAsync("eth_feeHistory", EvmJson.Quantity(RecentBlocks), "latest", new JsonArray(percentile));
        var baseFee = NextBaseFee(history) ?? await NewestBaseFeeAsync(node);
        if (baseFee.IsZero)
            return new(0, await GasPriceAsync(node));
        return new(baseFee, MedianTip(history) ?? await SuggestedTipAsync(node, baseFee));
    }

    private static UInt256? NextBaseFee(JsonElement? history) =>
        history?.Member("baseFeePerGas")?.EnumerateArray().Select(fee => (UInt256?)fee.Number()).LastOrDefault();

    // An empty block reports 0, which says nothing about what it takes to get in.
    private static UInt256? MedianTip(JsonElement? history)
    {
        var rewards = history?.Member("reward")?.EnumerateArray().SelectMany(block => block.EnumerateArray()) ?? [];
        var tips = rewards.Select(tip => tip.Number()).Where(tip => !tip.IsZero).Order().ToList();
        return tips.Count > 0 ? tips[(tips.Count - 1) / 2] : default(UInt256?);
    }

    private static async Task<UInt256> NewestBaseFeeAsync(RpcNode node) =>
        (await node.CallAsync("eth_getBlockByNumber", "latest", false)).Member("baseFeePerGas")?.Number() ?? 0;

    private static async Task<UInt256> SuggestedTipAsync(RpcNode node, UInt256 baseFee)
    {
        if (await node.TryCallAsync("eth_maxPriorityFeePerGas") is { } suggested)
            return suggested.Number();

        // A node's gas price is the base fee and its suggested tip. Pools may drop a transaction without any tip.
        return (await GasPriceAsync(node)).TrySubtract(baseFee, out var tip) && !tip.IsZero ? tip : 1;
    }

    private static async Task<UInt256> GasPriceAsync(RpcNode node) => (await node.CallAsync("eth_gasPrice")).Number();
}
