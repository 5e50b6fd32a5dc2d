namespace VaultGrid.Grains;

/// <summary>Who has the shares of a key's version in force.</summary>
/// <param name="Policy">The hash of the policy in force.</param>
/// <param name="Faulty">f.</param>
/// <param name="Holders">In order of their shares; none once the key is deleted.</param>
[GenerateSerializer, Immutable, Alias("vg.shared.shares.v1")]
public sealed record SharesReport(
    [property: Id(0)] Hash256 Policy,
    [property: Id(1)] int Faulty,
    [property: Id(2)] ImmutableArray<ShareHolderReport> Holders
)
{
    /// <summary>The policy in force, if it took effect under other CAs than this grid's; else empty.</summary>
    [Id(7)]
    public ReadOnlyMemory<byte> ForeignPolicy { get; init; }

    /// <summary>Those of the key's last versions whose backups are outdated; null from an older silo.</summary>
    [Id(9)]
    public ImmutableArray<Hash256>? Outdated { get; init; }

    /// <inheritdoc cref="PolicySuccession.LastOfRemovedPasskeys"/>
    [Id(10)]
    public ulong LastOfRemovedPasskeys { get; init; }
}

/// <summary>A holder as it last answered.</summary>
/// <param name="Node">The node.</param>
/// <param name="State"><see cref="ShareReport.Held"/> and so on.</param>
/// <param name="Device">The hash of the device key that may hold the share.</param>
/// <param name="IsReplacement">True where the version still names the device whose place this one took.</param>
/// <param name="Certificate">The certificate that it answered with, DER; empty where it gave no statement.</param>
[GenerateSerializer, Immutable, Alias("vg.shared.share-holder.v1")]
public sealed record ShareHolderReport(
    [property: Id(0)] NodeId Node,
    [property: Id(1)] string State,
    [property: Id(2)] Hash256 Device,
    [property: Id(3)] bool IsReplacement,
    [property: Id(4)] ReadOnlyMemory<byte> Certificate
)
{
    /// <summary>True where it is silent because revocation lists have expired.</summary>
    [Id(5)]
    public bool AwaitsLists { get; init; }
}
