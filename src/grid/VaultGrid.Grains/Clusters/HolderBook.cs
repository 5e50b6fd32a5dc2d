using System.Collections.Concurrent;
using VaultGrid.Grains.Enclaves;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Clusters;

/// <summary>
/// Which nodes serve with a key in each cluster, so that not every signature asks its clusters for it. A hint, known for a moment: a
/// cluster on this silo that sees its nodes change, and a session that was spoiled, have it asked anew.
/// </summary>
internal sealed class HolderBook(NodeRoute routing, IEnclaveAttachments attachments, TimeProvider time)
{
    private const int Limit = 4096;

    private static readonly TimeSpan KnownFor = TimeSpan.FromSeconds(1);

    private readonly RecentlyUsed<(ClusterId Cluster, Hash256 Key), (ImmutableArray<NodeId> Nodes, DateTimeOffset At)> _known = new(Limit);
    private readonly ConcurrentDictionary<ClusterId, (Task<SigningRoutes> Routes, DateTimeOffset At, int Changes)> _routes = new();
    private int _changes;

    /// <summary>The nodes that have counted payments lately.</summary>
    public RecentSigners Signers { get; } = new();

    /// <summary>
    /// The nodes that a signature of one cluster of this grid is brought to. Those who come while the cluster is asked share its answer.
    /// </summary>
    public async ValueTask<ImmutableArray<NodeId>> RouteAsync(
        IGrainFactory grains,
        SignRequest request,
        bool isCounted,
        CancellationToken cancellationToken
    )
    {
        var (now, changes) = (time.GetUtcNow(), Volatile.Read(ref _changes));
        if (
            !_routes.TryGetValue(request.Cluster, out var known)
            || known.Changes != changes
            || !now.IsWithin(KnownFor, known.At)
            || known.Routes.IsFaulted
        )
            _routes[request.Cluster] = known = (AskAsync(grains, request.Cluster), now, changes);
        return (await known.Routes.WaitAsync(cancellationToken)).For(request.Key, isCounted);
    }

    /// <summary>The nodes that may serve in a session, in the order in which the cluster would have them serve.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="gateway">The way to it.</param>
    /// <param name="key">The hash of the key's birth record.</param>
    /// <param name="fresh">Whether every node is asked now.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async ValueTask<Outcome<ImmutableArray<NodeId>>> GetAsync(
        ClusterId cluster,
        IClusterGateway gateway,
        Hash256 key,
        bool fresh,
        CancellationToken cancellationToken
    )
    {
        if (!fresh && _known.TryFind((cluster, key), out var known) && time.GetUtcNow().IsWithin(KnownFor, known.At))
            return known.Nodes;
        var before = Volatile.Read(ref _changes);
        var holders = await gateway.GetHoldersAsync(key, fresh, cancellationToken);
        if (holders.Is(out var nodes, out _) && Volatile.Read(ref _changes) == before)
            _known.Set((cluster, key), (nodes, time.GetUtcNow()));
        return holders;
    }

    /// <summary>Something has changed: everything is asked anew.</summary>
    public void Forget()
    {
        Interlocked.Increment(ref _changes);
        _known.Clear();
    }

    private async Task<SigningRoutes> AskAsync(IGrainFactory grains, ClusterId cluster) =>
        new(routing, (await grains.GetGrain<IClusterGrain>(cluster.ToString()).GetNodesAsync(CancellationToken.None)).Nodes, node =>
            attachments.Find(node) is not null
        );
}
