using System.Collections.Concurrent;
using Orleans.Storage;

namespace VaultGrid.Grains.Screenings;

/// <summary>Where a silo puts signatures before screeners, and reads their verdicts. Any thread may call.</summary>
internal sealed class ScreeningDesk(IScreeningStore store, TimeProvider time)
{
    private const int Tries = 8;

    // An own call names no policy. So only the keys that an enclave has refused for lack of a verdict cost a look at the store.
    private readonly ConcurrentDictionary<Hash256, bool> _screened = new();

    public IScreeningStore Store => store;

    public bool IsScreened(Hash256 key) => _screened.ContainsKey(key);

    public void NoteScreened(Hash256 key) => _screened.TryAdd(key, true);

    public async Task<ScreeningCase?> FindAsync(Hash256 sheet, CancellationToken cancellationToken) =>
        (await store.FindAsync([sheet], cancellationToken)).SingleOrDefault();

    /// <summary>Opens a case, or opens it again where its verdicts are from before this asking. Answers where it stands.</summary>
    public async Task<Screening> AskAsync(ScreeningCase asked, CancellationToken cancellationToken)
    {
        NoteScreened(asked.Key);
        return (
            await ChangeAsync(asked.Screening.Id, stored => stored is null ? asked : Renewed(stored, asked), cancellationToken)
        )!.Screening;
    }

    /// <summary>Changes a case as it is stored; a change to null, or to the same, stores nothing.</summary>
    public async Task<ScreeningCase?> ChangeAsync(
        Hash256 sheet,
        Func<ScreeningCase?, ScreeningCase?> change,
        CancellationToken cancellationToken
    )
    {
        for (var tried = 0; tried < Tries; tried++)
        {
            var stored = await FindAsync(sheet, cancellationToken);
            if (change(stored) is not { } next || ReferenceEquals(next, stored))
                return stored;
            if (await store.SaveAsync(next = next with { Version = (stored?.Version ?? 0) + 1 }))
                return next;
        }

        throw new InconsistentStateException($"Others keep changing the screening {sheet}.");
    }

    /// <summary>Waits a little for a verdict.</summary>
    public async Task<Screening> AwaitAsync(Screening screening, TimeSpan patience, CancellationToken cancellationToken)
    {
        for (var begun = time.GetTimestamp(); screening.State == ScreeningState.Waiting && time.GetElapsedTime(begun) < patience; )
        {
            await Task.Delay(TimeSpan.FromMilliseconds(100), time, cancellationToken);
            screening = (await FindAsync(screening.Id, cancellationToken))?.Screening ?? screening;
        }

        return screening;
    }

    // A request knows less than the payment that it was filed for.
    private static ScreeningCase Renewed(ScreeningCase stored, ScreeningCase asked)
    {
        var isAnswered =
            !stored.Screening.IsFromBefore(asked.Screening.Asked) && !asked.Screening.Screeners.Except(stored.Screening.Screeners).Any();
        var isSameAsker = asked.Payment is null || (asked.Account, asked.Payment) == (stored.Account, stored.Payment);
        if (isAnswered && isSameAsker && asked.Expires <= stored.Expires)
            return stored;
        return (asked.Payment is null && stored.Payment is not null ? stored : asked) with
        {
            Screening = isAnswered ? stored.Screening : asked.Screening.After(stored.Screening),
            Expires = asked.Expires > stored.Expires ? asked.Expires : stored.Expires,
        };
    }
}
