namespace VaultGrid.Agent;

/// <summary>A key that the agent's user chose to offer.</summary>
/// <param name="Reference">The key.</param>
/// <param name="Name">Its label; null for its own name.</param>
/// <param name="Place">The one pair that is offered; null for the usual ones.</param>
public sealed record KeyOffer(KeyReference Reference, KeyId? Name = null, KeyPlace? Place = null);
