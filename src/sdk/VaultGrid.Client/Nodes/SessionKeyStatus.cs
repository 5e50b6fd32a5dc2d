namespace VaultGrid.Client;

/// <summary>A node's session key.</summary>
/// <param name="Node">The node.</param>
/// <param name="Statement">What its device key signed: tag, node, point, from, to.</param>
/// <param name="Certificate">Its device certificate, DER.</param>
/// <param name="Signature">The device key's signature.</param>
public sealed record SessionKeyStatus(
    NodeId Node,
    ReadOnlyMemory<byte> Statement,
    ReadOnlyMemory<byte> Certificate,
    ReadOnlyMemory<byte> Signature
);
