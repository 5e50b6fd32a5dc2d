namespace VaultGrid.Grains.Wallets;

/// <summary>Short ways to what the ledgers' classes ask often.</summary>
internal static class LedgerCalls
{
    public static IWalletLedgersGrain Ledgers(this IGrainFactory grains) => grains.GetGrain<IWalletLedgersGrain>(IGridGrain.Key);

    public static IWalletAccountGrain Account(this IGrainFactory grains, string name) => grains.GetGrain<IWalletAccountGrain>(name);

    public static Task<GridNodes> AttachedAsync(this IGrainFactory grains) =>
        grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(CancellationToken.None);

    /// <summary>An account, also if the database has forgotten it.</summary>
    public static async Task<Outcome<WalletAccount>> FindAccountAsync(
        this IGrainFactory grains,
        IWalletStore store,
        string name,
        CancellationToken cancellationToken
    ) =>
        await store.FindAccountAsync(name, cancellationToken) is { } stored
            ? stored
            : (await grains.Ledgers().FindAsync(name, cancellationToken)).ToOutcome();

    /// <summary>To be asked before anything is decided by what the database says of an account. Null where it may go on.</summary>
    public static async Task<Refusal?> CatchUpAsync(this IGrainFactory grains, string account, CancellationToken cancellationToken) =>
        (await grains.Account(account).CatchUpAsync(cancellationToken)).Refusal?.ToRefusal();

    /// <summary>Null where the notes are firm.</summary>
    public static async Task<Refusal?> AppendToLedgerAsync(this IGrainFactory grains, WalletAccount account, IEnumerable<WalletNote> notes) =>
        notes.ToImmutableArray() is [_, ..] some
            ? (await grains.Account(account.Parent ?? account.Name).NoteAsync(some, CancellationToken.None)).Refusal?.ToRefusal()
            : null;

    public static async Task<IReadOnlyList<LedgerRecord>> ListRecordsAsync(
        this IWalletStore store,
        string ledger,
        NotePlace from,
        int limit
    ) => [.. (await store.ListNotesAsync(ledger, from, limit, CancellationToken.None)).Select(bytes => LedgerRecord.Parse(bytes)!)];

    /// <summary>All accounts but the hidden ones, in order of name.</summary>
    public static async IAsyncEnumerable<WalletAccount> AllAccountsAsync(this IWalletStore store)
    {
        const int Page = 500;
        for (var after = ""; await store.ListAccountsAsync(after, Page, CancellationToken.None) is [.., var last] page; after = last.Name)
        {
            foreach (var account in page)
                yield return account;
        }
    }
}
