using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.Signing;

/// <summary>
/// The candidates of a shared key: the holders that its version names, each with a share of its own, whatever its cluster or site.
/// </summary>
internal sealed class ShareHolders(IGrainFactory grains, OtherSites sites, IReadOnlyList<NodeId> holders) : ICandidates
{
    public bool TracksHealth => false;

    public ClusterId? Home { get; init; }

    public ValueTask<IReadOnlyList<NodeId>> ListAsync(bool fresh, CancellationToken cancellationToken) => new(holders);

    public IEnclavePort Enclave(NodeId node) => sites.Enclave(grains, node);

    public bool IsAtOtherSite(NodeId node) => !sites.IsLocal(node);

    public Refusal TooFew(int threshold, IReadOnlyList<NodeId> available) =>
        new(RefusalCode.GridUnavailable, $"{threshold} holders of the key use it together, and {available.Count} can");
}
