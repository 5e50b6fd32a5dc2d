using System.Text.Json.Serialization;

namespace VaultGrid.Client;

/// <summary>The content of a pins file: a client's root of trust, and the newest state that it has verified since. Immutable.</summary>
public sealed partial record PinSet
{
    /// <summary>The version of the file's format.</summary>
    public const int FormatVersion = 1;

    /// <summary>The version of this file's format.</summary>
    [JsonPropertyName("v")]
    public required int Version { get; init; }

    /// <summary>The hash of the first administrators' policy. It counts for each cluster that has no pin of its own.</summary>
    public required Hash256 FirstAdmins { get; init; }

    /// <summary>The clusters, ascending.</summary>
    public required IReadOnlyList<ClusterPins> Clusters { get; init; }

    /// <summary>The wallet's accounts, by name.</summary>
    public required IReadOnlyList<AccountPin> Accounts { get; init; }

    /// <summary>The freezes that a restore must keep, as <see cref="KeyFreeze.ToString"/> writes them; null for none.</summary>
    public IReadOnlyList<string>? Freezes { get; init; }

    /// <summary>Pins that have seen nothing yet.</summary>
    /// <param name="firstAdmins">The hash of the first administrators' policy, from a source that you trust.</param>
    public static PinSet Of(Hash256 firstAdmins) =>
        new()
        {
            Version = FormatVersion,
            FirstAdmins = firstAdmins,
            Clusters = [],
            Accounts = [],
            Chains = [],
            Domains = [],
        };

    /// <summary>The pins of a cluster; empty ones if it was never seen.</summary>
    public ClusterPins For(ClusterId cluster) =>
        Clusters.FirstOrDefault(pins => pins.Cluster == cluster) ?? new ClusterPins(cluster, [], []);

    /// <summary>The hash of the policy from which a cluster's administrators must descend.</summary>
    public Hash256 AdminsOf(ClusterId cluster) => For(cluster).Admins?.Hash ?? FirstAdmins;

    /// <summary>How many sites these clusters are of. Clusters that began under the same administrators are one site.</summary>
    public int CountSites(IEnumerable<ClusterId> clusters) => clusters.Select(SiteOf).Distinct().Count();

    /// <summary>True if some cluster began under other administrators than <see cref="FirstAdmins"/>.</summary>
    [JsonIgnore]
    public bool HasSeveralSites => Clusters.Any(pins => SiteOf(pins.Cluster) != FirstAdmins);

    /// <summary>These pins with those of one cluster replaced.</summary>
    public PinSet With(ClusterPins cluster)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        if (Clusters.Contains(cluster))
            return this;
        var others = Clusters.Where(pins => pins.Cluster != cluster.Cluster);
        return this with { Clusters = [.. others.Append(cluster).OrderBy(pins => pins.Cluster.Number)] };
    }

    /// <summary>The clusters in which a key was seen.</summary>
    internal IEnumerable<ClusterId> ClustersOf(Hash256 key) =>
        Clusters.Where(pins => pins.Find(key) is not null).Select(pins => pins.Cluster);

    /// <summary>These pins with a key as it was stated, in each of some clusters.</summary>
    internal PinSet With(StatedKey seen, IEnumerable<ClusterId> clusters) =>
        clusters.Aggregate(this, (pins, cluster) => pins.With(pins.For(cluster).Advance(seen)));

    // Not by the policy in force: a site could give two of its clusters different ones, and pass for two.
    private Hash256 SiteOf(ClusterId cluster) => For(cluster).Origin ?? FirstAdmins;

    /// <summary>These pins with an account, unless they have one of its name.</summary>
    internal PinSet With(AccountPin account) =>
        Accounts.Any(pinned => pinned.Name == account.Name)
            ? this
            : this with
            {
                Accounts = [.. Accounts.Append(account).OrderBy(pinned => pinned.Name, StringComparer.Ordinal)],
            };
}

