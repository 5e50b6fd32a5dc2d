using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Signing;

/// <summary>One signature that is asked for, as the signers get it.</summary>
/// <param name="Purpose">A request or an audit.</param>
/// <param name="Subject">The request's hash, or the audit's bytes: the plan names it.</param>
/// <param name="Request">The exact bytes of a request, of one of its parts or of a client's call; empty for an audit.</param>
/// <param name="Approvals">The request's approvals.</param>
/// <param name="Clusters">The clusters that it is for: holders elsewhere would refuse it.</param>
internal sealed record SigningJob(
    SessionPurpose Purpose,
    ReadOnlyMemory<byte> Subject,
    ReadOnlyMemory<byte> Request,
    IReadOnlyList<Approval> Approvals,
    ImmutableArray<ClusterId> Clusters
)
{
    /// <summary>The only nodes that may sign; empty where all may.</summary>
    public ImmutableArray<NodeId> FixedSigners { get; init; } = [];

    /// <summary>A node that must be among the signers; null where none must.</summary>
    public NodeId? RequiredSigner { get; init; }

    /// <summary>The request's meaning, where the caller has read it already.</summary>
    public SigningIntent? Intent { get; init; }

    public bool HasFixedSigners => !FixedSigners.IsDefaultOrEmpty;

    public static SigningJob ForRequest(
        ReadOnlyMemory<byte> request,
        ImmutableArray<GivenApproval> approvals,
        ImmutableArray<ClusterId> clusters
    ) =>
        new(
            SessionPurpose.Request,
            Hash256.Sha256(request.Span).ToArray(),
            request,
            [.. approvals.Select(approval => new Approval(approval.Certificate, approval.Signature))],
            clusters
        );

    public static SigningJob ForAudit(Hash256 key, ReadOnlyMemory<byte> message, ImmutableArray<ClusterId> clusters) =>
        new(SessionPurpose.Audit, message, default, [], clusters)
        {
            Intent = new SigningIntent(
                key,
                new SigningSubject.Digest(AuditSignCall.DigestOf(message.Span)),
                DerivationPath.Master,
                clusters
            ),
        };

    /// <summary>True for a node that may sign it.</summary>
    public bool Admits(NodeId node) => Clusters.Contains(node.Cluster) && (!HasFixedSigners || FixedSigners.Contains(node));

    /// <summary>The request's meaning.</summary>
    public Outcome<SigningIntent> ReadIntent() => Intent is { } known ? known : SigningIntent.Read(Request);
}
