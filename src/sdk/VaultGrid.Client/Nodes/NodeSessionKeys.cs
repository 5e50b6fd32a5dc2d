namespace VaultGrid.Client;

/// <summary>Every node has a session key, whether or not it serves Domains.</summary>
public static class NodeSessionKeys
{
    /// <summary>The key to which a backup's pieces are sealed for a node. The caller verifies the node's signature.</summary>
    public static Task<Outcome<SessionKeyStatus>> GetSessionKeyAsync(this IVaultGrid grid, NodeId node, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(grid);

        // Programs implement the operation as a member of ITrustGrid, so it can't move from there.
        return grid.Trusts.GetSessionKeyAsync(node, cancellationToken);
    }
}
