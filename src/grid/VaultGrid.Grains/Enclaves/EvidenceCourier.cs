using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Signing;
using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.Enclaves;

/// <summary>
/// Fetches the attestations that an enclave waits for (Enclave/SPEC.md, "What may hold keys"). It can withhold one, and nothing else: each
/// has the enclave's challenge, and is verified there.
/// </summary>
internal sealed class EvidenceCourier(IGrainFactory grains, OtherSites sites, TimeSpan patience, TimeProvider time)
{
    /// <summary>Carries them.</summary>
    /// <returns>True if the enclave waited for any.</returns>
    public async Task<bool> RunAsync(NodeId node, CancellationToken cancellationToken)
    {
        var verifier = grains.Enclave(node);
        if (!(await verifier.AskAsync(new PeerEvidenceCall(null, null), cancellationToken)).Is(out var need, out _))
            return false;
        await Task.WhenAll(need.Nodes.Select(CarryAsync));
        return need.Nodes.Count > 0;

        async Task CarryAsync(NodeId peer)
        {
            // A peer that hangs, here or at another site, is one that gave no evidence.
            var port = new TimedPort(sites.Enclave(grains, peer), peer, patience, time);
            var answer = await port.AskAsync(new AttestCall(need.Challenge.ToArray()), cancellationToken);
            await verifier.AskAsync(new PeerEvidenceCall(peer, answer.Is(out var said, out _) ? said : null), cancellationToken);
        }
    }
}
