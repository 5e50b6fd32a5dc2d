using VaultGrid.Client.Secrets;

namespace VaultGrid.LocalGrid;

/// <summary>
/// Keys that nodes of a grid on this machine generate together: its administrators approve what has to be approved, its client uses them.
/// </summary>
public sealed class LocalSharedKeys
{
    internal LocalSharedKeys(LocalVaultGrid grid, SharedKeyCaller caller) => (Grid, Caller) = (grid, caller);

    /// <summary>The use of keys, under the certificate of the client <c>vaultgrid://client/local</c>.</summary>
    public SharedKeyCaller Caller { get; }

    internal LocalVaultGrid Grid { get; }

    /// <summary>The first so many nodes of a grid, cluster by cluster: holders of which f may be malicious.</summary>
    public HolderSet Holders(int nodes, int faulty) =>
        Steps.Done(HolderSet.Of(Grid.Nodes.Take(nodes).Select(node => node.Id), faulty), $"({nodes}, {faulty})");

    /// <summary>A policy: the administrators' quorum, and the local client may do everything without approvals.</summary>
    public KeyPolicy Policy(KeyId key, KeyKind kind, TimeSpan? refresh = null)
    {
        var policy = Grid.Ceremony.Policy(
            key,
            Grid.Quorum,
            kind.Algorithm() is { } algorithm ? [algorithm] : [],
            kind.Algorithms().IsEmpty ? [] : Paths(kind)
        );
        return policy with { Permissions = [KeyGrant.For(Grid.Identity.Certificate, kind.Operations())], Refresh = refresh };
    }

    /// <summary>Has holders generate a key together, under <see cref="Policy"/>; answers its evidence, verified.</summary>
    public async Task<VerifiedKey> GenerateAsync(KeyId key, KeyKind kind, HolderSet holders, CancellationToken cancellationToken) =>
        await GenerateAsync(Policy(key, kind), kind, holders, cancellationToken).ConfigureAwait(false);

    /// <summary>The same under a policy.</summary>
    public async Task<VerifiedKey> GenerateAsync(KeyPolicy policy, KeyKind kind, HolderSet holders, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(policy);
        var status = await Grid
            .Requests.DoAsync(GenerateRequest(policy, kind, holders), policy.ToUtf8(), Grid.Quorum, cancellationToken)
            .ConfigureAwait(false);
        return await VerifyAsync(status.Key!.Value, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>The request for it.</summary>
    public RequestDocument GenerateRequest(KeyPolicy policy, KeyKind kind, HolderSet holders)
    {
        ArgumentNullException.ThrowIfNull(policy);
        ArgumentNullException.ThrowIfNull(holders);
        var (cluster, clusters) = Scope(holders.Clusters);
        return RequestDocument.Of(
            new GenerateKeyRequest
            {
                Id = LocalRequests.NewId(),
                Cluster = cluster,
                Clusters = clusters,
                Policy = Grid.Ceremony.AdminsPolicy.Hash(),
                Revocations = Grid.Requests.Revocations,
                Expires = Grid.Requests.Expires,
                Purpose = $"new key {policy.KeyId}",
                KeyId = policy.KeyId,
                Kind = kind,
                Holders = holders,
                Devices = Grid.DevicesOf(holders.Nodes),
                FirstPolicy = policy.Hash(),
            }
        );
    }

    /// <summary>Asks for a key's evidence and verifies it.</summary>
    public async Task<VerifiedKey> VerifyAsync(Hash256 key, CancellationToken cancellationToken) =>
        Steps.Done(await Caller.VerifyAsync(key, cancellationToken).ConfigureAwait(false), $"the evidence of key {key}");

    internal static (ClusterId Cluster, ClusterSet? Clusters) Scope(IReadOnlyList<ClusterId> clusters)
    {
        if (clusters is [var only])
            return (only, null);
        return ClusterSet.TryCreate(clusters, out var set)
            ? (clusters[0], set)
            : throw new InvalidOperationException("Clusters are ascending and distinct.");
    }

    private static IEnumerable<PathPattern> Paths(KeyKind kind) =>
        (kind.HasChildKeys() ? (string[])["m", "m/*", "m/*/*"] : ["m"]).Select(text =>
            PathPattern.TryParse(text, out var pattern) ? pattern : throw new InvalidOperationException("A fixed pattern.")
        );
}
