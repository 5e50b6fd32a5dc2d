using System.Collections.Concurrent;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Sites;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Approvals;

/// <summary>Policies that this silo has seen, by their hash: a hash never changes its meaning. For early answers only.</summary>
internal sealed class PolicyView(OtherSites sites, TimeProvider time)
{
    // In bytes of documents: a policy with an address book weighs as much as a hundred without.
    private const long MaxBytes = 16 * 1024 * 1024;

    private readonly RecentlyUsed<Hash256, (KeyPolicy Policy, int Bytes)> _known = new(MaxBytes, cached => cached.Bytes);
    private readonly ConcurrentDictionary<Hash256, bool> _unshared = new();
    private readonly SuccessorLooks _looks = new(time);

    /// <summary>
    /// The policy that judges a request: the key's newest if that keeps it, else the one that it names. Null for an unknown one.
    /// </summary>
    public async ValueTask<KeyPolicy?> FindAsync(IGrainFactory grains, Request request, CancellationToken cancellationToken)
    {
        if (request is ChangePolicyRequest)
            _looks.ExpectChange(request.Policy);
        if (
            request is SignRequest sign
            && sign.Policy != default
            && _looks.IsDue(sign.Policy, Cached(sign.Policy))
            && await NewestAsync(grains, sign, cancellationToken) is { } newest
            && newest.Keeps(sign)
        )
        {
            _looks.ExpectChange(sign.Policy);
            return newest;
        }

        return await NamedAsync(grains, request, cancellationToken);
    }

    // Asking for a key that isn't shared has the other sites searched, so that is done once.
    private async Task<KeyPolicy?> NewestAsync(IGrainFactory grains, SignRequest request, CancellationToken cancellationToken)
    {
        if (
            !_unshared.ContainsKey(request.Key)
            && (await grains.GetGrain<ISharedKeyGrain>(request.Key.ToString()).GetPolicyAsync(cancellationToken)).Value is { } shared
        )
            return Take(shared.Document);
        foreach (var cluster in (request.Clusters?.All ?? [request.Cluster]).Where(cluster => sites.Of(cluster) is null))
        {
            if (Take(await OfClusterKeyAsync(grains, cluster, request.Key, cancellationToken)) is not { } policy)
                continue;
            _unshared[request.Key] = true;
            return policy;
        }

        _unshared.TryRemove(request.Key, out _);
        return null;
    }

    private async ValueTask<KeyPolicy?> NamedAsync(IGrainFactory grains, Request request, CancellationToken cancellationToken)
    {
        if (Cached(request.Policy) is { } known)
            return known;

        if (KeyOf(request) is { } key && await OfSharedKeyAsync(grains, request, key, cancellationToken) is { } inForce)
            return inForce;
        foreach (var cluster in (request.Clusters?.All ?? [request.Cluster]).Where(cluster => sites.Of(cluster) is null))
        {
            if (Take(request.Policy, await AskAsync(grains, request, cluster, cancellationToken)) is { } policy)
                return policy;
        }

        if (request is ChangePolicyRequest change)
            return Take(change.Policy, (await grains.ChangesOf(change.Key).FindPolicyAsync(change.Policy, cancellationToken)).Document);
        return KeyOf(request) is null && sites.HaveClusterOf(request)
            ? await OfSiteAsync(grains, SiteApprovals.SitesOf(request)[0], cancellationToken)
            : null;
    }

    /// <summary>A key's policy in force, as far as the grid knows; null where it can't be had now.</summary>
    public async Task<KeyPolicy?> InForceAsync(
        IGrainFactory grains,
        Hash256 key,
        IEnumerable<ClusterId> clusters,
        CancellationToken cancellationToken
    )
    {
        var document = (await grains.GetGrain<ISharedKeyGrain>(key.ToString()).GetPolicyAsync(cancellationToken)).Value?.Document
            ?? default;
        foreach (var cluster in clusters.Where(cluster => document.IsEmpty && sites.Of(cluster) is null))
            document = await OfClusterKeyAsync(grains, cluster, key, cancellationToken);
        return Take(document);
    }

    /// <summary>The newest policy of the key that is to sign. Once it was seen, that takes no statement.</summary>
    public async ValueTask<Outcome<KeyPolicy>> OfSignerAsync(IGrainFactory grains, SignRequest request, CancellationToken cancellationToken)
    {
        if (Cached(request.Policy) is { Rules: null } plain && _looks.IsQuiet(request.Policy))
            return plain;
        if (
            !_unshared.ContainsKey(request.Key)
            && (await grains.GetGrain<ISharedKeyGrain>(request.Key.ToString()).GetPolicyAsync(cancellationToken)).Value is { } news
            && Take(news.Document) is { } shared
        )
            return shared;
        foreach (var cluster in (request.Clusters?.All ?? [request.Cluster]).Where(cluster => sites.Of(cluster) is null))
        {
            if (
                (await grains.GetGrain<IClusterGrain>(cluster.ToString()).FindKeyAsync(request.Key, cancellationToken)).Value is not { } key
            )
                continue;
            var policy = Cached(key.Policy) ?? Take(await OfClusterKeyAsync(grains, cluster, key.Key, cancellationToken));
            if (policy is null)
                continue;
            _unshared[request.Key] = true;
            return policy;
        }

        _unshared.TryRemove(request.Key, out _);
        return Cached(request.Policy) is { } named
            ? named
            : new Refusal(RefusalCode.GridUnavailable, "the key's policy can't be read now: ask again");
    }

