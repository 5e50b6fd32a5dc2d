namespace VaultGrid.Grains.Wallets;

/// <summary>How the rest of the wallet reaches its journal.</summary>
internal static class JournalCalls
{
    public static IWalletJournalGrain Journal(this IGrainFactory grains) => grains.GetGrain<IWalletJournalGrain>(IGridGrain.Key);

    /// <summary>To be asked before anything is decided by what the database says of an account. Null where it may go on.</summary>
    public static async Task<Refusal?> HoldOfAsync(this IGrainFactory grains, WalletAccount account, CancellationToken cancellationToken) =>
        (await grains.Journal().CheckAsync(account.Clusters, rereads: true, cancellationToken))?.ToRefusal();

    /// <summary>Null where an enclave has the notes on its disk.</summary>
    public static async Task<Refusal?> NoteAsync(this IGrainFactory grains, WalletAccount account, IEnumerable<WalletNote> notes) =>
        notes.ToImmutableArray() is [_, ..] some
            ? (await grains.Journal().NoteAsync(account, some, CancellationToken.None)).Refusal?.ToRefusal()
            : null;

    /// <summary>Waits for work that goes on in any case. What it throws is left in it.</summary>
    public static async Task<bool> EndsWithinAsync(
        this Task work,
        TimeSpan patience,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        await work.WaitAsync(patience, time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        return work.IsCompleted;
    }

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
