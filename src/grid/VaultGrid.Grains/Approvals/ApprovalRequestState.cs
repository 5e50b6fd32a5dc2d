namespace VaultGrid.Grains.Approvals;

/// <summary>A <see cref="RequestRecord"/> as 0.1.0 kept it, in grain state.</summary>
[GenerateSerializer, Alias("vg.approval.stored.v1")]
internal sealed record ApprovalRequestState
{
    [Id(0)]
    public RequestReport? Report { get; init; }

    [Id(1)]
    public ImmutableArray<GivenApproval> Approvals { get; init; } = [];

    [Id(2)]
    public NodeId? Tried { get; init; }
}
