namespace VaultGrid.Grains;

/// <summary>Knows how safe each key is, and announces changes in the feed (key <see cref="IGridGrain.Key"/>).</summary>
[Alias("vg.safety.grain.v1")]
public interface IKeySafetyGrain : IGrainWithStringKey
{
    /// <summary>Every key that is not deleted. What has changed is announced first.</summary>
    /// <param name="fresh">Whether the nodes are asked now. Otherwise a recent survey will do.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    [Alias("list")]
    Task<Answer<KeySafetyReport>> ListAsync(bool fresh, CancellationToken cancellationToken);

    /// <summary>Notes that a backup of a key exists, so that the key is listed as missing if no node or catalogue has it.</summary>
    [Alias("backed-up")]
    Task NoteBackedUpAsync(KeyDesignation key, CancellationToken cancellationToken);
}

/// <summary>Which key is meant, and where it belongs.</summary>
/// <param name="Key">The hash of its birth record.</param>
/// <param name="KeyId">Its name; null where only the backup of a share tells of it.</param>
/// <param name="Custody">Its custody by name.</param>
/// <param name="Clusters">The clusters that should hold it, ascending.</param>
[GenerateSerializer, Immutable, Alias("vg.safety.designation.v1")]
public sealed record KeyDesignation(
    [property: Id(0)] Hash256 Key,
    [property: Id(1)] KeyId? KeyId,
    [property: Id(2)] string Custody,
    [property: Id(3)] ImmutableArray<ClusterId> Clusters
);
