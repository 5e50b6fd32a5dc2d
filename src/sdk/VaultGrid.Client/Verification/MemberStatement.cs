using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>A statement that answers this client's question, signed by a device that the administrators named.</summary>
/// <param name="State">The statement.</param>
/// <param name="Cluster">The cluster as the signer has it.</param>
/// <param name="Device">The signer's certificate.</param>
internal sealed record MemberStatement(StateStatement State, VerifiedCluster Cluster, RoleCertificate Device)
{
    /// <summary>The hashes of the client's Roots, up to the one that the signer states as its newest.</summary>
    public IReadOnlyList<Hash256> Roots { get; init; } = [];

    /// <summary>Checks signature, question, both chains and the signer's place in them. The certificate's chain is left. Pure.</summary>
    public static Outcome<MemberStatement> Verify(DeviceStatement signed, NodeId node, StateQuery query, RecordChains chains, PinSet pins)
    {
        if (!VerifySignature(signed, node, query).Is(out var said, out var refusal))
            return refusal;
        var (state, device) = said;
        if (!chains.Follow(state.Admins, state.Membership, pins).Is(out var cluster, out refusal))
            return refusal;
        if (cluster.Membership!.Devices is null)
            return Unverified.Because($"the membership record of cluster {node.Cluster} names no device keys ('vaultgrid cluster pin')");
        return cluster.Names(device)
            ? new MemberStatement(state, cluster, device)
            : Unverified.Because($"membership record {cluster.Membership.Number} doesn't name the device key that signed for node {node}");
    }

    /// <summary>Checks only that a certificate of this node signed the answer to this question. Pure.</summary>
    public static Outcome<(StateStatement State, RoleCertificate Device)> VerifySignature(
        DeviceStatement signed,
        NodeId node,
        StateQuery query
    )
    {
        if (!StateStatement.Parse(signed.Statement.Span).Is(out var state, out _))
            return Unverified.Because($"the statement of node {node} is malformed");
        if (
            !RoleCertificate.Parse(signed.Certificate.Span).Is(out var device, out _)
            || !device.Key.VerifiesStatement(signed.Statement.Span, signed.Signature.Span)
        )
            return Unverified.Because($"the statement of node {node} has no valid signature");
        if (state.Node != node || device.Identity.Node != node)
            return Unverified.Because($"the statement that came for node {node} is of another node");
        if (!state.Query.Equals(query))
            return Unverified.Because($"the statement of node {node} answers another question, or has another nonce");
        if (state.Key is { } key && key.Birth.Hash() != query.Key)
            return Unverified.Because($"the statement of node {node} is of another key than {query.Key}");
        return (state, device);
    }
}
