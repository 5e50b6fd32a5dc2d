using VaultGrid.Client.Secrets;

namespace VaultGrid.LocalGrid;

/// <summary>Shared keys whose holders are at several of <see cref="LocalSites"/>. Site 1's administrators approve their use.</summary>
public sealed class LocalSitesKeys
{
    private readonly LocalSites _sites;

    internal LocalSitesKeys(LocalSites sites) => _sites = sites;

    /// <summary>Has the holders generate a key that the local client may use; site 1 coordinates.</summary>
    public async Task<VerifiedKey> GenerateAsync(KeyId name, KeyKind kind, HolderSet holders, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(holders);
        var first = _sites[1];
        var policy = first.SharedKeys.Policy(name, kind);
        var plain = (GenerateKeyRequest)first.SharedKeys.GenerateRequest(policy, kind, holders).Request;
        var request = Across(plain with { Devices = _sites.Devices(holders.Nodes) });
        var done = await first.Requests.DoAsync(request, policy.ToUtf8(), _sites.Approve(request), cancellationToken).ConfigureAwait(false);
        return await first.SharedKeys.VerifyAsync(done.Key!.Value, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>The request for new shares of a key.</summary>
    public RequestDocument RefreshRequest(VerifiedKey key) => Across(_sites[1].SharedKeys.RefreshRequest(key).Request);

    /// <summary>A request that names each of its clusters' own administrators.</summary>
    public RequestDocument Across(Request request)
    {
        ArgumentNullException.ThrowIfNull(request);
        List<Hash256> policies =
        [
            .. (request.Clusters?.All ?? [request.Cluster]).Select(cluster => _sites.Of(cluster).Ceremony.AdminsPolicy.Hash()),
        ];
        return RequestDocument.Of(request with { Policy = policies[0], Policies = ClusterPolicies.Of(policies) });
    }
}
