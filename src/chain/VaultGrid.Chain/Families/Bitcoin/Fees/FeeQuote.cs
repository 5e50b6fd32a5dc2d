namespace VaultGrid.Chain.Bitcoin;

/// <summary>What nodes ask of a transaction now.</summary>
/// <param name="Rate">The rate to pay for the urgency that was asked for.</param>
/// <param name="Minimum">The lowest rate that their pools take.</param>
/// <param name="Increment">The rate that a replacement pays on top of the fee that it replaces (BIP-125).</param>
public sealed record FeeQuote(FeeRate Rate, FeeRate Minimum, FeeRate Increment)
{
    /// <summary>Bitcoin Core's default increment, and its default minimum, up to version 29.0. Later versions ask for less.</summary>
    internal static readonly FeeRate UsualRelayRate = FeeRate.PerVByte(1);

    /// <summary>The fees of waiting transactions that spend the outputs of the one to replace. A replacement pays them too.</summary>
    public ulong DescendantFees { get; init; }

    /// <summary>The increment that a quorum of the nodes asks at least, where that is less than <see cref="Increment"/>.</summary>
    internal FeeRate? QuorumIncrement { get; init; }
}
