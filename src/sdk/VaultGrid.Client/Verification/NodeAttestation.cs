using System.Security.Cryptography;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>Asks an enclave for a fresh attestation (docs/security/tees.md).</summary>
public static class NodeAttestation
{
    /// <summary>An attestation that a known device signed just now. Its evidence is still to be judged by a demand.</summary>
    /// <param name="grid">The grid, which only carries it.</param>
    /// <param name="node">The node.</param>
    /// <param name="deviceKey">The hash of its device key, from a source that you trust.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    /// <returns>The attestation; <c>node.unattested</c> if it is another's or an old one.</returns>
    public static async Task<Outcome<Attestation>> AskAsync(
        IVaultGrid grid,
        NodeId node,
        Hash256 deviceKey,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(grid);
        var nonce = RandomNumberGenerator.GetBytes(Hash256.Length);
        if (!(await grid.AttestNodeAsync(node, nonce, cancellationToken).ConfigureAwait(false)).Is(out var signed, out var refusal))
            return refusal;
        var verified = RoleCertificate
            .Parse(signed.Certificate.Span)
            .Then(certificate => Attestation.Verify(signed.Statement.Span, signed.Signature.Span, certificate));
        if (!verified.Is(out var said, out refusal))
            return refusal;
        return (said.Node, said.DeviceKey) == (node, deviceKey) && PublicBytes.Equal(said.Nonce.Span, nonce)
            ? said
            : new Refusal(RefusalCode.NodeUnattested, $"the attestation of node {node} is of another device key or question");
    }
}
