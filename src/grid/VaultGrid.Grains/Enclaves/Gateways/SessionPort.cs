using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Signing;

/// <summary>A session's way to an enclave of this grid. Its cluster hears of one that doesn't answer.</summary>
internal sealed class SessionPort(IGrainFactory grains, NodeId node) : IEnclavePort
{
    public async Task<Outcome<ReadOnlyMemory<byte>>> CallAsync(
        EnclaveCallKind kind,
        ReadOnlyMemory<byte> body,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var outcome = await grains.Enclave(node).CallAsync(kind, body, cancellationToken);
            if (outcome.Refusal?.Code == RefusalCode.EnclaveDetached)
                await grains.GetGrain<IClusterGrain>(node.Cluster.ToString()).ReportDownAsync(node, CancellationToken.None);
            return outcome;
        }
        catch (Exception exception) when (exception.MayPass())
        {
            return new Refusal(RefusalCode.GridUnavailable, $"cluster {node.Cluster} does not answer");
        }
    }
}
