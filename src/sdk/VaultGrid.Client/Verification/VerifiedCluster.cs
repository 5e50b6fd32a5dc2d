using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>A cluster's administrators and members, followed from a client's pins by their approvals.</summary>
public sealed class VerifiedCluster
{
    internal VerifiedCluster(ClusterId cluster, IReadOnlyList<KeyPolicy> policies, IReadOnlyList<MembershipRecord> memberships) =>
        (Cluster, Policies, Memberships) = (cluster, policies, memberships);

    /// <summary>The cluster.</summary>
    public ClusterId Cluster { get; }

    /// <summary>The administrators' policies, oldest first: at least from the pinned one to the one in force.</summary>
    public IReadOnlyList<KeyPolicy> Policies { get; }

    /// <summary>Every membership record, from the first to the one in force.</summary>
    public IReadOnlyList<MembershipRecord> Memberships { get; }

    /// <summary>The administrators' policy in force.</summary>
    public KeyPolicy Admins => Policies[^1];

    /// <summary>The membership record in force. Only <see cref="GridVerifier.VerifyRecordsAsync"/> answers a cluster without one.</summary>
    public MembershipRecord? Membership => Memberships.Count == 0 ? null : Memberships[^1];

    /// <summary>The members, ascending.</summary>
    public IReadOnlyList<NodeId> Members => [.. (Membership?.Nodes ?? []).Select(index => new NodeId(Cluster, index))];

    /// <summary>True if the record in force names the certificate's key for its node. The certificate's chain is not checked.</summary>
    public bool Names(RoleCertificate device) => Membership?.Names(device) is true;

    /// <summary>True if any record ever named the certificate's key for its node: for evidence of the past.</summary>
    public bool EverNamed(RoleCertificate device) => Memberships.Any(record => record.Names(device));
}
