using VaultGrid.Cli.Clusters;
using VaultGrid.Cli.Nodes;

namespace VaultGrid.Cli.Hsm;

/// <summary>Who is to hold shares.</summary>
internal sealed class HolderOptions : OptionGroup
{
    private readonly Option<string> _holders = Inputs.Required(
        "--holders NODES",
        "The nodes, as cluster/node with commas between, such as 1/1,1/2,2/1,2/2"
    );

    private readonly Option<int> _faulty = Inputs.Optional("--faulty F", "How many of them may be malicious (f): f + 1 use the key", 1);

    private readonly DeviceOption _devices = new(
        "A holder's device key, as the holder's own host shows [default: the key in the cluster's membership record]"
    );

    /// <summary>For a key that has had holders: they are the default.</summary>
    public static HolderOptions ForRestore()
    {
        var options = new HolderOptions();
        (options._holders.Required, options._faulty.DefaultValueFactory) = (false, null);
        foreach (var option in new Option[] { options._holders, options._faulty })
            option.Description += " [default: as before]";
        return options;
    }

    /// <param name="run">The run.</param>
    /// <param name="before">Stands for what isn't given.</param>
    public HolderSet Read(Invocation run, HolderSet? before = null)
    {
        var nodes = before is not null && !run.IsGiven(_holders) ? before.Nodes : Inputs.Items(run.Get(_holders)).Select(NodeOf);
        var faulty = before is not null && !run.IsGiven(_faulty) ? before.Faulty : run.Get(_faulty);
        var ordered = nodes.OrderBy(node => node.Cluster.Number).ThenBy(node => node.Index);
        return HolderSet.Of(ordered, faulty).Is(out var holders, out var refusal)
            ? holders
            : throw CommandEndedException.Usage($"--holders and --faulty: {refusal.Detail}");

        static NodeId NodeOf(string text) =>
            NodeId.TryParse(text, out var node)
                ? node
                : throw CommandEndedException.Usage($"'{text}' in --holders is not a node: expected cluster/node, such as 1/2");
    }

    /// <summary>
    /// The holders' device keys. A request of one cluster needs none, since its enclaves have their own record; they don't have others'.
    /// </summary>
    public async Task<NamedDevices?> DevicesAsync(Invocation run, HolderSet holders, bool spansClusters)
    {
        var given = _devices.Read(run, holders.Nodes);
        if (given.Count == 0 && !spansClusters)
            return null;
        var records = await RecordsAsync(run, holders.Nodes, given);
        if (given.Count == 0 && records.Count == 0)
        {
            run.Screen.Progress(
                "warning: the request names no device keys, so the grid chooses who gets shares, and a pinned cluster refuses it: give --device for each holder"
            );
            return null;
        }

        return Devices(holders.Nodes, given, records);
    }

    /// <summary>The device keys of a request that must name them all; ends the command if one isn't known.</summary>
    public async Task<Dictionary<NodeId, Hash256>> AllDevicesAsync(Invocation run, IReadOnlyList<NodeId> nodes)
    {
        var given = _devices.Read(run, nodes);
        var records = await RecordsAsync(run, nodes, given);
        return nodes.Zip(Devices(nodes, given, records).Keys).ToDictionary();
    }

    private static NamedDevices Devices(
        IReadOnlyList<NodeId> nodes,
        Dictionary<NodeId, Hash256> given,
        Dictionary<ClusterId, MembershipRecord> records
    ) =>
        DeviceOption.ForAll(nodes, node =>
            given.TryGetValue(node, out var key) ? key : records.GetValueOrDefault(node.Cluster)?.DeviceOf(node)
        );

    // The membership records that name the devices which were not given.
    private static async Task<Dictionary<ClusterId, MembershipRecord>> RecordsAsync(
        Invocation run,
        IReadOnlyList<NodeId> nodes,
        Dictionary<NodeId, Hash256> given
    )
    {
        await DeviceOption.CompareWithGridAsync(run, given);
        var records = new Dictionary<ClusterId, MembershipRecord>();
        foreach (var cluster in nodes.Except(given.Keys).Select(node => node.Cluster).Distinct())
        {
            if (run.HasAskedGrid && await MembershipAsync(run, cluster) is { Devices: not null } record)
                records[cluster] = record;
        }

        return records;
    }

    private static async Task<MembershipRecord?> MembershipAsync(Invocation run, ClusterId cluster) =>
        run.VerifierOrWarn() switch
        {
            null => await MembershipInForce.FindAsync(run, cluster),
            { Pins.Current.HasSeveralSites: true } => (await SiteRecords.VerifiedAsync(run, cluster)).Membership,
            var verifier => (await verifier.GetClusterAsync(cluster, run.Cancellation).OrEnd()).Membership,
        };

    /// <summary>Ends the command if a request across sites gives out shares and names no devices.</summary>
    public static Request CheckDevices(Request request) =>
        request is { Policies: not null } and (GenerateKeyRequest { Devices: null } or ReshareKeyRequest { Devices: null })
            ? throw CommandEndedException.Usage(
                "a key across sites needs its holders' device keys",
                "have each site pin its cluster, or give --device for each holder"
            )
            : request;

    /// <summary>The clusters as a request names them.</summary>
    public static (ClusterId First, ClusterSet? Several) Scope(IEnumerable<ClusterId> clusters)
    {
        List<ClusterId> all = [.. clusters.Distinct().OrderBy(cluster => cluster.Number)];
        return all.Count == 1 ? (all[0], null)
            : ClusterSet.TryCreate(all, out var set) ? (all[0], set)
            : throw CommandEndedException.Usage($"a request names at most {ClusterSet.Limit} clusters");
    }
}
