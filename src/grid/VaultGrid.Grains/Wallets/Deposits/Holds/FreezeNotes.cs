namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Keeps freezes in their accounts' ledgers. A database that forgets any other verdict holds the deposit again, but one that forgets a
/// freeze would let it go.
/// </summary>
internal static class FreezeNotes
{
    /// <summary>Answers a case once its ledger has it, if it is or was frozen. A repeated verdict repeats the note.</summary>
    public static async Task<Outcome<ScreeningCase>> NoteFreezeAsync(this IGrainFactory grains, Outcome<ScreeningCase> judged)
    {
        if (!judged.Is(out var found, out _) || found.Deposit is not { Freeze: not null } deposit)
            return judged;
        var note = new FreezeNote { Account = deposit.Account, Deposit = deposit };
        return (await grains.Account(deposit.Account).NoteAsync([note], CancellationToken.None)).Refusal is { } unnoted
            ? new Refusal(
                RefusalCode.GridUnavailable,
                $"the deposit is {found.Screening.State.Name()}, but a restored database would forget that ({unnoted.Detail}): "
                    + "send the same verdict again, or back the database up"
            )
            {
                Reason = unnoted.ToRefusal().Reason ?? ReasonKind.Outage,
            }
            : judged;
    }

    /// <summary>The noted deposits that the database lacks in this or a later revision.</summary>
    public static async Task<List<Movement>> ForgottenFreezesAsync(this IDepositStore store, IEnumerable<WalletNote> notes)
    {
        var noted = notes.OfType<FreezeNote>().Select(note => note.Deposit).ToList();
        var stored = await store.FindMovementsAsync(noted.Select(deposit => deposit.Id), CancellationToken.None);
        var final = stored.Where(deposit => deposit.State == MovementState.Final).ToDictionary(deposit => deposit.Id);

        // One that the watcher has yet to find again only needs to wait for it.
        var waiting = await store.Held.FindNotedAsync(noted.Select(deposit => deposit.Id).Except(final.Keys), CancellationToken.None);
        var known = final.Values.Concat(waiting).ToDictionary(deposit => deposit.Id);
        return noted.FindAll(deposit => deposit.Supersedes(known.GetValueOrDefault(deposit.Id)));
    }

    /// <summary>Gives forgotten freezes back to their chain's watcher.</summary>
    public static async Task<Refusal?> RestoreFreezesAsync(this IGrainFactory grains, IDepositStore store, List<Movement> forgotten)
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
