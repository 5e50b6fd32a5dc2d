using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;

namespace VaultGrid.Model.Tron;

/// <summary>
/// What signing a Tron transaction means. It has no nonce: the same bytes happen once, and any others are another payment.
/// </summary>
internal static class TronReading
{
    // The main network's prices, in sun. Its committee can change them.
    private const ulong PerByte = 1000,
        ForMemo = 1_000_000,
        ForSeveralSigners = 1_000_000,
        ForActivation = 1_100_000,
        ForPermissionUpdate = 100_000_000;

    // Bandwidth is also charged for the frame, the result, and the five signatures that a permission can take.
    private const int MoreBytes = 75 + (5 * 67);

    public static Outcome<SigningReading> Of(ReadOnlySpan<byte> bytes, DerivationPath path, TokenBook tokens)
    {
        if (!TronTransaction.Parse(bytes).Is(out var transaction, out var refusal))
            return refusal;
        var effects = new TronEffects(transaction, tokens);
        if (!effects.Read().Is(out var all, out refusal))
            return refusal;
        if (transaction.Timestamp > 0 && transaction.Expiration - transaction.Timestamp > LongExpiry.Bound.TotalMilliseconds)
            effects.Warn(LongExpiry.WarningOf(transaction.Expires));
        return new SigningReading
        {
            Parts = [new SigningPart(path, Hash256.Sha256(bytes))],
            Effects = [.. all],
            Warnings = [.. effects.Warnings],
            Terms = [.. Terms(transaction)],
            Signers = transaction is { Permission: 0, Owner: { } owner } ? [TronAddress.Of(owner)] : [],
            Expires = transaction.Expires,
            Chain = TronEffects.Chain,
            Fee = FeeOf(transaction, bytes.Length),
        };
    }

    // fee_limit bounds energy alone. Nobody here knows whether a payee is active, how many keys sign, or whether bandwidth is free.
    private static UInt256 FeeOf(TronTransaction transaction, int size) =>
        (ulong)transaction.FeeLimit
        + ((ulong)(size + MoreBytes) * PerByte)
        + (transaction.Memo.Length > 0 ? ForMemo : 0)
        + ForSeveralSigners
        + transaction.Type switch
        {
            TronContractType.TriggerSmartContract => 0,
            TronContractType.AccountPermissionUpdateContract => ForPermissionUpdate,
            _ => ForActivation,
        };

    private static IEnumerable<(string, string)> Terms(TronTransaction transaction)
    {
        if (transaction.Owner is { } owner)
            yield return ("account", TronAddress.Of(owner));
        yield return ("valid", $"until {UtcTime.Format(transaction.Expires)}");
        if (transaction.Memo.Length > 0)
            yield return ("memo", MessageText.Show(transaction.Memo));
    }
}
