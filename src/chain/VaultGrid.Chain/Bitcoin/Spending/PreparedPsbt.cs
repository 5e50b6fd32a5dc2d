using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>A PSBT that is ready to be signed. With its signatures, <see cref="Psbt.ToTransaction"/> finalises it.</summary>
/// <param name="Psbt">The PSBT.</param>
/// <param name="Fee">The satoshi that it leaves to the miner.</param>
public sealed record PreparedPsbt(Psbt Psbt, ulong Fee)
{
    /// <summary>Reads it as an enclave will, so that nobody is asked to approve what can't be signed.</summary>
    internal static Outcome<PreparedPsbt> Of(Psbt psbt, BitcoinAccount account) => PsbtReading.Of(psbt, account)
        .Then<PreparedPsbt>(reading => reading.Fee.TryToUInt64(out var fee) ? new PreparedPsbt(psbt, fee) : throw new InvalidOperationException("A fee is less than what is spent."));
}
