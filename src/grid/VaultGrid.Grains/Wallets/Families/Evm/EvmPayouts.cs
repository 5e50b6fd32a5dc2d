using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>Reads what a transaction pays. Pure.</summary>
internal static class EvmPayouts
{
    /// <summary>A token's transfer has the same terms whether it was ordered as one or as a call.</summary>
    public static PaidTerms TermsOf(string to, UInt256 value, ReadOnlySpan<byte> data) =>
        value.IsZero && Erc20.ArgumentsOfTransfer(data) is var (payee, amount)
            ? new(payee.ToString(), to, amount)
            : new(to, Contract: null, value, data.IsEmpty ? null : Hash256.Sha256(data));

    /// <summary>The transaction's own terms, and the sender's tokens that a called contract has paid out.</summary>
    public static IEnumerable<PaidTerms> Of(MinedTransaction transaction, Receipt receipt)
    {
        if (!receipt.Succeeded || transaction.To is not { } to)
            return [];
        var own = TermsOf(to.ToString(), transaction.Value, Convert.FromHexString(transaction.Data.AsSpan(2)));
        if (own is { Call: null })
            return own.Amount.IsZero ? [] : [own];
        return receipt
            .Logs.Select(Erc20.TransferOf)
            .OfType<TokenTransfer>()
            .Where(transfer => transfer.From == transaction.From && !transfer.Amount.IsZero)
            .Select(transfer => new PaidTerms(transfer.To.ToString(), transfer.Token.ToString(), transfer.Amount))
            .Prepend(own);
    }
}
