using VaultGrid.Cli.Clusters;
using VaultGrid.Client;

namespace VaultGrid.Cli.Requests;

/// <summary>The administrators' policy in force in each cluster of a request about a shared key. They differ between sites.</summary>
internal sealed class SiteAdminsOption : OptionGroup
{
    public Option<string[]> Option { get; } =
        Inputs.Optional<string[]>(
            "--cluster-admins CLUSTER=FILE",
            "The administrators' policy in force at another site, or that policy's hash [default: from the pins and the grid]"
        );

    /// <summary>A request under each of its clusters' own administrators, and those of their policies that are at hand.</summary>
    /// <param name="run">The run.</param>
    /// <param name="common">The option for the administrators of the first cluster's site.</param>
    /// <param name="request">The request.</param>
    public async Task<(T Request, ReadingContext Context)> ApplyAsync<T>(Invocation run, Option<string?> common, T request)
        where T : Request
    {
        var clusters = request.Clusters?.All ?? [request.Cluster];
        var found = Given(run, clusters);
        List<ClusterId> rest = [.. clusters.Except(found.Keys)];
        if (run.Pins?.Current is { } pins && pins.CountSites(clusters) > 1)
        {
            foreach (var cluster in rest.Where(cluster => !run.IsGiven(common) || pins.CountSites([clusters[0], cluster]) > 1))
                found[cluster] = await PinnedAsync(run, cluster, pins);
        }
        else if (clusters.Length > 1 && run.HasGrid && !run.IsGiven(common))
        {
            await AddShownAsync(run, rest, found);
        }

        rest.RemoveAll(found.ContainsKey);
        var others = rest.Count == 0 ? null : new Admins(await AdminsInForce.HashAsync(run, common, rest), null);
        List<Admins> all = [.. clusters.Select(cluster => found.GetValueOrDefault(cluster) ?? others!)];
        var policies = ClusterPolicies.Of(all.Select(admins => admins.Hash));
        var known = all.Select(admins => admins.Policy).Append(run.Get(common) is { } path ? AdminsInForce.Read(path) : null);
        return (
            request with
            {
                Policy = all[0].Hash,
                Policies = policies,
            },
            new ReadingContext
            {
                InForce = policies is null ? [] : [.. known.OfType<KeyPolicy>().Distinct().Select(policy => policy.ToUtf8())],
            }
        );
    }

    // A site that is away, or shows what doesn't verify, must not keep the others from writing a request. Under a policy that it has
    // replaced since, only its own holders refuse.
    private static async Task<Admins> PinnedAsync(Invocation run, ClusterId cluster, PinSet pins)
    {
        try
        {
            if (run.HasGrid)
                return new Admins((await SiteRecords.VerifiedAsync(run, cluster)).Admins);
        }
        catch (CommandEndedException ended) when (ended.Exit != ExitCode.Usage)
        {
            run.Screen.Progress($"warning: the administrators of cluster {cluster} are taken from the pins: {ended.Message}");
        }

        return new Admins(pins.AdminsOf(cluster), null);
    }

    // Clusters that all show the same policy are one site's, and are asked as such.
    private static async Task AddShownAsync(Invocation run, List<ClusterId> clusters, Dictionary<ClusterId, Admins> found)
    {
        var shown = new Dictionary<ClusterId, KeyPolicy>();
        foreach (var cluster in clusters)
        {
            if (
                (await run.Grid.GetClusterRecordsAsync(cluster, run.Cancellation)).Is(out var records, out _)
                && Newest(records) is { } policy
            )
                shown[cluster] = policy;
        }

        if (found.Count == 0 && shown.Values.Distinct().Count() <= 1)
            return;
        foreach (var cluster in clusters)
        {
            var policy = shown.GetValueOrDefault(cluster)
                ?? throw CommandEndedException.Usage(
                    $"the grid shows no administrators of cluster {cluster}",
                    $"give --cluster-admins {cluster}=FILE"
                );
            if (run.VerifierOrWarn() is { } verifier)
                _ = await verifier.VerifyRecordsAsync(cluster, policy.Hash(), null, run.Cancellation).OrEnd();
            found[cluster] = new Admins(policy);
        }
    }

    private static KeyPolicy? Newest(ClusterRecords history) =>
        history
            .Policies.Concat(history.Records.Select(record => record.Document))
            .Select(document => KeyPolicy.Parse(document.Span).Is(out var policy, out _) ? policy : null)
            .Where(policy => policy?.KeyId == KeyId.Provisioning)
            .MaxBy(policy => policy!.Number);

    private Dictionary<ClusterId, Admins> Given(Invocation run, IReadOnlyList<ClusterId> clusters)
    {
        var given = new Dictionary<ClusterId, Admins>();
        foreach (var pair in run.Get(Option) ?? [])
        {
            if (pair.Split('=', 2) is not [var number, var source] || !ClusterId.TryParse(number, out var cluster))
                throw CommandEndedException.Usage($"{Option.Name} {pair}: expected CLUSTER=FILE, such as 2=admins-2.json");
            if (!clusters.Contains(cluster) || given.ContainsKey(cluster))
                throw CommandEndedException.Usage(
                    $"{Option.Name} {number}: expected each of the clusters {string.Join(", ", clusters)} at most once"
                );
            given[cluster] = Hash256.TryParse(PastedText.Trim(source), out var hash)
                ? new Admins(hash, null)
                : new Admins(AdminsInForce.Read(source));
        }

        return given;
    }

    private sealed record Admins(Hash256 Hash, KeyPolicy? Policy)
    {
        public Admins(KeyPolicy policy)
            : this(policy.Hash(), policy) { }
    }
}
