namespace VaultGrid.Chain.Bitcoin;

/// <summary>The price of room in a block: a type of its own, so that it can't take the place of a fee.</summary>
/// <param name="SatoshiPerKvB">Satoshi for 1,000 virtual bytes.</param>
public readonly record struct FeeRate(ulong SatoshiPerKvB)
{
    /// <summary>A rate in satoshi for one virtual byte, as people name it.</summary>
    public static FeeRate PerVByte(decimal satoshi) => new((ulong)Math.Ceiling(satoshi * 1000));

    /// <summary>The satoshi for a size, rounded up; never more than there are.</summary>
    public ulong For(int virtualBytes) => (ulong)Math.Min(Math.Ceiling(SatoshiPerKvB / 1000m * virtualBytes), TransactionOutput.MostAmount);

    /// <summary>Such as <c>2.5 sat/vB</c>.</summary>
    public override string ToString() => $"{EtherAmount.Scale(SatoshiPerKvB, 3)} sat/vB";
}
