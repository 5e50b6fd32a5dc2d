namespace VaultGrid.Grains.Wallets;

/// <summary>Watched addresses, their movements, and how far each chain's watcher has come.</summary>
public interface IDepositStore
{
    /// <summary>What screening holds of the deposits.</summary>
    IHeldStore Held { get; }

    /// <summary>Stores a watcher's step, all or nothing. False where the stored version is not the one before.</summary>
    Task<bool> CommitAsync(WatchChange change);

    /// <summary>A chain's watcher; null until one of its accounts is watched.</summary>
    Task<ChainWatchState?> FindWatchAsync(string chain, CancellationToken cancellationToken);

    /// <summary>All chains' watchers.</summary>
    Task<IReadOnlyList<ChainWatchState>> ListWatchesAsync(CancellationToken cancellationToken);

    /// <summary>The hash of the block that was read at a height; null where none is kept.</summary>
    Task<string?> FindBlockAsync(string chain, ulong number, CancellationToken cancellationToken);

    /// <summary>The newest block that is kept at or below a height.</summary>
    Task<ChainBlock?> FindBlockUpToAsync(string chain, ulong number, CancellationToken cancellationToken);

    /// <summary>Adds deposit addresses, but none whose reference has one in its account, or which is given out on its chain.</summary>
    Task AddAddressesAsync(IReadOnlyList<WatchedAddress> addresses);

    /// <summary>Stores new records of deposit addresses.</summary>
    Task ChangeAddressesAsync(IReadOnlyList<WatchedAddress> addresses);

    /// <summary>Removes deposit addresses that nobody was given.</summary>
    Task RemoveAddressesAsync(IReadOnlyList<WatchedAddress> addresses);

    /// <summary>An address of an account, if it is watched.</summary>
    Task<WatchedAddress?> FindAddressAsync(string chain, string address, string account, CancellationToken cancellationToken);

    /// <summary>Whoever watches one of these addresses, on any chain.</summary>
    Task<IReadOnlyList<WatchedAddress>> FindAddressesAsync(IEnumerable<string> addresses, CancellationToken cancellationToken);

    /// <summary>The deposit addresses that an account has for these references.</summary>
    Task<IReadOnlyList<WatchedAddress>> FindIssuedAsync(
        string account,
        IEnumerable<string> references,
        CancellationToken cancellationToken
    );

    /// <summary>An account's deposit addresses, in order of reference.</summary>
    Task<IReadOnlyList<WatchedAddress>> ListAddressesAsync(
        string account,
        string afterReference,
        int limit,
        CancellationToken cancellationToken
    );

    /// <summary>Some of a chain's watched addresses, in no order; each once for every account that watches it.</summary>
    Task<IReadOnlyList<string>> ListWatchedAsync(string chain, int limit, CancellationToken cancellationToken);

    /// <summary>The last <see cref="Movement.Due"/> of a chain's final movements whose blocks are lost; 0 where there are none.</summary>
    Task<ulong> FindDeadlineAsync(string chain, CancellationToken cancellationToken);

    /// <summary>The movements that have these ids.</summary>
    Task<IReadOnlyList<Movement>> FindMovementsAsync(IEnumerable<string> ids, CancellationToken cancellationToken);

    /// <summary>The movements by which these outpoints came in, except lost ones.</summary>
    Task<IReadOnlyList<Movement>> FindCoinsAsync(string chain, IEnumerable<string> coins, CancellationToken cancellationToken);

    /// <summary>A chain's movements in the blocks above a height, except lost ones.</summary>
    Task<IReadOnlyList<Movement>> ListAboveAsync(string chain, ulong height, CancellationToken cancellationToken);

    /// <summary>A chain's movements that are <see cref="Movement.Due"/> at or below a height, the oldest first.</summary>
    Task<IReadOnlyList<Movement>> ListDueAsync(string chain, ulong height, int limit, CancellationToken cancellationToken);

    /// <summary>An account's held deposits of a token, except lost ones, the oldest first.</summary>
    Task<IReadOnlyList<Movement>> ListHeldAsync(string account, string contract, int limit, CancellationToken cancellationToken);

    /// <summary>
    /// An account's deposits below a number, except held ones, newest first; of one state and reference, where given. The state
    /// <c>final</c> leaves out those that screening holds, or that were returned.
    /// </summary>
    Task<IReadOnlyList<Movement>> ListDepositsAsync(
        string account,
        MovementState? state,
        string? reference,
        long below,
        int limit,
        CancellationToken cancellationToken
    );

    /// <summary>The same for the final deposits that are returned, blocked or frozen. Waiting and refused ones come together.</summary>
    Task<IReadOnlyList<Movement>> ListScreenedAsync(
        string account,
        ScreeningState state,
        string? reference,
        long below,
        int limit,
        CancellationToken cancellationToken
    );

    /// <summary>An account's movements in the order of their last changes.</summary>
    Task<IReadOnlyList<Movement>> ListChangesAsync(string account, long afterSequence, int limit, CancellationToken cancellationToken);

    /// <summary>An account's movements in some blocks, lost ones too.</summary>
    Task<IReadOnlyList<Movement>> ListMovementsAsync(
        string account,
        ulong fromBlock,
        ulong throughBlock,
        CancellationToken cancellationToken
    );

    /// <summary>The movements of these addresses in some blocks, of any account and chain, lost ones too.</summary>
    Task<IReadOnlyList<Movement>> ListMovementsAtAsync(
        IEnumerable<string> addresses,
        BlockRange blocks,
        CancellationToken cancellationToken
    );

    /// <summary>The same of one address, for those whose <see cref="Movement.Span"/> ends at or above a height.</summary>
    Task<IReadOnlyList<Movement>> ListSpansAsync(string address, ulong height, CancellationToken cancellationToken);

    /// <summary>Those of these transactions that the wallet has sent.</summary>
    Task<IReadOnlyList<SentTransaction>> FindSentAsync(string chain, IEnumerable<string> hashes, CancellationToken cancellationToken);

    /// <summary>The transaction, without witnesses, that made a coin on a Bitcoin deposit address.</summary>
    Task<byte[]?> FindTransactionAsync(string chain, string hash, CancellationToken cancellationToken);
}

/// <summary>A transaction of the wallet.</summary>
/// <param name="Hash">Its hash.</param>
/// <param name="Account">The account that sent it.</param>
/// <param name="IsInternal">True for a sweep and for its gas, which are no deposits of the sender's key.</param>
public sealed record SentTransaction(string Hash, string Account, bool IsInternal);
