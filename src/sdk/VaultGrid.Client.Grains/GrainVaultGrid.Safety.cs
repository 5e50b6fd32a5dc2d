namespace VaultGrid.Client.Grains;

/// <content>How safe the keys are.</content>
public sealed partial class GrainVaultGrid
{
    /// <inheritdoc/>
    public Task<Outcome<Page<KeySafetyStatus>>> ListKeySafetyAsync(KeySafetyQuery query, CancellationToken cancellationToken) =>
        ListKeySafetyAsync(query, sees: _ => true, cancellationToken);

    internal Task<Outcome<Page<KeySafetyStatus>>> ListKeySafetyAsync(
        KeySafetyQuery query,
        Func<KeySafetyStatus, bool> sees,
        CancellationToken cancellationToken
    ) =>
        GrainDoor.AskAsync<KeySafetyReport, Page<KeySafetyStatus>>(
            () => Grid.ListKeySafetyAsync(fresh: query is { Cached: false, After: null }, cancellationToken),
            all =>
                Mapping.ToPage(
                    all.Keys.Where(key => query.Name is null || key.KeyId == query.Name).Select(Mapping.ToStatus).Where(sees),
                    query
                )
        );
}
