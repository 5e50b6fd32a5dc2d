namespace VaultGrid.Client.Grains;

/// <summary>Whoever sees a key sees how safe it is.</summary>
internal static class SafetyRules
{
    public static bool Sees(GuardedCall call, KeySafetyStatus key) =>
        call.Access.SeesAll
        || (
            key.KeyId is { } name
                ? call.Access.Allows(Right.See, new PlacedKey(key.Key, name, key.Clusters))
                : key.Clusters.Any(cluster => call.Rights.Has(Right.See, new RightsScope.OfCluster(cluster)))
        );

    public static Task<Outcome<Page<KeySafetyStatus>>> ListAsync(GuardedCall call, KeySafetyQuery query) =>
        call.Grid.ListKeySafetyAsync(query, key => Sees(call, key), call.Cancellation);
}
