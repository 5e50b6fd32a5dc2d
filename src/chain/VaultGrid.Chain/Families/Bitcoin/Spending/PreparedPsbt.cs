using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>A PSBT that is ready to be signed. With its signatures, <see cref="Psbt.ToTransaction"/> finalises it.</summary>
/// <param name="Psbt">The PSBT.</param>
/// <param name="Fee">The satoshi that it leaves to the miner.</param>
public sealed record PreparedPsbt(Psbt Psbt, ulong Fee)
{
    /// <summary>The coins that a sweep leaves behind because they don't fit into it.</summary>
    public IReadOnlyList<Coin> Left { get; init; } = [];

    /// <summary>Reads what NBitcoin built as an enclave will, so that nobody is asked to approve what can't be signed.</summary>
    internal static Outcome<PreparedPsbt> Of(NBitcoin.PSBT built, BitcoinAccount account, ulong fee)
    {
        if (!Psbt.Parse(built.ToBytes()).Is(out var psbt, out var refusal))
            return refusal;
        if (!PsbtReading.Of(psbt, account).Is(out var reading, out refusal))
            return refusal;
        return reading.Fee == fee
            ? new PreparedPsbt(psbt, fee)
            : throw new InvalidOperationException("Builder and decoder differ on the fee.");
    }
}
