using System.Text.Json.Serialization;

namespace VaultGrid.Grains;

/// <summary>A request and where it stands.</summary>
[GenerateSerializer, Immutable, Alias("vg.approval.report.v1")]
public sealed record RequestReport
{
    /// <summary>Its id.</summary>
    [Id(0)]
    public required RequestId RequestId { get; init; }

    /// <summary>SHA-256 of its bytes.</summary>
    [Id(1)]
    public required Hash256 Hash { get; init; }

    /// <summary>Its canonical bytes; empty in listings.</summary>
    [Id(2)]
    public ReadOnlyMemory<byte> Request { get; init; }

    /// <summary>The document filed with it; empty in listings, and where there is none.</summary>
    [Id(3)]
    public ReadOnlyMemory<byte> Document { get; init; }

    /// <summary>The action.</summary>
    [Id(4)]
    public required string Action { get; init; }

    /// <summary>The cluster.</summary>
    [Id(5)]
    public required ClusterId Cluster { get; init; }

    /// <summary>Where it stands.</summary>
    [Id(6)]
    public required RequestState State { get; init; }

    /// <summary>Who filed it.</summary>
    [Id(7)]
    public required string Caller { get; init; }

    /// <summary>When it was filed.</summary>
    [Id(8)]
    public required DateTimeOffset Filed { get; init; }

    /// <summary>When it last changed.</summary>
    [Id(9)]
    public required DateTimeOffset Changed { get; init; }

    /// <summary>When it expires.</summary>
    [Id(10)]
    public required DateTimeOffset Expires { get; init; }

    /// <summary>The identities that the approvals' certificates claim.</summary>
    [Id(11)]
    public ImmutableArray<string> Approvers { get; init; } = [];

    /// <summary>The node that carried it out.</summary>
    [Id(12)]
    public NodeId? Node { get; init; }

    /// <summary>The signature, where it is a signing that is done.</summary>
    [Id(13)]
    public SignatureReport? Signature { get; init; }

    /// <summary>The key that it made or used.</summary>
    [Id(14)]
    public Hash256? Key { get; init; }

    /// <summary>Why the last attempt was refused, if it was.</summary>
    [Id(15)]
    public Refused? Refusal { get; init; }

    /// <summary>The clusters that act on it together; empty where it is of one.</summary>
    [Id(16)]
    public ImmutableArray<ClusterId> Clusters { get; init; } = [];

    /// <summary>How far each of them has come, where each does a part of its own; empty before anything was tried.</summary>
    [Id(17)]
    public ImmutableArray<ClusterPart> Parts { get; init; } = [];

    /// <summary>The session that was last held for it, where several clusters sign.</summary>
    [Id(18)]
    public Hash256? Session { get; init; }

    /// <summary>The signature of a shared key, where it is one that is done.</summary>
    [Id(19)]
    public MessageSignatureReport? Message { get; init; }

    /// <summary>The ceremony that was last held for it.</summary>
    [Id(20)]
    public Hash256? Ceremony { get; init; }

    /// <summary>The customers whom its clusters were assigned to when it was filed; none where they were nobody's.</summary>
    [Id(21)]
    public ImmutableArray<string> Customers { get; init; } = [];

    /// <summary>The signatures of a document that takes one or more, in the order of its parts, where it is one that is done.</summary>
    [Id(22)]
    public ImmutableArray<PartSignatureReport> Signatures { get; init; } = [];

    /// <summary>True where the grid executes it once it has its approvals.</summary>
    [Id(40), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ExecutesWhenApproved { get; init; }

    /// <summary>The caller whose right that takes; null for one inside the grid.</summary>
    [Id(41), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public WebhookOwner? Executor { get; init; }

    /// <summary>For a change that another has overtaken: the request that the grid has filed in its place.</summary>
    [Id(42), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RequestId? RefiledAs { get; init; }

    /// <summary>For that request: the one that was overtaken.</summary>
    [Id(43), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RequestId? RefiledFrom { get; init; }

    /// <summary>The members that still lack a change that is done. Told with each answer about one request, and never stored.</summary>
    [Id(23), JsonIgnore]
    public ImmutableArray<NodeId> Behind { get; init; } = [];

    /// <summary>
    /// The holders of a shared key that failed their part of a signing that is done, unless <see cref="Message"/> has them.
    /// </summary>
    [Id(24), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<BlameReport>? Blamed { get; init; }

    /// <summary>Its rejections, oldest first; null for none, so that silos of earlier versions can read the row.</summary>
    [Id(30), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<RejectionReport>? Rejections { get; init; }

    /// <summary>The clients that have compared it with their orders, each once; null for none.</summary>
    [Id(31), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<ComparisonReport>? Comparisons { get; init; }

    /// <summary>The hashes of the keys that approved. Told with each answer about one open request, and never stored.</summary>
    [Id(32), JsonIgnore]
    public ImmutableArray<Hash256>? ApproverKeys { get; init; }

    /// <summary>The warnings in the answer to an own call; null for none. Never stored.</summary>
    [Id(48), JsonIgnore]
    public ImmutableArray<string>? Warnings { get; init; }
}

/// <summary>One signature of a document.</summary>
/// <param name="Path">The account that signed.</param>
/// <param name="Digest">What it signed.</param>
/// <param name="PublicKey">The key that it verifies under: 33 bytes for ECDSA, 32 for BIP-340.</param>
/// <param name="Signature">r and s, or a signature of BIP-340: 64 bytes.</param>
[GenerateSerializer, Immutable, Alias("vg.approval.signature.v1")]
public sealed record PartSignatureReport(
    [property: Id(0)] string Path,
    [property: Id(1)] Hash256 Digest,
    [property: Id(2)] ReadOnlyMemory<byte> PublicKey,
    [property: Id(3)] ReadOnlyMemory<byte> Signature
);

/// <summary>One cluster's part of a request that several carry out.</summary>
/// <param name="Cluster">The cluster.</param>
/// <param name="Node">The node that carried it out; null where none has yet.</param>
/// <param name="Refusal">Why it has not been, where it was tried.</param>
[GenerateSerializer, Immutable, Alias("vg.approval.part.v1")]
public sealed record ClusterPart([property: Id(0)] ClusterId Cluster, [property: Id(1)] NodeId? Node, [property: Id(2)] Refused? Refusal);
