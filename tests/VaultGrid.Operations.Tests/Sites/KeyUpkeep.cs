using VaultGrid.Client.Secrets;

namespace VaultGrid.Operations.Tests.Sites;

/// <summary>What administrators do with the keys: each site approves for itself, and a client with all addresses executes.</summary>
internal sealed class KeyUpkeep(FaultySites sites, CancellationToken cancellationToken)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan SiteTimeout = TimeSpan.FromSeconds(10);

    private readonly Dictionary<KeyId, VerifiedKey> _newest = [];

    /// <summary>Asks until there is no refusal, for what the sites do by themselves or take long for.</summary>
    public Task UntilAsync(string what, Func<Task<Refusal?>> isMissing) =>
        Wait.WhileFaultyAsync(what, isMissing, Patience, TimeSpan.FromMilliseconds(500));

    public async Task<VerifiedKey> GenerateAsync(string name, KeyKind kind)
    {
        var key = await sites.Real.Keys.GenerateAsync(KeyId.Parse(name), kind, sites.Real.Holders(faulty: 1), cancellationToken);
        return _newest[key.Birth.KeyId] = key;
    }

    /// <summary>Has a key refreshed. A site's word that it was isn't taken: the holders' votes must show the next version.</summary>
    public async Task RefreshAsync(KeyId name, Uri[] addresses, params int[] approving)
    {
        var old = _newest[name];
        var request = sites.Real.Keys.RefreshRequest(old);
        var approvals = Approvals(request, approving);
        using var client = sites.Connect(addresses);
        await UntilAsync($"the refresh of {name}", async () =>
        {
            var outcome = await client.Sites.AnyAsync(ExecuteAsync, SiteTimeout, cancellationToken);
            if (outcome.Is(out var next, out var refusal))
                _newest[name] = next;
            Assert.True(refusal is null || refusal.Code.IsRetriable(), $"the refresh of {name}: {refusal}");
            return refusal;
        });

        async Task<Outcome<VerifiedKey>> ExecuteAsync(CancellationToken cancel)
        {
            if ((await client.ExecuteApprovedAsync(new RequestSubmission(request.Utf8, null), approvals, cancel)).Refusal is { } refusal)
                return refusal;
            var verified = await sites.Real[1].NewCaller(client.SharedKeys).VerifyAsync(old.Key, cancel);
            return verified.Is(out var next, out _) && next.Certified.Version.Number != old.Certified.Version.Number + 1
                ? new Refusal(RefusalCode.GridUnavailable, $"version {next.Certified.Version.Number} is in force")
                : verified;
        }
    }

    /// <summary>Has one site execute a refresh that all have approved, whatever comes of it.</summary>
    public async Task BeginRefreshAsync(KeyId name, int site)
    {
        var request = sites.Real.Keys.RefreshRequest(_newest[name]);
        _ = await sites
            .Real[site]
            .Client.ExecuteApprovedAsync(new RequestSubmission(request.Utf8, null), Approvals(request, []), cancellationToken);
    }

    /// <summary>
    /// Has the other sites reshare a key among themselves. They approve anew when the key has got another version meanwhile.
    /// </summary>
    /// <returns>How many requests they have approved.</returns>
    public async Task<int> RemoveAsync(KeyId name, int site)
    {
        var staying = FaultySites.From(site)[1..];
        var (home, requests) = (sites.Real[staying[0]], new Dictionary<uint, RequestDocument>());
        var holders = HolderSet.Of(staying.Order().Select(other => sites.Real[other].Nodes[0].Id), faulty: 1).Value;
        await UntilAsync($"the resharing of {name} without site {site}", async () =>
        {
            if (
                !(await home.NewCaller(home.Client.SharedKeys).VerifyAsync(_newest[name].Key, cancellationToken)).Is(
                    out var key,
                    out var refusal
                )
            )
                return refusal;
            var version = (_newest[name] = key).Certified.Version;
            if (version.Holders.Select(holder => holder.Node).SequenceEqual(holders.Nodes))
                return null;
            if (!requests.TryGetValue(version.Number, out var request))
                requests[version.Number] = request = ReshareRequest(key, holders);
            var done = await home.Client.ExecuteApprovedAsync(
                new RequestSubmission(request.Utf8, null),
                Approvals(request, staying),
                cancellationToken
            );
            return done.Refusal ?? new Refusal(RefusalCode.StateStale, "the new version is not verified yet");
        });
        return requests.Count;
    }

    /// <summary>Null if a site says that its own holder has a share of the newest version.</summary>
    public async Task<Refusal?> CheckHeldAsync(KeyId name, int site)
    {
        var (key, grid) = (_newest[name], sites.Real[site]);
        if (!(await grid.Client.SharedKeys.GetAsync(key.Key, cancellationToken)).Is(out var status, out var refusal))
            return refusal;
        var holder = status.Holders.Single(each => each.Node == grid.Nodes[0].Id);
        return holder.State == "held" && holder.Version == key.Certified.Version.Number
            ? null
            : new Refusal(RefusalCode.StateStale, $"{holder.Node} is {holder.State} at version {holder.Version}");
    }

    /// <summary>Waits until a site's holder has its share. The sites repair one that missed a refresh by themselves.</summary>
    public Task AwaitHeldAsync(KeyId name, int site) => UntilAsync($"the share of {name} at site {site}", () => CheckHeldAsync(name, site));

    /// <summary>Waits until every holder has its share of every key.</summary>
    public async Task AwaitWholeAsync()
    {
        foreach (var name in _newest.Keys)
        {
            foreach (var site in FaultySites.From(1))
                await AwaitHeldAsync(name, site);
        }
    }

    private List<RequestApproval> Approvals(RequestDocument request, int[] approving) =>
        [.. sites.Real.Approve(request, approving).Select(approval => new RequestApproval(approval.Certificate, approval.Signature))];

    private RequestDocument ReshareRequest(VerifiedKey key, HolderSet holders)
    {
        var plain = (ReshareKeyRequest)sites.Real[1].SharedKeys.ReshareRequest(key, holders).Request;
        return sites.Real.Keys.Across(plain with { Devices = sites.Real.Devices(holders.Nodes) });
    }
}
