namespace VaultGrid.Testing.Chains;

/// <summary>What a provider gets wrong when the nodes behind its gateway differ, or when the gateway repeats a call.</summary>
public enum WrongAnswer
{
    /// <summary>It takes a transaction, and answers with an internal error.</summary>
    ErrorAfterTaking,

    /// <summary>It takes a transaction, and says that its nonce or its coins are spent.</summary>
    SpentAfterTaking,

    /// <summary>It accepts a transaction, which never reaches the pool.</summary>
    LostAfterAccepting,

    /// <summary>It has no receipt of a mined transaction. On Bitcoin, its wallet doesn't know the transaction.</summary>
    MissingReceipt,

    /// <summary>It lacks a block up to its height.</summary>
    MissingBlock,

    /// <summary>EVM: it gives the balances of the block after the one that was asked for.</summary>
    NextBalance,

    /// <summary>EVM: it gives the balances of the block before the one that was asked for.</summary>
    StaleBalance,

    /// <summary>EVM: it leaves an account's last transaction out of its nonce.</summary>
    StaleNonce,

    /// <summary>EVM: it gives the balances of block 0, in which no customer has anything.</summary>
    EmptyBalance,

    /// <summary>EVM: a block's receipts have twice the fees and tokens.</summary>
    InflatedReceipts,

    /// <summary>EVM: it calls its newest block final.</summary>
    EarlyFinality,

    /// <summary>Bitcoin: it says that an unspent coin is gone.</summary>
    MissingCoin,

    /// <summary>Bitcoin: its wallet lists the coins as they were before the newest block.</summary>
    StaleCoins,

    /// <summary>Bitcoin: its wallet gives a mined transaction confirmations that are still to come.</summary>
    EarlyDepth,

    /// <summary>Bitcoin: it leaves the newest block out of its height.</summary>
    StaleHeight,

    /// <summary>Bitcoin: it counts a block that it doesn't have yet.</summary>
    EarlyHeight,
}
