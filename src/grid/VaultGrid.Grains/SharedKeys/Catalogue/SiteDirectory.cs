using System.Collections.Concurrent;
using Microsoft.Extensions.Options;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Sites;

/// <summary>
/// What other sites tell of their clusters, and of the keys that they hold together with this one. None of it is verified here. Any thread
/// may call.
/// </summary>
internal sealed class SiteDirectory(OtherSites sites, IGrainFactory grains, IOptions<GridGrainOptions> options, TimeProvider time)
{
    // Whoever asks for keys that don't exist is not to use up this site's calls at the others.
    private static readonly TimeSpan KeysKnownFor = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<ClusterId, ClusterHistory> _histories = new();
    private Listing? _listing;

    private SharedKeyOptions Options => options.Value.SharedKeys;

    /// <summary>The administrators and members of another site's cluster; the last copy while that site is down or slow.</summary>
    public async Task<Outcome<ClusterHistory>> HistoryAsync(ClusterId cluster, CancellationToken cancellationToken)
    {
        var fetching = FetchHistoryAsync(cluster);
        if (!_histories.TryGetValue(cluster, out var last))
            return await fetching.WaitAsync(cancellationToken);
        await InTimeAsync(fetching, cancellationToken);
        return _histories.GetValueOrDefault(cluster, last);
    }

    /// <summary>The shared keys that the nodes of other sites list.</summary>
    public async Task<IReadOnlyList<(NodeId Node, HeldKey Key)>> KeysAsync(CancellationToken cancellationToken)
    {
        if (Volatile.Read(ref _listing) is { } known && time.GetElapsedTime(known.At) < KeysKnownFor)
            return known.Keys;

        // The last site is not waited for long, however many clusters it has.
        var asked = sites.All.Select(site => Task.WhenAll(site.Clusters.Select(FetchKeysAsync))).ToList();
        while (asked.FindAll(call => !call.IsCompleted) is [_, _, ..] pending)
            await Task.WhenAny(pending).WaitAsync(cancellationToken);
        await InTimeAsync(Task.WhenAll(asked), cancellationToken);
        var told = await Task.WhenAll(asked.Where(call => call.IsCompleted));
        var listing = new Listing([.. told.SelectMany(clusters => clusters).SelectMany(keys => keys)], time.GetTimestamp());
        Volatile.Write(ref _listing, listing);
        return listing.Keys;
    }

    private static IEnumerable<NodeId> MembersIn(ClusterHistory history, ClusterId cluster) =>
        history
            .Records.Select(record => MembershipRecord.Parse(record.Document.Span).Is(out var members, out _) ? members : null)
            .MaxBy(members => members?.Number)
            ?.Nodes.Select(index => new NodeId(cluster, index))
        ?? [];

    private async Task InTimeAsync(Task asking, CancellationToken cancellationToken)
    {
        try
        {
            await asking.WaitAsync(Options.CeremonyPatience, time, cancellationToken);
        }
        catch (TimeoutException)
        {
            // The call goes on, so that the site is found to be silent.
        }
    }

    // A site answers for its whole cluster, whichever node is named.
    private async Task<Outcome<ClusterHistory>> FetchHistoryAsync(ClusterId cluster) =>
        (await AskAsync(new NodeId(cluster, 1), new ClusterHistoryCall())).Then<ClusterHistory>(history => _histories[cluster] = history);

    private async Task<List<(NodeId Node, HeldKey Key)>> FetchKeysAsync(ClusterId cluster)
    {
        if (!(await FetchHistoryAsync(cluster)).Is(out var history, out _))
            return [];
        var nodes = MembersIn(history, cluster).ToList();
        var told = await Task.WhenAll(nodes.Select(node => AskAsync(node, new StatusCall())));
        return
        [
            .. nodes.Zip(told).SelectMany(one => one.Second.Is(out var status, out _) ? status.Keys : [], (one, key) => (one.First, key)),
        ];
    }

    private Task<Outcome<T>> AskAsync<T>(NodeId node, EnclaveCall<T> call)
        where T : notnull =>
        new TimedPort(sites.Enclave(grains, node), node, Options.StepTimeout, time).AskAsync(call, CancellationToken.None);

    private sealed record Listing(IReadOnlyList<(NodeId Node, HeldKey Key)> Keys, long At);
}
