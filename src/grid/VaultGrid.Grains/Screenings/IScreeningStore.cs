namespace VaultGrid.Grains.Screenings;

/// <summary>The cases before screeners, by the hashes of their sheets.</summary>
public interface IScreeningStore
{
    /// <summary>The cases of these sheets.</summary>
    Task<IReadOnlyList<ScreeningCase>> FindAsync(IEnumerable<Hash256> sheets, CancellationToken cancellationToken);

    /// <summary>Stores a case. False where the stored version is not the one before.</summary>
    Task<bool> SaveAsync(ScreeningCase next);

    /// <summary>A key's cases in one state after a <see cref="ScreeningCase.Place"/>, without those that waited in vain.</summary>
    Task<IReadOnlyList<ScreeningCase>> ListAsync(
        Hash256 key,
        ScreeningState state,
        string after,
        int limit,
        DateTimeOffset now,
        CancellationToken cancellationToken
    );

    /// <summary>The keys that have cases that wait.</summary>
    Task<IReadOnlyList<Hash256>> ListWaitingKeysAsync(CancellationToken cancellationToken);
}
