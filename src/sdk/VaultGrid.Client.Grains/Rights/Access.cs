using static VaultGrid.Model.Rights.RightsScope;

namespace VaultGrid.Client.Grains;

/// <summary>
/// A caller's rights at one call, applied to what doesn't say by its name whose it is. A check answers null or the refusal, which tells
/// nothing of what was denied.
/// </summary>
internal sealed class Access(RightsInForce inForce, CallerRights rights, KeyRegister keys, string caller)
{
    public RightsInForce InForce => inForce;

    public CallerRights Rights => rights;

    /// <summary>An administrator's keys. Grants go by names, and a deleted key's name may be another key's now.</summary>
    public IReadOnlySet<Hash256>? OnlyKeys { get; init; }

    public bool SeesAll => rights.Has(Right.See, Grid);

    /// <summary>Whether the caller sees a cluster's nodes. Of a closed grid everybody does: whoever sets it up has to.</summary>
    public bool SeesNodes(ClusterId cluster) => inForce.IsClosed || rights.SeesInto(cluster);

    /// <summary>Whether the caller sees something of a customer's clusters.</summary>
    public bool SeesInto(string customer) =>
        inForce.Document?.Assignments.Any(assigned => assigned.Customer.ToString() == customer && rights.SeesInto(assigned.Cluster))
            is true;

    public bool Allows(Right right, PlacedKey key) => OnlyKeys?.Contains(key.Hash) is not false && key.Allows(rights, right);

    /// <summary>A key by its hash: a shared one, or one of these clusters'.</summary>
    public async ValueTask<Refusal?> KeyAsync(
        Right right,
        Hash256 key,
        IEnumerable<ClusterId> clusters,
        CancellationToken cancellationToken
    )
    {
        if (rights.Has(right, Grid))
            return null;
        if (
            !(await keys.FindAsync(key, clusters, cancellationToken).ConfigureAwait(false)).Is(out var placed, out var refusal)
            && refusal.Code.IsRetriable()
        )
            return refusal;
        return placed is not null && Allows(right, placed) ? null : rights.Lacks(right, "this key");
    }

    public ValueTask<Refusal?> SeeAsync(SessionStatus session, CancellationToken cancellationToken) =>
        SeeAsync(
            [.. session.Tries.SelectMany(tried => tried.Participants, (_, node) => node.Cluster)],
            session.Key,
            "this session",
            cancellationToken
        );

    public ValueTask<Refusal?> SeeAsync(CeremonyStatus ceremony, CancellationToken cancellationToken) =>
        SeeAsync([.. ceremony.Members.Select(member => member.Node.Cluster)], ceremony.Key, "this ceremony", cancellationToken);

    /// <summary>What happened in some clusters, perhaps to a key, is seen by who sees one of them or the key.</summary>
    private async ValueTask<Refusal?> SeeAsync(
        IReadOnlyList<ClusterId> clusters,
        Hash256? key,
        string what,
        CancellationToken cancellationToken
    )
    {
        if (SeesAll || clusters.Any(cluster => rights.Has(Right.See, new OfCluster(cluster))))
            return null;
        if (key is not { } hash)
            return rights.Lacks(Right.See, what);
        return await KeyAsync(Right.See, hash, clusters, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// A request that was filed. Whoever filed it sees it as long as they see into its cluster, also before its key is made and after it is
    /// gone.
    /// </summary>
    public ValueTask<Refusal?> SeeAsync(RequestStatus request, CancellationToken cancellationToken)
    {
        if (Beyond(request.Action) is { } scope)
            return new(rights.Check(Right.See, scope));
        var clusters = request.Clusters ?? [request.Cluster];
        if (request.Caller == caller && clusters.Any(rights.SeesInto))
            return default;
        var key = request.Key
            ?? (
                request.Request is { } bytes && RecentRequests.Read(bytes.Span).Is(out var document, out _)
                    ? document.Request.ExistingKey()
                    : null
            );
        return SeeAsync(clusters, key, "this request", cancellationToken);
    }

    /// <summary>
    /// Filing or executing takes the right on the request's key, and on each cluster that it gives work to and that doesn't hold the key.
    /// </summary>
    public async ValueTask<Refusal?> RequestAsync(Right right, ReadOnlyMemory<byte> asked, CancellationToken cancellationToken)
    {
        if (rights.Has(right, Grid))
            return null;
        if (!RecentRequests.Read(asked.Span).Is(out var document, out var refusal))
            return refusal;
        var request = document.Request;

        // Every document has somebody operate the grid, so administrators can't shut themselves out.
        if (request is ChangeRightsRequest && rights.Has(Right.Operate, Grid))
            return null;
        if (Beyond(request.Action) is { } scope)
            return rights.Check(right, scope);

        var (clusters, name) = (ClustersOf(request), request.NewKey());
        if (request.ExistingKey() is { } key)
        {
            if ((await keys.FindAsync(key, clusters, cancellationToken).ConfigureAwait(false)).Is(out var placed, out refusal))
            {
                if (!Allows(right, placed))
                    return rights.Lacks(right, "this request's key");

                // An import takes the right on its new key as well.
                if (name is null)
                    (clusters, name) = (clusters.Except(placed.Clusters), placed.Name);
            }
            else if (refusal.Code.IsRetriable())
            {
                return refusal;
            }
        }

        return clusters.All(cluster => rights.Has(right, name is { } named ? new OfKey(cluster, named) : new OfCluster(cluster)))
            ? null
            : rights.Lacks(right, "every cluster of this request");
    }

    // Approved in a cluster, but about more than that.
    private static RightsScope? Beyond(string action) =>
        action switch
        {
            "change-rights" or "change-root" => Grid,
            "bootstrap-trust" => Trusts,
            _ => null,
        };

    private static IEnumerable<ClusterId> ClustersOf(Request request) =>
        (request.Clusters?.All ?? [request.Cluster]).Union(request.NewHolders()?.Clusters ?? []);
}
