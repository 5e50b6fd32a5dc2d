namespace VaultGrid.Grains.Approvals;

internal static class KeyChangesGrains
{
    /// <summary>The grain that lists the changes of a key's policy.</summary>
    public static IKeyChangesGrain ChangesOf(this IGrainFactory grains, Hash256 key) => grains.GetGrain<IKeyChangesGrain>(key.ToString());
}
