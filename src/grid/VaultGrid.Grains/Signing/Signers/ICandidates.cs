using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Signing;

/// <summary>The nodes that may sign with a key, and the way to them.</summary>
internal interface ICandidates
{
    /// <summary>True where the list leaves out nodes that are down, so that the coordinator needn't remember them.</summary>
    bool TracksHealth { get; }

    /// <summary>A cluster of this site, for a key that other sites coordinate too; else null.</summary>
    ClusterId? Home => null;

    /// <summary>The nodes, in order of preference.</summary>
    /// <param name="fresh">Whether every node is asked now, where the list tracks health.</param>
    /// <param name="cancellationToken">Leaves out those that aren't known by then.</param>
    ValueTask<IReadOnlyList<NodeId>> ListAsync(bool fresh, CancellationToken cancellationToken);

    /// <summary>A try has failed: a cached list may be out of date.</summary>
    void Invalidate() { }

    /// <summary>A node's enclave.</summary>
    IEnclavePort Enclave(NodeId node);

    /// <summary>True for a node whose answers come through another site's relay and silo.</summary>
    bool IsAtOtherSite(NodeId node) => false;

    /// <summary>True where a call costs so little that the node is told ahead what it will be asked.</summary>
    bool TakesHints(NodeId node) => true;

    /// <summary>The <c>grid.unavailable</c> that says who is missing.</summary>
    Refusal TooFew(int threshold, IReadOnlyList<NodeId> available);
}
