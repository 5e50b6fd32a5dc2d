namespace VaultGrid.Client.Grains;

/// <content>How safe the keys are, their freezes and their totals.</content>
public sealed partial class GrainVaultGrid
{
    private IFreezeBridgeGrain Freezes => _grains.GetGrain<IFreezeBridgeGrain>(IGridGrain.Key);

    /// <inheritdoc/>
    public Task<Outcome<KeyFreezes>> FreezeKeyAsync(
        ClusterId cluster,
        Hash256 key,
        FreezeSubmission freeze,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(freeze);
        var given = freeze.ToFreeze(key);
        return FreezeCheck.Form(given).Refusal is { } malformed
            ? Task.FromResult<Outcome<KeyFreezes>>(malformed)
            : GrainDoor.AskAsync(
                () => Freezes.FreezeAsync(cluster, new GivenFreeze(given.ToString()), cancellationToken),
                Mapping.ToStatus
            );
    }

    /// <inheritdoc/>
    public Task<Outcome<KeyFreezes>> GetFreezesAsync(ClusterId cluster, Hash256 key, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Freezes.GetAsync(key, cancellationToken), Mapping.ToStatus);

    /// <inheritdoc/>
    public Task<Outcome<Page<FreezableKeyStatus>>> FindFreezableKeysAsync(string key, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Freezes.FindAsync(key, cancellationToken), Mapping.ToFreezableKeys);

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

    /// <inheritdoc/>
    public Task<Outcome<Page<KeyLimitsStatus>>> ListKeyLimitsAsync(KeyLimitsQuery query, CancellationToken cancellationToken) =>
        ListKeyLimitsAsync(query, sees: _ => true, cancellationToken);

    internal Task<Outcome<Page<KeyLimitsStatus>>> ListKeyLimitsAsync(
        KeyLimitsQuery query,
        Func<KeyLimitsStatus, bool> sees,
        CancellationToken cancellationToken
    ) =>
        GrainDoor.AskAsync<KeyLimitsReport, Page<KeyLimitsStatus>>(
            () => Grid.ListKeyLimitsAsync(query.Key, cancellationToken),
            all => Mapping.ToPage(all.Keys.Select(LimitsMapping.ToStatus).Where(sees), query)
        );
}
