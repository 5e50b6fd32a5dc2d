using static VaultGrid.Chain.Evm.Saturating;

namespace VaultGrid.Chain.Evm;

/// <summary>The prices for the next block, in wei. Without a base fee, the tip is the whole price.</summary>
internal sealed record FeeMarket(UInt256 BaseFee, UInt256 Tip)
{
    private const ulong RecentBlocks = 10;

    // The base fee rises by an eighth a block at most, so twice today's outlasts five full blocks. What isn't needed isn't paid.
    private UInt256 MaxFee => BaseFee.Times(2).Plus(Tip);

    public static async Task<FeeMarket> AskAsync(RpcNode node, Urgency urgency)
    {
        var history = await HistoryAsync(node, percentile: urgency switch { Urgency.Slow => 20, Urgency.Fast => 80, _ => 50 });
        var baseFee = history?.Member("baseFeePerGas")?.EnumerateArray().Select(fee => fee.Number()).LastOrDefault() ?? 0;
        if (baseFee.IsZero) return new(0, (await node.CallAsync("eth_gasPrice")).Number());

        // An empty block reports 0, which says nothing about what it takes to get in.
        var tips = history?.Member("reward")?.EnumerateArray().SelectMany(block => block.EnumerateArray()).Select(tip => tip.Number()).Where(tip => !tip.IsZero).Order().ToList();
        return new(baseFee, tips is [_, ..] ? tips[(tips.Count - 1) / 2] : (await node.CallAsync("eth_maxPriorityFeePerGas")).Number());
    }

    /// <summary>What a new transaction offers.</summary>
    public Outcome<GasFees> Offer(GasPrice most) => BaseFee.Plus(Tip) > most.Wei
        ? new Refusal(RefusalCode.ChainFee, $"the nodes ask {new GasPrice(BaseFee.Plus(Tip))} for gas, more than the chain's MaxFeeRate of {most}")
        : new GasFees(new(Min(MaxFee, most.Wei)), BaseFee.IsZero ? null : new GasPrice(Tip));

    /// <summary>What a replacement offers: today's prices as far as they are allowed, and at least what nodes take in the place of <paramref name="last"/>.</summary>
    public Outcome<GasFees> Outbid(GasFees last, GasPrice most, string limit)
    {
        var least = Raised(last.MaxFee);
        if (least > most.Wei) return new Refusal(RefusalCode.ChainFee, $"a replacement must offer {new GasPrice(least)} for gas, and {limit} allows {most}");
        var maxFee = Min(Max(least, last.Tip is null ? BaseFee.Plus(Tip) : MaxFee), most.Wei);
        return new GasFees(new(maxFee), last.Tip is { } tip ? new GasPrice(Min(Max(Raised(tip), Tip), maxFee)) : null);
    }

    // Nodes want 10 % more of both prices, and some want more than exactly that.
    private static UInt256 Raised(GasPrice price) => price.Wei.Plus(price.Wei.Divide(8, out _)).Plus(1);

    private static async Task<JsonElement?> HistoryAsync(RpcNode node, int percentile)
    {
        try
        {
            return await node.CallAsync("eth_feeHistory", EvmJson.Quantity(RecentBlocks), "latest", new JsonArray(percentile));
        }
        catch (NodeException failure) when (failure.Error?.Code == RpcError.MethodNotFound)
        {
            return null;
        }
    }
}
