namespace VaultGrid.Grains.Approvals;

/// <summary>The part of a <see cref="RequestRecord"/> that no listing reads, as it is stored.</summary>
[GenerateSerializer, Immutable, Alias("vg.approval.papers.v1")]
public sealed record RequestPapers(
    [property: Id(0)] ReadOnlyMemory<byte> Request,
    [property: Id(1)] ReadOnlyMemory<byte> Document,
    [property: Id(2)] ImmutableArray<GivenApproval> Approvals,
    [property: Id(3)] NodeId? Tried
);
