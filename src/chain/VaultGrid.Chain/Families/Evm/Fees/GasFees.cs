namespace VaultGrid.Chain.Evm;

/// <summary>What a transaction offers for each unit of gas.</summary>
/// <param name="MaxFee">The most that it pays, the tip included.</param>
/// <param name="Tip">The most that goes to the block's builder; null on a chain without EIP-1559.</param>
public sealed record GasFees(GasPrice MaxFee, GasPrice? Tip)
{
    /// <summary>What a transaction offers.</summary>
    public static GasFees Of(EthereumTransaction transaction) =>
        new(new(transaction.GasPriceLimit), transaction is FeeMarketTransaction market ? new GasPrice(market.MaxPriorityFeePerGas) : null);
}

/// <summary>An amount of gas: a type of its own, so that it can't take the place of a price.</summary>
/// <param name="Units">How much.</param>
public readonly record struct Gas(ulong Units)
{
    /// <summary>The most that one transaction may use on Ethereum.</summary>
    internal const ulong Eip7825Cap = 1 << 24;

    /// <summary>What filling an empty slot of storage takes before any <see cref="GasFork"/>.</summary>
    internal const ulong FreshSlot = 22_100;

    /// <summary>What a payment of the coin takes at least: to another account that exists and has no code.</summary>
    public static Gas PlainTransfer => new(21_000);

    /// <summary>The gas limit for a transaction whose estimate this is, at the prices before Glamsterdam.</summary>
    /// <remarks><see cref="EvmChain.GasLimitAsync"/> goes by the chain's own prices.</remarks>
    public Gas WithMargin() => Units <= PlainTransfer.Units ? this : WithRoomFor(FreshSlot);

    /// <summary>A fifth more, and at least <paramref name="margin"/> more.</summary>
    internal Gas WithRoomFor(ulong margin)
    {
        var raised = Units + Math.Max(Units / 5, margin);
        return new(Units <= Eip7825Cap ? Math.Min(raised, Eip7825Cap) : raised);
    }
}

/// <summary>The price of one unit of gas.</summary>
/// <param name="Wei">The price in wei.</param>
public readonly record struct GasPrice(UInt256 Wei)
{
    /// <summary>A price in gwei.</summary>
    public static GasPrice FromGwei(decimal gwei) => new((ulong)(gwei * 1_000_000_000));

    /// <summary>The least price that replaces this one. Nodes want 10 % more, and some want more than exactly that.</summary>
    public GasPrice Raised() => new(Wei.Plus(Wei.Divide(8, out _)).Plus(1));

    /// <summary>The highest price that this one can replace; 0 where there is none.</summary>
    internal GasPrice Lowered()
    {
        if (!Wei.TrySubtract(1, out var below))
            return this;

        // Raising takes 8n + r to 9n + r + 1, for r up to 7.
        var ninth = below.Divide(9, out var rest);
        return new(ninth.Times(8).Plus(Math.Min(rest, 7)));
    }

    /// <summary>What so much gas costs, in wei.</summary>
    public UInt256 Times(Gas gas) => Wei.Times(gas.Units);

    /// <summary>Such as <c>1.5 gwei</c>.</summary>
    public override string ToString() => $"{EtherAmount.ToGwei(Wei)} gwei";
}
