namespace VaultGrid.Grains;

/// <summary>What a chain's nodes can do. The members are those of the SDK's <c>ChainCheck</c>.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.chain-check.v1")]
public sealed record ChainCheckReport(
    [property: Id(0)] string Name,
    [property: Id(1)] string Chain,
    [property: Id(2)] string Status,
    [property: Id(3)] DateTimeOffset CheckedAt,
    [property: Id(4)] int Quorum,
    [property: Id(5)] ImmutableArray<CheckedNodeReport> Nodes
);

/// <summary>One of those nodes.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.checked-node.v1")]
public sealed record CheckedNodeReport(
    [property: Id(0)] string Name,
    [property: Id(1)] string Status,
    [property: Id(2)] long? Height,
    [property: Id(3)] string? Problem,
    [property: Id(4)] ImmutableArray<CheckedMethodReport> Methods
);

/// <summary>One method at one node.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.checked-method.v1")]
public sealed record CheckedMethodReport(
    [property: Id(0)] string Method,
    [property: Id(1)] string? Use,
    [property: Id(2)] string Result,
    [property: Id(3)] string Status,
    [property: Id(4)] string? Detail,
    [property: Id(5)] string? Consequence
);
