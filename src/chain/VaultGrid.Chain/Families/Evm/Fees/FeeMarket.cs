using static VaultGrid.Chain.Evm.Saturating;

namespace VaultGrid.Chain.Evm;

/// <summary>The prices for the next block, in wei. Without a base fee, the tip is the whole price.</summary>
internal sealed record FeeMarket(UInt256 BaseFee, UInt256 Tip)
{
    // The base fee rises by an eighth a block at most, so twice today's outlasts five full blocks. What isn't needed isn't paid.
    private UInt256 MaxFee => BaseFee.Times(2).Plus(Tip);

    public static async Task<FeeMarket> AskAsync(RpcNode node, Urgency urgency)
    {
        var (baseFee, tip) = await GasQuote.AskAsync(node, urgency);
        return new(baseFee, tip);
    }

    /// <summary>What a new transaction offers.</summary>
    public Outcome<GasFees> Offer(GasPrice most) =>
        BaseFee.Plus(Tip) > most.Wei
            ? new Refusal(
                RefusalCode.ChainFee,
                $"the blockchain nodes ask {new GasPrice(BaseFee.Plus(Tip))} for gas, more than the chain's MaxFeeRate of {most}"
            )
            : new GasFees(new(Min(MaxFee, most.Wei)), BaseFee.IsZero ? null : new GasPrice(Tip));

    /// <summary>
    /// What a replacement of <paramref name="last"/> offers: today's prices up to <paramref name="most"/>, which nodes take.
    /// </summary>
    public GasFees Outbid(GasFees last, GasPrice most)
    {
        var maxFee = Min(Max(last.MaxFee.Raised().Wei, last.Tip is null ? BaseFee.Plus(Tip) : MaxFee), most.Wei);
        return new GasFees(new(maxFee), last.Tip is { } tip ? new GasPrice(Min(Max(tip.Raised().Wei, Tip), maxFee)) : null);
    }
}
