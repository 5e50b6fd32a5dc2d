namespace VaultGrid.Agent;

/// <summary>A key pair, or a symmetric key, that the agent has opened, verified and offers.</summary>
public sealed record AgentKey
{
    /// <summary>The label of its key.</summary>
    public required string Label { get; init; }

    /// <summary>Its own name, which no other offered pair has: the label, or <c>LABEL@PLACE</c> if that means another pair.</summary>
    public string Name => Place == Meant ? Label : $"{Label}@{Place}";

    /// <summary>One of <see cref="KeyIds"/>.</summary>
    public required Guid Id { get; init; }

    public required IKey Handle { get; init; }

    public KeyDescription Description => Handle.Description;

    public required KeyPlace Place { get; init; }

    /// <summary>The pair that the label means. The key may no longer have it.</summary>
    public required KeyPlace Meant { get; init; }

    /// <summary>True if an offer names this pair, and no other of its key.</summary>
    public bool IsChosen { get; init; }

    /// <summary>Where front ends without paths sign.</summary>
    public DerivationPath Path => Place.Path;

    /// <summary>The public key at <see cref="Path"/>; null for a symmetric key.</summary>
    public PublicKeyInfo? PublicKey { get; init; }

    /// <summary>The same in DER; empty for symmetric and BLS keys.</summary>
    public ReadOnlyMemory<byte> SubjectPublicKeyInfo { get; init; }

    /// <summary>The key's certificate and then its chain, in DER; none if there is no file for it.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> Certificates { get; init; } = [];

    /// <summary>What the client may do unattended.</summary>
    public KeyOperations OwnCalls { get; init; }
}
