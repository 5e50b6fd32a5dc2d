using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Approvers;

/// <summary>Finds the keys that a person administers, and verifies them against the pins.</summary>
internal static class AdministeredKeys
{
    private const int MaxTries = 3;

    /// <summary>The key that the route names, if its policy lists the caller.</summary>
    public static async Task<NamedKey> OfRouteAsync(ApproverCall call) =>
        CheckListed(await FindAsync(call.Run, HashOfRoute(call)), call.Person);

    public static NamedKey CheckListed(NamedKey key, RoleCertificate person) =>
        key.Policy.Admins.Contains(PolicyAdmin.Of(person))
            ? key
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.ApprovalStranger, $"this key's policy doesn't list {person.Identity} with your public key")
            );

    /// <summary>A key by its hash. One that isn't shared is looked for in the cluster, or without that in all.</summary>
    public static async Task<NamedKey> FindAsync(Invocation run, Hash256 hash, ClusterId? cluster = null)
    {
        for (var tried = 1; ; tried++)
        {
            try
            {
                return await VerifyAsync(run, hash, cluster);
            }
            catch (CommandEndedException differs) when (differs.Code == RefusalCode.GridUnverified.Name() && tried < MaxTries)
            {
                // Pages ask while changes take effect: the grid's report and an enclave's statement may be of two policies.
                await Task.Delay(TimeSpan.FromMilliseconds(300), run.Cancellation);
            }
        }
    }

    /// <summary>The keys whose policies list a person. It is only the grid's word.</summary>
    public static Task<List<ClaimedKey>> ClaimedAsync(Invocation run, string identity) =>
        ClaimedAsync(run, policy => policy.Admins.Any(admin => admin.Identity == identity));

    /// <summary>Their hashes. The certificate that calls the grid may see more, as that of a host for phones does.</summary>
    public static async Task<HashSet<Hash256?>> HashesAsync(ApproverCall call) =>
        [.. (await ClaimedAsync(call.Run, call.Person.Identity.Uri)).Select(key => key.Key)];

    public static async Task<List<ClaimedKey>> ClaimedAsync(Invocation run, Predicate<KeyPolicy> isWanted)
    {
        var shared = await Listing.AllAsync(page => run.Grid.SharedKeys.ListAsync(page, run.Cancellation), new SharedKeyQuery());
        var inUse = shared.Refusal?.Code == RefusalCode.CallerRefused ? [] : shared.OrEnd().FindAll(key => key.State == "in-use");
        var others = await OfClustersAsync(run);
        return
        [
            .. inUse
                .Where(key => Lists(key.PolicyDocument))
                .Select(key => new ClaimedKey(key.Key, key.KeyId) { Clusters = key.Clusters, PolicyDocument = key.PolicyDocument })
                .Concat(
                    others
                        .Where(key => Lists(key.PolicyDocument))
                        .Select(key => new ClaimedKey(key.Key, key.KeyId)
                        {
                            Clusters = [.. (key.Threshold?.Clusters ?? []).Prepend(key.Cluster).Distinct()],
                            PolicyDocument = key.PolicyDocument,
                        })
                )
                .DistinctBy(key => key.Key),
        ];

        bool Lists(ReadOnlyMemory<byte> document) => KeyPolicy.Parse(document.Span).Is(out var policy, out _) && isWanted(policy);
    }

    public static Hash256 HashOfRoute(ApproverCall call) =>
        Hash256.TryParse(call.Route("key"), out var hash) ? hash : throw CommandEndedException.Usage("this link has no key's hash");

    private static async Task<NamedKey> VerifyAsync(Invocation run, Hash256 hash, ClusterId? cluster)
    {
        if ((await run.Grid.SharedKeys.GetAsync(new KeyReference.Shared(hash), run.Cancellation)).Is(out var shared, out var refusal))
            return await NamedKey.VerifyAsync(run, shared, shared.Clusters[0]);
        var held = cluster is { } known ? await OfClusterAsync(run, known).OrEnd() : await OfClustersAsync(run);
        var listed = held.Find(one => one.Key == hash) ?? throw CommandEndedException.Refused(refusal);
        var key = await NamedKey.FindAsync(run, listed.Cluster, listed.KeyId);
        return key.Key == hash ? key : throw CommandEndedException.Unverified($"the grid answered for another key than {hash}");
    }

    private static Task<Outcome<List<KeyStatus>>> OfClusterAsync(Invocation run, ClusterId cluster) =>
        Listing.AllAsync(page => run.Grid.ListKeysAsync(cluster, page, run.Cancellation), new PageQuery());

    // A cluster that is down must not hide the keys of the others.
    private static async Task<List<KeyStatus>> OfClustersAsync(Invocation run)
    {
        var grid = await run.Grid.GetGridAsync(run.Cancellation).OrEnd();
        var listings = await Task.WhenAll(grid.Clusters.Select(line => OfClusterAsync(run, line.Cluster)));
        return [.. listings.SelectMany(listed => listed.Is(out var keys, out _) ? keys : [])];
    }
}

/// <summary>A key as the grid lists it, with the clusters that hold it.</summary>
internal sealed record ClaimedKey(Hash256 Key, KeyId Name)
{
    public required IReadOnlyList<ClusterId> Clusters { get; init; }

    public ClusterId Cluster => Clusters[0];

    public required ReadOnlyMemory<byte> PolicyDocument { get; init; }
}
