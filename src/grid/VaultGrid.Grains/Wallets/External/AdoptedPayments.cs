namespace VaultGrid.Grains.Wallets;

/// <summary>How a stranger becomes a payment. The chain then takes it to its end, like any that was sent. Pure.</summary>
internal static class AdoptedPayments
{
    public static bool HasTransaction(this Payment? payment, string hash) => payment?.Versions.Any(version => version.Hash == hash) is true;

    /// <summary>Refuses an id that is paid, can still be paid by its own transaction, or was told as unpaid.</summary>
    public static Refusal? CheckAdoptable(this Payment stored, Stranger stranger)
    {
        var isDisplaced = stored is { State: PaymentState.Unknown, Batch: not { Carrier: not null } } && stored.Nonce == stranger.Nonce;
        var why = stored switch
        {
            { FreesId: true } or { IsAbandoned: true } => null,
            { State: PaymentState.Dropped } => "was told as dropped, and may have been refunded",
            _ when stored.LastSigned() is { } own && !isDisplaced => $"has the transaction {own.Hash}",
            _ => null,
        };
        return why is null
            ? null
            : new Refusal(RefusalCode.WalletConflict, $"'{stored.Id}' {why}: adopt the stranger under another id, or with --none");
    }

    /// <summary>The record of an order that the wallet never had.</summary>
    public static Payment Unordered(
        Stranger stranger,
        WalletAccount account,
        AssetUnit asset,
        AssetUnit coin,
        string caller,
        DateTimeOffset now
    ) =>
        new()
        {
            Account = account.Name,
            Id = stranger.PaidId!,
            Number = account.Payments + 1,
            Order = OrderedTerms.HashOf(stranger.Terms),
            Chain = account.Chain,
            To = stranger.Terms.To,
            Amount = stranger.Terms.Amount,
            Asset = asset,
            Coin = coin,
            Purpose = "adopted from the chain",
            Versions = [],
            Caller = caller,
            Ordered = now,
        };

    /// <summary>Of payouts that share a transaction only one has the fee, so that sums count it once.</summary>
    public static Payment PaidBy(this Payment order, Stranger stranger, bool hasFee)
    {
        var fee = hasFee ? stranger.Fee : 0;
        var version = new PaymentVersion
        {
            Transaction = default,
            MaxFee = fee,
            FeeCeiling = fee,
            Expires = order.Ordered,
            Hash = stranger.Hash,
        };
        var alone = order with
        {
            Nonce = stranger.Nonce,
            FurtherNonces = 0,
            Batch = order.Batch?.Carrier is null ? order.Batch : null,
            Screening = null,
        };
        return alone.RecoveredAsSent(stranger.Nonce, [version]);
    }
}
