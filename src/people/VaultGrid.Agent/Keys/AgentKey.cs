namespace VaultGrid.Agent;

/// <summary>A key that the agent has opened, verified and offers.</summary>
public sealed record AgentKey
{
    /// <summary>Its label, which no other offered key has.</summary>
    public required string Name { get; init; }

    /// <summary>A hash of its birth or its Domain's id, and its path. It outlives restarts, and nobody can choose it.</summary>
    public required Guid Id { get; init; }

    public required IKey Handle { get; init; }

    public KeyDescription Description => Handle.Description;

    /// <summary>
    /// Where front ends without paths sign: <c>m</c> if the policy allows it, else its first path with 0 for each <c>*</c>.
    /// </summary>
    public required DerivationPath Path { get; init; }

    /// <summary>The public key at <see cref="Path"/>; null for a symmetric key.</summary>
    public PublicKeyInfo? PublicKey { get; init; }

    /// <summary>The same in DER; empty for symmetric and BLS keys.</summary>
    public ReadOnlyMemory<byte> SubjectPublicKeyInfo { get; init; }

    /// <summary>The key's certificate and then its chain, in DER; none if there is no file for it.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> Certificates { get; init; } = [];

    /// <summary>What the client may do unattended.</summary>
    public KeyOperations OwnCalls { get; init; }
}
