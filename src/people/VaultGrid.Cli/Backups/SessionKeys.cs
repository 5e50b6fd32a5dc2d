using VaultGrid.Client;

namespace VaultGrid.Cli.Backups;

/// <summary>The keys for which administrators open their pieces of a backup.</summary>
internal static class SessionKeys
{
    /// <summary>A node's, from the node's own site. It is not verified yet.</summary>
    public static Task<Outcome<SessionKeyStatus>> AskAsync(Invocation run, NodeId node) =>
        run.Sites.AtSiteOfAsync(node.Cluster, () => run.GetSessionKeyAsync(node));

    // Every node has a session key, whether or not it serves Domains. Programs implement ITrustGrid, so the operation stays there.
    public static Task<Outcome<SessionKeyStatus>> GetSessionKeyAsync(this Invocation run, NodeId node) =>
        run.Grid.Trusts.GetSessionKeyAsync(node, run.Cancellation);
}
