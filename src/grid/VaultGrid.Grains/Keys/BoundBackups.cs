namespace VaultGrid.Grains.Keys;

/// <summary>The backups that are bound to a policy. A record of its own, since older silos refuse a member that is new.</summary>
[GenerateSerializer, Alias("vg.backup-history.bound-state.v1")]
internal sealed record BoundBackups
{
    private const int MaxTestedVersions = 32;

    /// <summary>The newest first.</summary>
    [Id(0)]
    public ImmutableArray<BoundBackup> All { get; init; } = [];

    /// <summary>With one more. Making backups displaces no test, and testing one version displaces no other's.</summary>
    public BoundBackups With(BoundBackup next)
    {
        var all = All.Prepend(next).ToList();
        var made = all.Where(backup => !backup.IsTested).DistinctBy(backup => backup.Part);
        var tested = all.Where(backup => backup.IsTested)
            .GroupBy(test => (test.Policy, test.Version))
            .Take(MaxTestedVersions)
            .SelectMany(same => same.DistinctBy(test => test.Part));
        return new BoundBackups { All = [.. made, .. tested] };
    }
}
