namespace VaultGrid.Grains.Expiries;

/// <summary>What the expiry grain remembers.</summary>
[GenerateSerializer, Alias("vg.expiry.state.v1")]
internal sealed record ExpiryState
{
    [Id(0)]
    public ImmutableArray<StoredHolder> Holders { get; init; } = [];

    [Id(1)]
    public ImmutableArray<NodeCollateral> Collateral { get; init; } = [];

    /// <summary>What is due, at the stage that the feed has.</summary>
    [Id(2)]
    public ImmutableArray<Expiry> Announced { get; init; } = [];

    /// <summary>A list names serial numbers, and a policy names keys: only a certificate ties them together.</summary>
    [Id(3), Droppable]
    public ImmutableArray<RevokedKey>? RevokedAdmins { get; init; }
}

/// <summary>A <see cref="CertificateHolder"/> in DER.</summary>
[GenerateSerializer, Immutable, Alias("vg.expiry.holder.v1")]
internal sealed record StoredHolder(
    [property: Id(0)] ReadOnlyMemory<byte> Newest,
    [property: Id(1)] ReadOnlyMemory<byte> Previous,
    [property: Id(2)] DateTimeOffset? Confirmed,
    [property: Id(3)] DateTimeOffset? Relapsed,
    [property: Id(4)] bool WasSeen
);

/// <summary>The period of a node's collateral that ends first.</summary>
[GenerateSerializer, Immutable, Alias("vg.expiry.collateral.v1")]
internal sealed record NodeCollateral(
    [property: Id(0)] NodeId Node,
    [property: Id(1)] DateTimeOffset From,
    [property: Id(2)] DateTimeOffset Until
);
