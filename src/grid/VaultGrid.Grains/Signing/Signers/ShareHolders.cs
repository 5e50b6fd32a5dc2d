using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Signing;

/// <summary>
/// The candidates of a shared key: the holders that its version names, each with a share of its own, whatever its cluster.
/// </summary>
internal sealed class ShareHolders(IGrainFactory grains, IReadOnlyList<NodeId> holders) : ICandidates
{
    public bool TracksHealth => false;

    public ValueTask<IReadOnlyList<NodeId>> ListAsync(bool fresh, CancellationToken cancellationToken) => new(holders);

    public IEnclavePort Enclave(NodeId node) => grains.Enclave(node);

    public Refusal TooFew(int threshold, IReadOnlyList<NodeId> available) =>
        new(RefusalCode.GridUnavailable, $"{threshold} holders of the key use it together, and {available.Count} can");
}
