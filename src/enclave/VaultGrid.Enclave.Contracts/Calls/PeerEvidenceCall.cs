using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// Asks an enclave whose evidence it waits for, and brings one node's (Enclave/SPEC.md, "What may hold keys"). A call that was refused with
/// <c>node.unattested</c> may be made again afterwards.
/// </summary>
/// <param name="Node">The node that was asked; null to ask only.</param>
/// <param name="Attestation">Its answer to an <see cref="AttestCall"/> with the enclave's challenge; null if it gave none.</param>
public sealed record PeerEvidenceCall(NodeId? Node, SignedStatement? Attestation) : EnclaveCall<EvidenceNeed>
{
    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.PeerEvidence;

    /// <inheritdoc/>
    public override void Write(WireWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.Flag(Node is not null);
        if (Node is { } node)
            writer.Node(node).List<SignedStatement>(Attestation is null ? [] : [Attestation], SignedStatement.Write);
    }

    /// <inheritdoc/>
    public override EvidenceNeed ReadAnswer(ref WireReader reader) => EvidenceNeed.Read(ref reader);

    /// <summary>Reads the call's body.</summary>
    public static PeerEvidenceCall Read(ref WireReader reader) =>
        reader.Flag() ? new(reader.NodeId(), reader.List(1, SignedStatement.Read) is [var said] ? said : null) : new(null, null);
}

/// <summary>The evidence that an enclave waits for.</summary>
/// <param name="Challenge">The nonce that attestations must have.</param>
/// <param name="Nodes">Whose are wanted; the enclave's own node may be among them.</param>
public sealed record EvidenceNeed(Hash256 Challenge, IReadOnlyList<NodeId> Nodes)
{
    /// <summary>The most nodes.</summary>
    public const int Limit = 1024;

    /// <summary>Writes it in VaultGrid's binary encoding.</summary>
    public static void Write(WireWriter writer, EvidenceNeed need)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(need);
        writer.Hash(need.Challenge).List(need.Nodes, (to, node) => to.Node(node));
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static EvidenceNeed Read(ref WireReader reader) => new(reader.Hash(), reader.List(Limit, (ref from) => from.NodeId()));
}
