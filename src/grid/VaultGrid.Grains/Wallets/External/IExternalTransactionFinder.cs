namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Finds an account's strangers on its chain, and enters them in its <see cref="ExternalTransactions"/>. It goes by the count of nonces or the
/// coins that the account has asked for anyway, so an order that meets no stranger costs no call.
/// </summary>
internal interface IExternalTransactionFinder
{
    /// <summary>True where what the nodes last told calls for a search.</summary>
    bool IsDue { get; }

    /// <summary>True where the search only tries again what could not be read before, and held no order then.</summary>
    bool OnlyWarns => false;

    /// <summary>Why all orders wait after the last search; null where they don't.</summary>
    string? Blindness { get; }

    /// <summary>Asks the nodes what a draft would.</summary>
    Task<Refusal?> LookAsync();

    /// <summary>Reads what is due. Answers what kept it from that, where trying again may help.</summary>
    Task<Refusal?> SearchAsync();

    /// <summary>Makes due what could not be read before.</summary>
    void Retry();

    /// <summary>A hash as payments spell it, from its 64 digits in lower case.</summary>
    string Spell(string digits) => digits;

    /// <summary>Reads a transaction that a person names, where that can find one that a search can't.</summary>
    Task<Refusal?> ReadAsync(string hash) => Task.FromResult<Refusal?>(null);

    /// <summary>Refuses a stranger that a final block has ruled out since it was found.</summary>
    Task<Refusal?> CheckCanPayAsync(string hash) => Task.FromResult<Refusal?>(null);
}
