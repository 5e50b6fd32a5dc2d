namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Keeps what reviewers and administrators decide on deposits in the accounts' ledgers, as <see cref="FreezeNote"/>s. A screener's verdict
/// needs no note: a database that forgets it holds the deposit and asks again.
/// </summary>
internal static class DecisionNotes
{
    /// <summary>The noted deposits that the database lacks in this or a later revision.</summary>
    public static async Task<List<Movement>> ForgottenDecisionsAsync(this IDepositStore store, IEnumerable<WalletNote> notes)
    {
        var noted = notes.OfType<FreezeNote>().Select(note => note.Deposit).ToList();
        var stored = await store.FindMovementsAsync(noted.Select(deposit => deposit.Id), CancellationToken.None);
        var final = stored.Where(deposit => deposit.State == MovementState.Final).ToDictionary(deposit => deposit.Id);

        // One that the watcher has yet to find again only needs to wait for it.
        var waiting = await store.Held.FindNotedAsync(noted.Select(deposit => deposit.Id).Except(final.Keys), CancellationToken.None);
        var known = final.Values.Concat(waiting).ToDictionary(deposit => deposit.Id);
        return noted.FindAll(deposit => deposit.Supersedes(known.GetValueOrDefault(deposit.Id)));
    }

    /// <summary>Gives forgotten decisions back to their chain's watcher.</summary>
    public static async Task<Refusal?> RestoreDecisionsAsync(this IGrainFactory grains, IDepositStore store, List<Movement> forgotten)
    {
        if (forgotten is not [{ Chain: var chain }, ..])
            return null;
        await store.Held.AddNotedAsync(forgotten);
        var held = await grains
            .GetGrain<IChainWatcherGrain>(chain)
            .HoldAsync([.. forgotten.Select(deposit => deposit.Id)], CancellationToken.None);
        return held.Refusal?.ToRefusal();
    }

    public static bool Supersedes(this Movement noted, Movement? stored) => noted.Freeze!.Revision > (stored?.Freeze?.Revision ?? 0);

    /// <summary>A deposit with the screening of its note, and with the senders and the path that its sheet names.</summary>
    public static Movement As(this Movement deposit, Movement noted) =>
        deposit with
        {
            Screening = noted.Screening,
            Senders = noted.Senders,
            Path = noted.Path,
            Freeze = noted.Freeze,
        };
}