    /// <summary>The sites of a request, each with its administrators' policy; null for one that can't be had now.</summary>
    public async Task<IReadOnlyList<(RequestSite Site, KeyPolicy? Policy)>> OfSitesAsync(
        IGrainFactory grains,
        Request request,
        CancellationToken cancellationToken
    ) =>
        await Task.WhenAll(SiteApprovals.SitesOf(request).Select(async site => (site, await OfSiteAsync(grains, site, cancellationToken))));

    /// <summary>
    /// The policy under which an administrator decides on a request: across sites that of their own site. Null where it may be one that the
    /// grid has not seen.
    /// </summary>
    public async ValueTask<KeyPolicy?> FindAsync(
        IGrainFactory grains,
        Request request,
        Func<KeyPolicy, bool> isTheirs,
        CancellationToken cancellationToken
    )
    {
        if (request.Policies is null)
            return await FindAsync(grains, request, cancellationToken);
        if (SiteApprovals.SitesOf(request).Select(site => Cached(site.Policy)).FirstOrDefault(IsTheirs) is { } seen)
            return seen;
        var policies = (await OfSitesAsync(grains, request, cancellationToken)).Select(site => site.Policy).ToList();
        return policies.Find(IsTheirs) ?? (policies.Contains(null) ? null : policies[0]);

        bool IsTheirs(KeyPolicy? policy) => policy is not null && isTheirs(policy);
    }

    private async Task<KeyPolicy?> OfSharedKeyAsync(IGrainFactory grains, Request request, Hash256 key, CancellationToken cancellationToken)
    {
        var grain = grains.GetGrain<ISharedKeyGrain>(key.ToString());
        if ((await grain.GetPolicyAsync(cancellationToken)).Value is not { } news)
            return null;
        var policy = Take(request.Policy, news.Document);

        // Another site may have changed it. A client's own call names no policy.
        return policy is null && request.Policy != default && sites.HaveClusterOf(request)
            ? Take(request.Policy, (await grain.GetAsync(cancellationToken)).Value?.PolicyDocument ?? default)
            : policy;
    }

    // What another site tells is kept with its cluster, for the time when that site is down.
    private async Task<KeyPolicy?> OfSiteAsync(IGrainFactory grains, RequestSite site, CancellationToken cancellationToken)
    {
        if (Cached(site.Policy) is { } known)
            return known;
        foreach (var id in site.Clusters.OrderBy(id => sites.Of(id) is not null))
        {
            var cluster = grains.GetGrain<IClusterGrain>(id.ToString());
            if (Take(site.Policy, (await cluster.GetAdminsAsync(site.Policy, cancellationToken)).Value?.Document ?? default) is { } kept)
                return kept;
            var history = await grains.GetGrain<IClusterBridgeGrain>(id.ToString()).GetHistoryAsync(cancellationToken);
            foreach (var document in DocumentsIn(history.Value))
            {
                if (Take(site.Policy, document) is not { } told)
                    continue;
                await cluster.LearnAdminsAsync(new PolicyNews(document), cancellationToken);
                return told;
            }
        }

        return null;
    }

    private static IEnumerable<ReadOnlyMemory<byte>> DocumentsIn(ClusterHistoryReport? report)
    {
        if (report is null)
            return [];
        var reader = new WireReader(report.History.Span);
        var history = ClusterHistory.Read(ref reader);
        return history.Policies.Concat(history.Records.Select(record => record.Document));
    }

    private KeyPolicy? Take(ReadOnlyMemory<byte> document)
    {
        var hash = Hash256.Of("policy", document.Span);
        return Cached(hash) ?? Take(hash, document);
    }

    private KeyPolicy? Take(Hash256 hash, ReadOnlyMemory<byte> document) =>
        Hash256.Of("policy", document.Span) == hash && KeyPolicy.Parse(document.Span).Is(out var policy, out _)
            ? Remember(hash, policy, document.Length)
            : null;

    // The key under whose own policy it is approved; null where the cluster's administrators decide.
    private static Hash256? KeyOf(Request request) => request is SignRequest or ChangePolicyRequest ? request.ExistingKey() : null;

    private KeyPolicy Remember(Hash256 hash, KeyPolicy policy, int bytes) => _known.GetOrAdd(hash, (policy, bytes)).Policy;

    private KeyPolicy? Cached(Hash256 hash) => _known.TryFind(hash, out var cached) ? cached.Policy : null;

    private static async Task<ReadOnlyMemory<byte>> AskAsync(
        IGrainFactory grains,
        Request request,
        ClusterId id,
        CancellationToken cancellationToken
    )
    {
        return KeyOf(request) is { } hash
            ? await OfClusterKeyAsync(grains, id, hash, cancellationToken)
            : (await grains.GetGrain<IClusterGrain>(id.ToString()).GetAdminsAsync(request.Policy, cancellationToken)).Value?.Document
                ?? default;
    }

    private static async Task<ReadOnlyMemory<byte>> OfClusterKeyAsync(
        IGrainFactory grains,
        ClusterId id,
        Hash256 key,
        CancellationToken cancellationToken
    )
    {
        var found = await grains.GetGrain<IClusterGrain>(id.ToString()).FindKeyAsync(key, cancellationToken);
        if (found.Value is not { } named)
            return default;
        var report = await grains.GetGrain<IKeyGrain>($"{id}/{named.KeyId}").GetAsync(cancellationToken);
        return report.Value?.PolicyDocument ?? default;
    }
}
