namespace VaultGrid.Grains.Wallets;

/// <summary>How the rest of the wallet reaches its journal.</summary>
internal static class JournalCalls
{
    public static IWalletJournalGrain Journal(this IGrainFactory grains) => grains.GetGrain<IWalletJournalGrain>(IGridGrain.Key);

    /// <summary>To be asked before anything is decided by what the database says. Null where the wallet may go on.</summary>
    public static async Task<Refusal?> WalletHoldAsync(this IGrainFactory grains, CancellationToken cancellationToken) =>
        (await grains.Journal().CheckAsync(rereads: true, cancellationToken))?.ToRefusal();

    /// <summary>Null where an enclave has the notes on its disk.</summary>
    public static async Task<Refusal?> NoteAsync(this IGrainFactory grains, WalletAccount account, IEnumerable<WalletNote> notes) =>
        notes.ToImmutableArray() is [_, ..] some
            ? (await grains.Journal().NoteAsync(account.Clusters, some, CancellationToken.None)).Refusal?.ToRefusal()
            : null;
}
