namespace VaultGrid.Client;

/// <summary>A ceremony that binds so many holders of a key that no other refresh or resharing can end. The key signs meanwhile.</summary>
/// <param name="Ceremony">The hash that names it.</param>
/// <param name="Silent">Its members that don't serve now.</param>
/// <param name="Lost">Its members whose nodes have retired, or have other device keys by now.</param>
/// <param name="CanEnd">False where only a restore of the key frees the holders (docs/more/keys.md).</param>
public sealed record BindingStatus(Hash256 Ceremony, IReadOnlyList<NodeId> Silent, IReadOnlyList<NodeId> Lost, bool CanEnd);
