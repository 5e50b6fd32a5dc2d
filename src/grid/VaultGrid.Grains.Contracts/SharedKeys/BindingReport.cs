namespace VaultGrid.Grains;

/// <summary>A ceremony that binds so many holders of a key that no other refresh or resharing can end.</summary>
/// <param name="Ceremony">Its name.</param>
/// <param name="Silent">Its members that don't serve now.</param>
/// <param name="Lost">Its members whose nodes have retired, or have other devices by now.</param>
/// <param name="CanEnd">False where only a restore frees the holders.</param>
[GenerateSerializer, Immutable, Alias("vg.shared.binding.v1")]
public sealed record BindingReport(
    [property: Id(0)] Hash256 Ceremony,
    [property: Id(1)] ImmutableArray<NodeId> Silent,
    [property: Id(2)] ImmutableArray<NodeId> Lost,
    [property: Id(3)] bool CanEnd
);
