namespace VaultGrid.Grains.Wallets;

/// <summary>An event that can change a payment's phase. What backends are told of it is in <see cref="WalletEvents"/>.</summary>
internal enum PaymentTrigger
{
    /// <summary>A screener is asked, or has answered.</summary>
    Screened,

    /// <summary>It takes a nonce.</summary>
    NonceAssigned,

    /// <summary>Another account of its address took that nonce at the same time.</summary>
    Displaced,

    /// <summary>The transaction that waited has its signature.</summary>
    Signed,

    /// <summary>The transaction that waited has expired, or was cancelled, refused, rejected or superseded.</summary>
    Withdrawn,

    /// <summary>A speed-up or a cancellation is ordered.</summary>
    Outbid,

    /// <summary>The nodes were offered its transaction.</summary>
    Offered,

    /// <summary>An earlier nonce has no signed transaction.</summary>
    Blocked,

    /// <summary>One of its transactions is in a block.</summary>
    Mined,

    /// <summary>Its nonce or coins are spent, by no transaction that counts for it.</summary>
    Spent,

    /// <summary>It is in no block, and may still get into one.</summary>
    Missing,

    /// <summary>A person ends it although it may have been paid.</summary>
    GivenUp,

    /// <summary>The chain has lost its final block.</summary>
    Reopened,

    /// <summary>The ledger has news of it that a restored database lacks.</summary>
    Recovered,
}
