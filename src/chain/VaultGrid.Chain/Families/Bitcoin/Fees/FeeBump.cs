using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>
/// Replacements by fee (BIP-125). Each has the version, lock time and inputs of the one before, so only one of them all can be mined.
/// It pays the rate as far as the ceiling allows, and at least what nodes take: <c>chain.fee</c> where the ceiling is too low for that.
/// </summary>
public static class FeeBump
{
    /// <summary>The same payments with less change, for nodes that take any rate and an increment of 1 sat/vB.</summary>
    public static Outcome<PreparedPsbt> SpeedUp(BitcoinAccount account, Psbt last, FeeRate rate, ulong? feeCeiling = null) =>
        SpeedUp(account, last, Usual(rate), feeCeiling);

    /// <summary>
    /// The same payments with less change. It leaves room below the ceiling for a cancellation. <c>chain.funds</c> where the change
    /// doesn't cover the increase.
    /// </summary>
    public static Outcome<PreparedPsbt> SpeedUp(BitcoinAccount account, Psbt last, FeeQuote fees, ulong? feeCeiling = null) =>
        ReplaceablePsbt.Of(account, last).Then(replaced => replaced.SpeedUp(fees, Bounded(feeCeiling)));

    /// <summary>Everything back to the account, for nodes that take any rate and an increment of 1 sat/vB.</summary>
    public static Outcome<PreparedPsbt> Cancel(BitcoinAccount account, Psbt last, FeeRate rate, ulong? feeCeiling = null) =>
        Cancel(account, last, Usual(rate), feeCeiling);

    /// <summary>Everything back to the account.</summary>
    public static Outcome<PreparedPsbt> Cancel(BitcoinAccount account, Psbt last, FeeQuote fees, ulong? feeCeiling = null) =>
        ReplaceablePsbt.Of(account, last).Then(replaced => replaced.Cancel(fees, Bounded(feeCeiling)));

    /// <summary>The least fee of a cancellation, and so the lowest ceiling under which a PSBT can be taken back.</summary>
    public static Outcome<ulong> LeastCancellationFee(BitcoinAccount account, Psbt last, FeeQuote fees) =>
        ReplaceablePsbt.Of(account, last).Then<ulong>(replaced => replaced.LeastCancellationFee(fees));

    /// <summary>The ceiling under which a PSBT's rate can be raised by <paramref name="room"/>, with a cancellation after that.</summary>
    public static Outcome<ulong> CeilingWithRoom(BitcoinAccount account, Psbt last, FeeRate room, FeeQuote fees) =>
        ReplaceablePsbt.Of(account, last).Then<ulong>(replaced => replaced.CeilingWithRoom(room, fees));

    private static FeeQuote Usual(FeeRate rate) => new(rate, Minimum: default, FeeQuote.UsualRelayRate);

    private static ulong Bounded(ulong? ceiling) => Math.Min(ceiling ?? ulong.MaxValue, TransactionOutput.MostAmount);
}
