namespace VaultGrid.Chain.Bitcoin;

// What the nodes ask of a transaction.
public sealed partial class BitcoinChain
{
    // Fewer nodes than a quorum can raise a rate or an increment to this at most.
    private static readonly FeeRate MaxLoneRate = FeeRate.PerVByte(10);

    private FeeRate MaxFeeRate => FeeRate.PerVByte(Settings.MaxFeeRate);

    private FeeRate MinFeeRate => FeeRate.PerVByte(Math.Min(Settings.MinFeeRate, Settings.MaxFeeRate));

    /// <summary>
    /// The rate to pay now; <c>chain.fee</c> where it is above <see cref="ChainSettings.MaxFeeRate"/>, or there is no estimate.
    /// </summary>
    public async Task<Outcome<FeeRate>> FeeRateAsync(Urgency urgency = Urgency.Normal, CancellationToken cancellationToken = default) =>
        (await QuoteAsync(urgency, cancellationToken)).Then<FeeRate>(fees => fees.Rate);

    /// <summary>The rate to pay now, with the nodes' minimum and increment. Refused as <see cref="FeeRateAsync"/> is.</summary>
    public async Task<Outcome<FeeQuote>> QuoteAsync(Urgency urgency = Urgency.Normal, CancellationToken cancellationToken = default)
    {
        // Only a replacement needs the increment of every node, so a slow one holds up no order.
        var gathered = await _nodes.GatherAsync(node => QuoteOfAsync(node, urgency, needsEstimate: true), cancellationToken);
        if (!gathered.Is(out var poll, out var refusal))
            return refusal;
        var fees = Agreed(poll);
        return Allowed(fees.Rate).Then<FeeQuote>(_ => fees);
    }

    /// <summary>
    /// What a replacement of a transaction pays to be mined soon, but no more than <see cref="ChainSettings.MaxFeeRate"/>. It needs no
    /// estimate, so that a stuck payment can always be cancelled. <c>chain.fee</c> only where the pools take nothing up to that rate.
    /// </summary>
    public async Task<Outcome<FeeQuote>> QuoteReplacementAsync(TransactionId replaced, CancellationToken cancellationToken = default)
    {
        if (!(await _nodes.GatherAllAsync(AskAsync, cancellationToken)).Is(out var poll, out var refusal))
            return refusal;
        var fees = Agreed(poll);
        if (Allowed(Higher(fees.Minimum, fees.Increment)).Refusal is { } tooHigh)
            return tooHigh with { Detail = $"the least that the blockchain nodes take now, {tooHigh.Detail}: wait, or raise MaxFeeRate" };
        return fees with { Rate = Lower(fees.Rate, MaxFeeRate) };

        async Task<FeeQuote> AskAsync(RpcNode node) =>
            await QuoteOfAsync(node, Urgency.Fast, needsEstimate: false) with
            {
                DescendantFees = await DescendantFeesAsync(node, replaced),
            };
    }

    private static FeeRate Higher(FeeRate one, FeeRate other) => one.SatoshiPerKvB > other.SatoshiPerKvB ? one : other;

    private static FeeRate Lower(FeeRate one, FeeRate other) => one.SatoshiPerKvB < other.SatoshiPerKvB ? one : other;

    private static FeeRate? RateOf(JsonElement? json, string name) => json?.Member(name) is { } rate ? new FeeRate(rate.Satoshi()) : null;

    private bool OneNodeMayAsk(FeeRate rate) => rate.SatoshiPerKvB <= Lower(MaxLoneRate, MaxFeeRate).SatoshiPerKvB;

    private FeeQuote Agreed(Poll<FeeQuote> poll)
    {
        var rate = new FeeRate(poll.AtLeast(fees => fees.Rate.SatoshiPerKvB));
        var minimum = new FeeRate(poll.AtLeast(fees => fees.Minimum.SatoshiPerKvB));
        var ofQuorum = new FeeRate(poll.AtLeast(fees => fees.Increment.SatoshiPerKvB));

        // A quorum of pools should take it. One node decides this only where there is no quorum without it.
        var takenByQuorum = new FeeRate(poll.AtMost(fees => fees.Minimum.SatoshiPerKvB));
        if (OneNodeMayAsk(takenByQuorum))
            rate = Higher(rate, takenByQuorum);

        // A node that refuses a replacement keeps the version before it. The floor is for those that weren't heard.
        var highest = poll
            .Values.Select(fees => fees.Increment)
            .Where(OneNodeMayAsk)
            .Append(Lower(MinFeeRate, FeeQuote.UsualRelayRate))
            .Aggregate(ofQuorum, Higher);
        return new(Higher(rate, MinFeeRate), minimum, highest)
        {
            DescendantFees = poll.AtLeast(fees => fees.DescendantFees),
            QuorumIncrement = highest == ofQuorum ? null : ofQuorum,
        };
    }

    // The node's sum includes the transaction itself. Either number is negative where its operator has lowered a priority.
    private static async Task<ulong> DescendantFeesAsync(RpcNode node, TransactionId id)
    {
        if ((await node.IfOfferedAsync("getmempoolentry", id.ToString()))?.Member("fees") is not { } fees)
            return 0;
        var bitcoin = fees.GetProperty("descendant").GetDecimal() - fees.GetProperty("modified").GetDecimal();
        return (ulong)Math.Clamp(bitcoin * BitcoinAmount.SatoshiPerBitcoin, 0, TransactionOutput.MostAmount);
    }

    private async Task<FeeQuote> QuoteOfAsync(RpcNode node, Urgency urgency, bool needsEstimate)
    {
        var pool = await node.IfOfferedAsync("getmempoolinfo");
        var minimum = RateOf(pool, "mempoolminfee") ?? FeeQuote.UsualRelayRate;

        // Before version 24, only getnetworkinfo has the increment.
        var increment = RateOf(pool, "incrementalrelayfee")
            ?? RateOf(await node.IfOfferedAsync("getnetworkinfo"), "incrementalfee")
            ?? FeeQuote.UsualRelayRate;

        var blocks = urgency switch
        {
            Urgency.Slow => 72,
            Urgency.Fast => 2,
            _ => 6,
        };
        var estimate = RateOf(await node.IfOfferedAsync("estimatesmartfee", blocks), "feerate")
            ?? (Settings.FallbackFeeRate is { } fallback ? FeeRate.PerVByte(fallback) : null);
        if (estimate is null && needsEstimate && Network == BitcoinNetwork.Mainnet)
        {
            throw new NodeException(
                RefusalCode.ChainFee,
                "estimatesmartfee gives no rate: wait until it has seen more blocks, allow that method, or set FallbackFeeRate"
            );
        }

        return new FeeQuote(Higher(estimate ?? minimum, minimum), minimum, increment);
    }

    private Outcome<FeeRate> Allowed(FeeRate rate) =>
        rate.SatoshiPerKvB > MaxFeeRate.SatoshiPerKvB
            ? new Refusal(RefusalCode.ChainFee, $"{rate} is more than the chain's MaxFeeRate of {MaxFeeRate}")
            : rate;
}
