namespace VaultGrid.Client;

/// <summary>What it takes to freeze a key. It is only the grid's word, for which no holder was waited for.</summary>
/// <param name="Key">The hash of its creation record.</param>
/// <param name="KeyId">Its name.</param>
/// <param name="Clusters">The clusters that hold it.</param>
/// <param name="PolicyDocument">Its policy, as the grid has last seen it.</param>
/// <param name="Freezes">Its freezes in force, without their holders.</param>
public sealed record FreezableKeyStatus(
    Hash256 Key,
    KeyId KeyId,
    IReadOnlyList<ClusterId> Clusters,
    ReadOnlyMemory<byte> PolicyDocument,
    IReadOnlyList<FreezeStatus> Freezes
);
