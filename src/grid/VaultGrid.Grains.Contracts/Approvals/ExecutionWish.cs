namespace VaultGrid.Grains;

/// <summary>Has the grid execute a filed request once it has its approvals.</summary>
/// <param name="Caller">The caller whose right to execute that takes; null for one inside the grid.</param>
[GenerateSerializer, Immutable, Alias("vg.approval.execution-wish.v1")]
public sealed record ExecutionWish([property: Id(0)] WebhookOwner? Caller);
