namespace VaultGrid.Enclave.Contracts.Coordinating;

/// <summary>That a member held a ceremony up, or broke its protocol.</summary>
/// <param name="Node">Who is blamed.</param>
/// <param name="Why">For what.</param>
/// <param name="By">Who says so; null for the coordinator.</param>
/// <param name="IsProven">Whether the node's own messages convict it.</param>
internal sealed record CeremonyBlame(NodeId Node, string Why, NodeId? By = null, bool IsProven = false)
{
    public const string Silent = "awaited";
    public const string Malformed = "malformed";
    public const string FalseVersion = "version";
}
