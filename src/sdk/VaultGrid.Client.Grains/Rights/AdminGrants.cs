using VaultGrid.Client.Operations;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>
/// The rights that come with administering a key: to see it with its accounts, to test its backup, and to have its quorum asked for its
/// next policy or for a deposit's return, and to stop its payments. They count only in operations that are open to administrators.
/// </summary>
internal sealed class AdminGrants(IGrainFactory grains, GrainVaultGrid grid, CertificateIdentity admin, CancellationToken cancellation)
{
    /// <summary>Looks only at the keys that a call is about, and keeps nothing, so a change of administrators counts at once.</summary>
    public async Task<Outcome<(CallerRights Rights, HashSet<Hash256> Keys)>> ForAsync(Requirement needs, CallerRights limits)
    {
        if (!(await KeysAsync(needs).ConfigureAwait(false)).Is(out var keys, out var refusal) && refusal.Code.IsRetriable())
            return refusal;
        keys ??= [];
        return (RightsOn(keys, needs, limits), keys.Select(key => key.Hash).ToHashSet());
    }

    private static CallerRights RightsOn(List<PlacedKey> keys, Requirement needs, CallerRights limits)
    {
        var rights = needs is Requirement.OnRequest or Requirement.OnAccount(not Right.See, _) ? Right.File | Right.Execute : Right.See;

        // A backup's test, and the attestation before it, are asked of a node and name no key.
        if (needs is Requirement.OnScope(var asked, RightsScope.OfCluster holder))
            return limits.Only(asked, keys.Exists(key => key.Clusters.Contains(holder.Cluster)) ? [holder] : []);
        return limits.Only(rights, keys.SelectMany(key => key.Clusters, (key, cluster) => new RightsScope.OfKey(cluster, key.Name)));
    }

    private async Task<Outcome<List<PlacedKey>>> KeysAsync(Requirement needs) =>
        needs switch
        {
            Requirement.OnSharedKey(_, var key) => await OneAsync(key, null).ConfigureAwait(false),
            Requirement.OnKey(_, var cluster, var key) => await OneAsync(key, cluster).ConfigureAwait(false),
            Requirement.OnRequest(_, var bytes, _) => RecentRequests.Read(bytes.Span).Is(out var document, out _)
            && document.Request is ChangePolicyRequest change
                ? await OneAsync(change.Key, change.Cluster).ConfigureAwait(false)
                : new List<PlacedKey>(),
            Requirement.OnAccount(_, var account) => await OfAccountAsync(account).ConfigureAwait(false),
            Requirement.OnScope(_, RightsScope.OfKey key) => await AllAsync([key.Cluster]).ConfigureAwait(false),
            Requirement.OnScope(_, RightsScope.OfCluster(var cluster)) => await AllAsync([cluster]).ConfigureAwait(false),
            Requirement.SeeInto(var cluster) => await AllAsync([cluster]).ConfigureAwait(false),
            Requirement.SeeNodes(var cluster) => await AllAsync([cluster]).ConfigureAwait(false),
            _ => (await grid.GetGridAsync(cancellation).ConfigureAwait(false)).Is(out var whole, out var refusal)
                ? await AllAsync(whole.Clusters.Select(line => line.Cluster)).ConfigureAwait(false)
                : refusal,
        };

    private async Task<Outcome<List<PlacedKey>>> OneAsync(Hash256 key, ClusterId? cluster)
    {
        var shared = await grid.SharedKeys.GetAsync(key, cancellation).ConfigureAwait(false);
        if (shared.Refusal is null || shared.Refusal.Code.IsRetriable() || cluster is not { } holder)
            return shared.Then<List<PlacedKey>>(status => Own([status], []));
        var held = await new GrainDoors(grains).FindKeyAsync(holder, key, cancellation).ConfigureAwait(false);
        return held.Then<List<PlacedKey>>(status => Own([], [status]));
    }

    private async Task<Outcome<List<PlacedKey>>> OfAccountAsync(string name)
    {
        if (!(await grid.Wallet.GetAccountAsync(name, cancellation).ConfigureAwait(false)).Is(out var account, out var refusal))
            return refusal;
        return account is { Key: { } key, Clusters: [var cluster, ..] }
            ? await OneAsync(key, cluster).ConfigureAwait(false)
            : new List<PlacedKey>();
    }

    // A cluster that is down must not hide the keys of the others.
    private async Task<Outcome<List<PlacedKey>>> AllAsync(IEnumerable<ClusterId> clusters)
    {
        var shared = await Listing
            .AllAsync(page => grid.SharedKeys.ListAsync(page, cancellation), new SharedKeyQuery())
            .ConfigureAwait(false);
        var asked = clusters.Select(cluster => Listing.AllAsync(page => grid.ListKeysAsync(cluster, page, cancellation), new PageQuery()));
        var listings = await Task.WhenAll(asked).ConfigureAwait(false);
        return shared.Then<List<PlacedKey>>(all => Own(all, listings.SelectMany(listed => listed.Is(out var keys, out _) ? keys : [])));
    }

    // Grants go by names, and a deleted key's name may be another key's now.
    private List<PlacedKey> Own(IEnumerable<SharedKeyStatus> shared, IEnumerable<KeyStatus> others) =>
        [
            .. shared.Where(key => key.State != "deleted" && Lists(key.PolicyDocument)).Select(PlacedKey.Of),
            .. others.Where(key => Lists(key.PolicyDocument)).Select(PlacedKey.Of),
        ];

    private bool Lists(ReadOnlyMemory<byte> document) =>
        KeyPolicy.Parse(document.Span).Is(out var policy, out _) && policy.Admins.Any(listed => listed.Identity == admin.Uri);
}
