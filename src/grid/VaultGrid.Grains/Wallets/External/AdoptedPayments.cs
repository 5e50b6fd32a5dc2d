namespace VaultGrid.Grains.Wallets;

/// <summary>Turns an external transaction into a payment, which is then tracked like any broadcast payment. Pure.</summary>
internal static class AdoptedPayments
{
    /// <summary>Refuses an id that is paid, can still be paid by its own transaction, or was told as unpaid.</summary>
    public static Refusal? CheckAdoptable(this Payment stored, Stranger external)
    {
        var mayDisplace = stored.Nonce == external.Nonce;

        // Its own transaction can come back until the winner is final. Dismissing the winner would let the order be paid again.
        if (mayDisplace && stored.State is PaymentState.AwaitsNode or PaymentState.Sent or PaymentState.Included)
            return new Refusal(
                RefusalCode.GridUnavailable,
                $"'{stored.Id}' has a transaction of its own, which this one may displace: repeat this once it is 'unknown' or has ended"
            )
            {
                Reason = new(ReasonKind.PossiblyPaid) { Transaction = external.Hash },
            };

        var isDisplaced = mayDisplace && stored.State == PaymentState.Unknown;

        // Adopting one payout frees the batch's other ids, which the same stranger may have paid.
        if (isDisplaced && stored.Batch is { Carrier: not null } batch)
            return new Refusal(
                RefusalCode.WalletConflict,
                $"'{stored.Id}' is in a batch: run 'vaultgrid wallet batch cancel {stored.Account} {batch.Id} --give-up', then repeat this"
            );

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
        Stranger external,
        WalletAccount account,
        AssetUnit asset,
        AssetUnit coin,
        string caller,
        DateTimeOffset now
    ) =>
        new()
        {
            Account = account.Name,
            Id = external.PaidId!,
            Number = account.Payments + 1,
            Order = OrderedTerms.HashOf(external.Terms),
            Chain = account.Chain,
            To = external.Terms.To,
            Amount = external.Terms.Amount,
            Asset = asset,
            Coin = coin,
            Purpose = "adopted from the chain",
            Versions = [],
            Caller = caller,
            Ordered = now,
        };

    /// <summary>Of payouts that share a transaction only one has the fee, so that sums count it once.</summary>
    public static Payment PaidBy(this Payment order, Stranger external, bool hasFee)
    {
        var fee = hasFee ? external.Fee : 0;
        var version = new PaymentVersion
        {
            Transaction = default,
            MaxFee = fee,
            FeeCeiling = fee,
            Expires = order.Ordered,
            Hash = external.Hash,
        };
        var alone = order with
        {
            Nonce = external.Nonce,
            FurtherNonces = 0,
            Batch = order.Batch?.Carrier is null ? order.Batch : null,
            Screening = null,
        };
        return alone.RecoveredAsSent(external.Nonce, [version]);
    }
}