/// <summary>The newest state of a cluster that a client has verified.</summary>
/// <param name="Cluster">The cluster.</param>
/// <param name="Devices">Every device that its membership records have named, for checks without a grid.</param>
/// <param name="Keys">Its keys, by name.</param>
/// <param name="Admins">Its administrators' policy; null until one is seen.</param>
/// <param name="Membership">Its membership record; null until one is seen.</param>
public sealed record ClusterPins(
    ClusterId Cluster,
    IReadOnlyList<DevicePin> Devices,
    IReadOnlyList<KeyPin> Keys,
    DocumentPin? Admins = null,
    DocumentPin? Membership = null
)
{
    private static readonly Comparer<Hash256> ByBytes = Comparer<Hash256>.Create(
        (one, other) => one.AsSpan().SequenceCompareTo(other.AsSpan())
    );

    /// <summary>The clauses of that record's demand, for checks without a grid; null if it demands nothing.</summary>
    public IReadOnlyList<string>? Tee { get; init; }

    /// <summary>The hash of the administrators' policy that it was first pinned under, if that was given for this cluster.</summary>
    public Hash256? FirstAdmins { get; init; }

    // Until a member has spoken, only the user can have set the policy.
    internal Hash256? Origin => Membership is null ? Admins?.Hash : FirstAdmins;

    internal KeyPin? Find(Hash256 key) => Keys.FirstOrDefault(pin => pin.Key == key);

    internal ClusterPins Advance(VerifiedCluster seen)
    {
        var next = this with { Admins = DocumentPin.Newer(Admins, new(seen.Admins.Number, seen.Admins.Hash())), FirstAdmins = Origin };
        var inForce = seen.Membership!;
        if (Membership?.Number >= inForce.Number)
            return next;
        var named =
            from record in seen.Memberships
            from device in record.Nodes.Zip(record.Devices?.Keys ?? [])
            select (Node: new NodeId(Cluster, device.First), Key: device.Second);
        var ever = Devices.Select(device => (device.Node, device.Key)).Union(named);
        return next with
        {
            Membership = new(inForce.Number, inForce.Hash()),
            Tee = inForce.Tee is { IsEmpty: false } demand ? demand.Clauses : null,
            Devices = [.. ever.Select(device => new DevicePin(device.Node, device.Key, inForce.DeviceOf(device.Node) == device.Key))],
        };
    }

    internal ClusterPins Advance(StatedKey seen)
    {
        var hash = seen.Birth.Hash();
        var known = Find(hash);
        var pin = known ?? new KeyPin(seen.Birth.KeyId, seen.Birth.Kind.Name(), hash);
        var next =
            seen.Standing == KeyStanding.Deleted
                ? pin with
                {
                    Deleted = true,
                }
                : pin with
                {
                    Policy = DocumentPin.Newer(pin.Policy, new(seen.PolicyNumber, seen.Policy)),
                };
        if (next == known)
            return this;
        var keys = Keys.Where(other => other.Key != hash).Append(next);
        return this with { Keys = [.. keys.OrderBy(key => key.Name.ToString(), StringComparer.Ordinal).ThenBy(key => key.Key, ByBytes)] };
    }
}

/// <summary>A device that administrators named.</summary>
/// <param name="Node">Its node.</param>
/// <param name="Key">The hash of its device key.</param>
/// <param name="Member">True if the pinned membership record names it; false if only an earlier one did.</param>
public sealed record DevicePin(NodeId Node, Hash256 Key, bool Member);

/// <summary>A key that a client has verified.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Kind">Its kind, such as <c>bip32</c>.</param>
/// <param name="Key">The hash of its creation record.</param>
/// <param name="Policy">Its newest policy.</param>
/// <param name="Deleted">True once its deletion is verified.</param>
public sealed record KeyPin(KeyId Name, string Kind, Hash256 Key, DocumentPin? Policy = null, bool Deleted = false);

/// <summary>A wallet account that a client has seen. No enclave knows accounts by name, so the first address counts.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Chain">Its chain's id.</param>
/// <param name="Address">Its address.</param>
public sealed record AccountPin(string Name, string Chain, string Address);

/// <summary>A document in a numbered chain: a policy or a membership record.</summary>
/// <param name="Number">Its number, from 1.</param>
/// <param name="Hash">Its hash.</param>
public sealed record DocumentPin(ulong Number, Hash256 Hash)
{
    internal static DocumentPin Newer(DocumentPin? pinned, DocumentPin seen) => pinned?.Number >= seen.Number ? pinned : seen;
}
