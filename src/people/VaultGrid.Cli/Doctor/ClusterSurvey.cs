using VaultGrid.Cli.Clusters;
using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor;

/// <summary>What a site answered about one cluster.</summary>
/// <param name="Id">The cluster.</param>
/// <param name="Status">Its nodes.</param>
/// <param name="Records">Its administrators and members, unverified.</param>
/// <param name="Keys">Its keys of every custody.</param>
/// <param name="Verified">Administrators and members as a member states them; null without pins.</param>
internal sealed record ClusterSurvey(
    ClusterId Id,
    Outcome<ClusterStatus> Status,
    Outcome<ClusterRecords> Records,
    Outcome<List<KeyStatus>> Keys,
    Outcome<VerifiedCluster>? Verified
)
{
    public string Name => $"cluster {Id}";

    public bool IsVerified => Verified is { Refusal: null };

    /// <summary>Whose word its records are.</summary>
    public Source Source => IsVerified ? Source.Verified : Source.Grid;

    /// <summary>The record in force; null before the first, or if the grid doesn't tell.</summary>
    public MembershipRecord? Membership =>
        IsVerified ? Verified!.Value.Value.Membership
        : Records.Is(out var records, out _) ? MembershipInForce.Newest(records)
        : null;

    /// <summary>The members by the record, else the attached nodes that haven't retired.</summary>
    public Outcome<NodeId[]> Members =>
        Membership is { } record
            ? record.Members()
            : Status.Then<NodeId[]>(status => status.Nodes.Where(node => node.Phase != "retired").Select(node => node.Node).ToArray());

    public static async Task<ClusterSurvey> TakeAsync(
        IVaultGrid grid,
        GridVerifier? verifier,
        ClusterId id,
        CancellationToken cancellation
    ) =>
        new(
            id,
            await grid.GetClusterAsync(id, cancellation),
            await grid.GetClusterRecordsAsync(id, cancellation),
            await Listing.AllAsync(page => grid.ListKeysAsync(id, page, cancellation), new PageQuery()),
            verifier is null ? default(Outcome<VerifiedCluster>?) : await verifier.GetClusterAsync(id, cancellation)
        );

    public static string NameOf(KeyStatus key) => $"key {key.Cluster}/{key.KeyId}";

    public static bool IsShared(string kind) => KeyKinds.TryParse(kind, out var known) && known.IsShared();

    /// <summary>Judges each copied or dealt key. Shared keys are in <see cref="SiteSurvey.SharedKeys"/>.</summary>
    public IEnumerable<Finding> EachKey(Func<KeyStatus, IEnumerable<Finding>> judge) =>
        Finding.Of(Name, Keys, keys => keys.Where(key => !IsShared(key.Kind)).SelectMany(judge));
}
