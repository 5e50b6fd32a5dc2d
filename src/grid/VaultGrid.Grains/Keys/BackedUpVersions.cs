using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Keys;

/// <summary>The holders of the versions in <see cref="BoundBackups"/>. Stored apart, since older silos refuse a new member.</summary>
[GenerateSerializer, Alias("vg.backup-history.versions-state.v1")]
internal sealed record BackedUpVersions
{
    [Id(0)]
    public ImmutableArray<BackedUpVersion> All { get; init; } = [];

    /// <summary>With some more, and without those that no backup names any more.</summary>
    public BackedUpVersions With(IEnumerable<KeyVersion> versions, BoundBackups bound)
    {
        var added = versions.Select(version => new BackedUpVersion(
            version.Hash(),
            version.Faulty,
            [.. version.Holders.Select(holder => holder.Node)],
            [.. version.Holders.Select(holder => holder.Device)]
        ));
        var named = All.Where(version => bound.All.Any(backup => backup.Version == version.Hash));
        return new BackedUpVersions { All = [.. named.UnionBy(added, version => version.Hash)] };
    }
}
