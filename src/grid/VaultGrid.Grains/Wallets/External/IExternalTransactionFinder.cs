namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Searches the chain for an account's external transactions, and stores them in <see cref="ExternalTransactions"/>. It starts from the
/// nonce or coins that drafting reads anyway, so an ordinary order costs no extra RPC call.
/// </summary>
internal interface IExternalTransactionFinder
{
    /// <summary>True if the nonce or coins that the nodes last reported suggest an unknown transaction.</summary>
    bool IsDue { get; }

    /// <summary>
    /// True if the search for external transactions only retries unreadable transactions that blocked no order, so orders need not wait.
    /// </summary>
    bool OnlyWarns => false;

    /// <summary>Why an external transaction could not be read, which blocks all orders; null if there is none.</summary>
    string? WhyUnreadable { get; }

    /// <summary>Reads the account's nonce or coins from the blockchain nodes.</summary>
    Task<Refusal?> ReadAccountAsync();

    /// <summary>Reads the suspected external transactions. Returns a failure that is worth a retry, or null.</summary>
    Task<Refusal?> SearchAsync();

    /// <summary>Has the next search retry the transactions that could not be read.</summary>
    void Retry();

    /// <summary>Formats 64 lower-case hex digits as this chain's transaction hash.</summary>
    string Spell(string digits) => digits;

    /// <summary>Fetches a transaction by a hash that an operator gave, on chains where a search may miss it.</summary>
    Task<Refusal?> ReadAsync(string hash) => Task.FromResult<Refusal?>(null);

    /// <summary>Refuses an external transaction that a conflicting one in a final block has since ruled out.</summary>
    Task<Refusal?> CheckCanPayAsync(string hash) => Task.FromResult<Refusal?>(null);
}

/// <summary>An account whose chain can be searched for external transactions.</summary>
internal interface ISearchableAccount : IChainAccount
{
    IExternalTransactionFinder OpenFinder(ExternalTransactions book, AccountHistoryCheck past);
}
