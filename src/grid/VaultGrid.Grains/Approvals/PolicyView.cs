using System.Collections.Concurrent;

namespace VaultGrid.Grains.Approvals;

/// <summary>Policies that this silo has seen, by their hash: a hash never changes its meaning. For early answers only.</summary>
internal sealed class PolicyView
{
    // In bytes of documents: a policy with an address book weighs as much as a hundred without.
    private const long Limit = 8 * 1024 * 1024;

    private readonly ConcurrentDictionary<Hash256, KeyPolicy> _known = new();
    private long _bytes;

    /// <summary>The policy that a request names; null where the grid has not seen it.</summary>
    public async ValueTask<KeyPolicy?> FindAsync(IGrainFactory grains, Request request, CancellationToken cancellationToken)
    {
        if (_known.TryGetValue(request.Policy, out var known))
            return known;

        if (request is SignRequest { Subject: SigningSubject.Message or SigningSubject.Document } signing)
        {
            var shared = await grains.GetGrain<ISharedKeyGrain>(signing.Key.ToString()).GetPolicyAsync(cancellationToken);
            if (
                shared.Value is { } news
                && Hash256.Of("policy", news.Document.Span) == request.Policy
                && KeyPolicy.Parse(news.Document.Span).Is(out var inForce, out _)
            )
                return Remember(request.Policy, inForce, news.Document.Length);
        }

        foreach (var cluster in request.Clusters?.All ?? [request.Cluster])
        {
            var document = await AskAsync(grains, request, cluster, cancellationToken);
            if (Hash256.Of("policy", document.Span) != request.Policy || !KeyPolicy.Parse(document.Span).Is(out var policy, out _))
                continue;
            return Remember(request.Policy, policy, document.Length);
        }

        return null;
    }

    private KeyPolicy Remember(Hash256 hash, KeyPolicy policy, int bytes)
    {
        if (Interlocked.Add(ref _bytes, bytes) > Limit)
        {
            _known.Clear();
            Interlocked.Exchange(ref _bytes, bytes);
        }

        return _known[hash] = policy;
    }

    private static async Task<ReadOnlyMemory<byte>> AskAsync(
        IGrainFactory grains,
        Request request,
        ClusterId id,
        CancellationToken cancellationToken
    )
    {
        var cluster = grains.GetGrain<IClusterGrain>(id.ToString());
        var key = request switch
        {
            SignRequest sign => sign.Key,
            ChangePolicyRequest change => change.Key,
            _ => (Hash256?)null,
        };
        if (key is not { } hash)
            return (await cluster.GetAdminsAsync(request.Policy, cancellationToken)).Value?.Document ?? default;

        var found = await cluster.FindKeyAsync(hash, cancellationToken);
        if (found.Value is not { } named)
            return default;
        var report = await grains.GetGrain<IKeyGrain>($"{id}/{named.KeyId}").GetAsync(cancellationToken);
        return report.Value?.PolicyDocument ?? default;
    }
}
