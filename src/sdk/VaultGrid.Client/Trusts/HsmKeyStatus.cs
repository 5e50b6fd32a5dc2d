namespace VaultGrid.Client;

/// <summary>A node's public keys for one lineage.</summary>
/// <param name="Node">The node.</param>
/// <param name="Chain">The lineage.</param>
/// <param name="Kind">Kind of the wrap key: <c>p256</c> or <c>rsa3072</c>.</param>
/// <param name="WrapKey">SHA-256 of the wrap key's SubjectPublicKeyInfo: tokens name it by that.</param>
/// <param name="Document">The whole, signed by the node's device key (docs/more/domains.md).</param>
/// <param name="Retired">True where the node has wiped it for good.</param>
public sealed record HsmKeyStatus(NodeId Node, TrustId Chain, string Kind, Hash256 WrapKey, ReadOnlyMemory<byte> Document, bool Retired);

/// <summary>Which node makes a wrap key.</summary>
/// <param name="Node">The node.</param>
/// <param name="Kind"><c>p256</c> or <c>rsa3072</c>.</param>
public sealed record HsmKeyRequest(NodeId Node, string Kind);

/// <summary>Which nodes' keys are wanted.</summary>
public sealed record HsmKeyQuery : PageQuery
{
    /// <summary>Only this lineage's.</summary>
    public TrustId? Chain { get; init; }
}

/// <summary>A node's statement that it wiped its wrap key.</summary>
/// <param name="Node">The node.</param>
/// <param name="Document">The statement, signed by its device key (docs/more/domains.md).</param>
public sealed record HsmRetirement(NodeId Node, ReadOnlyMemory<byte> Document);
