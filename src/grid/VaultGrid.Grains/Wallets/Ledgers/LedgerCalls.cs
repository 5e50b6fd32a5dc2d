namespace VaultGrid.Grains.Wallets;

/// <summary>Shorthands for the grain calls and store queries that concern ledgers.</summary>
internal static class LedgerCalls
{
    public static IWalletLedgersGrain Ledgers(this IGrainFactory grains) => grains.GetGrain<IWalletLedgersGrain>(IGridGrain.Key);

    public static IWalletAccountGrain Account(this IGrainFactory grains, string name) => grains.GetGrain<IWalletAccountGrain>(name);

    public static Task<GridNodes> AttachedAsync(this IGrainFactory grains) =>
        grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(CancellationToken.None);

    /// <summary>Finds an account, and reopens it from its ledger if the database has lost it.</summary>
    public static async Task<Outcome<WalletAccount>> FindAccountAsync(
        this IGrainFactory grains,
        IWalletStore store,
        string name,
        CancellationToken cancellationToken
    )
    {
        if (await store.FindAccountAsync(name, cancellationToken) is { } stored)
            return stored;
        return (await grains.Ledgers().FindAsync(name, cancellationToken)).ToOutcome();
    }

    /// <summary>Has an account replay its ledger. Call this before deciding by the account's rows, which may be from a backup.</summary>
    public static async Task<Refusal?> CatchUpAsync(this IGrainFactory grains, string account, CancellationToken cancellationToken) =>
        (await grains.Account(account).CatchUpAsync(cancellationToken)).Refusal?.ToRefusal();

    /// <summary>Commits entries to the account's ledger, or to its parent's for a deposit address. Returns null on success.</summary>
    public static async Task<Refusal?> AppendToLedgerAsync(
        this IGrainFactory grains,
        WalletAccount account,
        IEnumerable<WalletNote> entries
    )
    {
        var appended = entries.ToImmutableArray();
        if (appended.IsEmpty)
            return null;
        var answer = await grains.Account(account.Parent ?? account.Name).NoteAsync(appended, CancellationToken.None);
        return answer.Refusal?.ToRefusal();
    }

    public static async Task<IReadOnlyList<LedgerRecord>> ListRecordsAsync(
        this IWalletStore store,
        string ledger,
        NotePlace from,
        int limit
    ) => [.. (await store.ListNotesAsync(ledger, from, limit, CancellationToken.None)).Select(bytes => LedgerRecord.Parse(bytes)!)];

    /// <summary>All accounts in order of name, without the hidden accounts of deposit addresses.</summary>
    public static async IAsyncEnumerable<WalletAccount> AllAccountsAsync(this IWalletStore store)
    {
        const int Page = 500;
        for (var after = ""; await store.ListAccountsAsync(after, Page, CancellationToken.None) is [.., var last] page; after = last.Name)
        {
            foreach (var account in page)
                yield return account;
            if (page.Count < Page)
                yield break;
        }
    }
}
