using VaultGrid.Cli.Backups;
using VaultGrid.Client;
using VaultGrid.Client.Secrets;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Guides.Replacing;

/// <summary>What a shared key lacks after the loss of some nodes.</summary>
internal sealed class KeySurvey
{
    private readonly ClusterSurvey _cluster;
    private readonly KeyVersion _version;

    private KeySurvey(ClusterSurvey cluster, SharedKeyStatus status, SharedKeyEvidence evidence, Refusal? unverified)
    {
        (_cluster, Status, Unverified) = (cluster, status, unverified);
        _version = ToldKey.VersionOf(evidence);
        var replacements = ToldKey.ReplacementsOf(evidence);
        Holders =
        [
            .. _version.Holders.Select(holder =>
                replacements.FindLast(request => request.Node == holder.Node) is { } last ? holder with { Device = last.Device } : holder
            ),
        ];
    }

    public SharedKeyStatus Status { get; }

    /// <summary>True where other sites' administrators have a say, who have no part in the guide's folder.</summary>
    public required bool IsAcrossSites { get; init; }

    /// <summary>With the devices that the key knows.</summary>
    public IReadOnlyList<Enclave.Contracts.KeyHolder> Holders { get; }

    /// <summary>Why the holders' signatures don't prove the version; null if they do.</summary>
    public Refusal? Unverified { get; }

    /// <summary>The holders whose present device the key doesn't know yet.</summary>
    public IReadOnlyList<LostShare> Lost =>
        [
            .. from holder in Holders
            let device = _cluster.DeviceOf(holder.Node) ?? holder.Device
            where device != holder.Device && !_cluster.Absent.Contains(holder.Node)
            select new LostShare(Status.KeyId, Status.Key, holder.Node, device, holder.Device),
        ];

    /// <summary>The holders that neither answer nor are about to.</summary>
    public IReadOnlyList<NodeId> Silent =>
        [
            .. from share in Status.Holders
            where share.State == "silent" && (_cluster.DeviceOf(share.Node) is null || _cluster.Absent.Contains(share.Node))
            select share.Node,
        ];

    /// <summary>The holders that are there, and have no share of the version in force.</summary>
    public IReadOnlyList<NodeId> Lacking =>
        [.. Status.Holders.Where(share => share.State != "held").Select(share => share.Node).Except(Silent)];

    /// <summary>The holders that have their shares.</summary>
    public int Left => Status.Holders.Count(share => share.State == "held" || _cluster.IsHeldWith(share.Node, Status.Key));

    /// <summary>
    /// False where too few shares are left. A new device must also accept the version, which it doesn't once too many of the voters are
    /// revoked.
    /// </summary>
    public bool CanBeRepaired => Left > Status.Faulty && Unverified?.Code != RefusalCode.SessionMismatch;

    /// <summary>True where nothing but a restore gives the key all its holders and a new version.</summary>
    public bool NeedsRestore => !CanBeRepaired || Status.Binding is { CanEnd: false };

    public PlannedRefresh Refresh => new(Status.KeyId, Status.Key, Status.VersionHash);

    /// <summary>True while the share of a lost device would still count.</summary>
    public bool NeedsRefresh => !Holders.SequenceEqual(_version.Holders);

    /// <summary>True where enough holders are there to vote for a new version.</summary>
    public bool CanVote => Silent.Count <= (Status.Holders.Count > 3 * Status.Faulty ? Status.Faulty : 0);

    public bool IsWhole =>
        Unverified is null && Lost.Count == 0 && Lacking.Count == 0 && !NeedsRefresh && Status.Binding is not { CanEnd: false };

    public static async Task<KeySurvey> ReadAsync(Invocation run, ClusterSurvey cluster, Hash256 key)
    {
        var evidence = await run.Grid.SharedKeys.GetEvidenceAsync(key, run.Cancellation).OrEnd();
        var status = await Keys.SharedKeyLookup.GetAsync(run.Grid.SharedKeys, new KeyReference.Shared(key), run.Cancellation).OrEnd();
        return new KeySurvey(cluster, status, evidence, VerifiedKey.Verify(key, evidence, run.GridAuthorities.Current, run.Now).Refusal)
        {
            IsAcrossSites = !await cluster.IsAtOneSiteWithAsync(run, status.Clusters),
        };
    }

    /// <summary>The shared keys in use of which a replaced node is a holder, or was about to become one.</summary>
    public static async Task<IReadOnlyList<KeySurvey>> ReadAllAsync(Invocation run, ClusterSurvey cluster)
    {
        var all = await Listing.AllAsync(page => run.Grid.SharedKeys.ListAsync(page, run.Cancellation), new SharedKeyQuery()).OrEnd();
        var surveys = new List<KeySurvey>();
        foreach (var key in all.Where(key => key.State == "in-use" && NodesOf(key).Intersect(cluster.Replaced).Any()))
            surveys.Add(await ReadAsync(run, cluster, key.Key));
        return surveys;
    }

    private static IEnumerable<NodeId> NodesOf(SharedKeyStatus key) =>
        key.Holders.Select(share => share.Node).Concat(key.Binding?.Lost ?? []);
}
