using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Client;

/// <summary>A request and where it stands.</summary>
public sealed record RequestStatus
{
    /// <summary>Its id.</summary>
    public required RequestId RequestId { get; init; }

    /// <summary>SHA-256 of its bytes: what approvals sign.</summary>
    public required Hash256 Hash { get; init; }

    /// <summary>Its canonical bytes; left out in listings.</summary>
    public ReadOnlyMemory<byte>? Request { get; init; }

    /// <summary>The document filed with it; left out in listings.</summary>
    public ReadOnlyMemory<byte>? Document { get; init; }

    /// <summary>The action.</summary>
    public required string Action { get; init; }

    /// <summary>The cluster.</summary>
    public required ClusterId Cluster { get; init; }

    /// <summary>Where it stands: <c>open</c>, <c>done</c>, <c>refused</c> or <c>expired</c>.</summary>
    public required string State { get; init; }

    /// <summary>Who filed it.</summary>
    public required string Caller { get; init; }

    /// <summary>When it was filed.</summary>
    public required DateTimeOffset Filed { get; init; }

    /// <summary>When it last changed.</summary>
    public required DateTimeOffset Changed { get; init; }

    /// <summary>When it expires.</summary>
    public required DateTimeOffset Expires { get; init; }

    /// <summary>How many approvals it has gathered; whether they count is the enclave's to say.</summary>
    public required int Approvals { get; init; }

    /// <summary>The identities that the approvals' certificates claim.</summary>
    public IReadOnlyList<string> Approvers { get; init; } = [];

    /// <summary>The hashes of the keys that approved, which tell passkeys from own keys. Only while open; in no listing.</summary>
    public IReadOnlyList<Hash256>? ApproverKeys { get; init; }

    /// <summary>True where the grid executes it once it has its approvals.</summary>
    public bool? ExecutesWhenApproved { get; init; }

    /// <summary>For a change of a policy that another has overtaken: the request that the grid has filed in its place.</summary>
    public RequestId? RefiledAs { get; init; }

    /// <summary>The node that carried it out.</summary>
    public NodeId? Node { get; init; }

    /// <summary>The signature, where it asked for one and is done.</summary>
    public SignatureStatus? Signature { get; init; }

    /// <summary>
    /// In the answer to an own call: why what it pays may be lost. Read these before you send the transaction. Left out for none.
    /// </summary>
    public IReadOnlyList<string>? Warnings { get; init; }

    /// <summary>The key that is to sign or to get another policy, or that it has made.</summary>
    public Hash256? Key { get; init; }

    /// <summary>Why the last attempt was refused, if it was.</summary>
    public Problem? Refusal { get; init; }

    /// <summary>The clusters that act on it together; left out where it is of one.</summary>
    public IReadOnlyList<ClusterId>? Clusters { get; init; }

    /// <summary>How far each of them has come, where each does a part of its own.</summary>
    public IReadOnlyList<ClusterProgress>? Parts { get; init; }

    /// <summary>
    /// The members that still lack a change of a policy, of administrators or of members that is done, as of the grid's last check. They go
    /// by the old one until they are synchronised. Left out where there are none, and in listings.
    /// </summary>
    public IReadOnlyList<NodeId>? Behind { get; init; }

    /// <summary>The session that was last held for it, where several clusters sign.</summary>
    public Hash256? Session { get; init; }

    /// <summary>The signature of a shared key, where it asked for one and is done.</summary>
    public MessageSignatureStatus? Message { get; init; }

    /// <summary>
    /// The holders of a shared key that failed their part of a signing that is done. Left out where there are none, and where
    /// <see cref="Message"/> has them.
    /// </summary>
    public IReadOnlyList<Blame>? Blamed { get; init; }

    /// <summary>Its rejections; null for none. With enough of them it is <c>refused</c>, with the code <c>request.rejected</c>.</summary>
    public IReadOnlyList<RejectionStatus>? Rejections { get; init; }

    /// <summary>The clients that have compared it with their orders. Left out for none, and in listings and events.</summary>
    public IReadOnlyList<ComparisonStatus>? Comparisons { get; init; }

    /// <summary>
    /// The documents in force that it names, such as its policy, where an administrator asks with their own certificate. Each counts only
    /// if the request has its hash.
    /// </summary>
    /// <remarks>Whoever sees the key gets the policy of an open signing request or of a change here, unless that is in force.</remarks>
    public IReadOnlyList<ReadOnlyMemory<byte>>? InForce { get; init; }

    /// <summary>
    /// The wallet's account that would pay, where an administrator asks about an open request with their own certificate.
    /// </summary>
    public PayerStatus? Payer { get; init; }

    /// <summary>The ceremony that was last held for it, where it changes the shares of a key.</summary>
    public Hash256? Ceremony { get; init; }

    /// <summary>
    /// The signatures of a Bitcoin document or of a batch of digests, in order. Of many inputs that several holders sign
    /// there may be some before the request is done: <c>grid.unavailable</c> says how many, and executing it again goes on.
    /// </summary>
    public IReadOnlyList<PartSignatureStatus>? Signatures { get; init; }

    /// <summary>
    /// What these signatures make of the document: the signed PSBT (Base64) and, where nobody else has to sign, the whole transaction as
    /// nodes take it, with its id; or a message's signature as people pass it on.
    /// Left out in listings, and where the signatures don't verify for what was asked.
    /// </summary>
    /// <remarks>
    /// Put together by whoever reads it, also of an answer that came over REST: only <see cref="Hash"/> has to be the one that you know.
    /// Each reading takes as long as verifying all signatures.
    /// </remarks>
    public SignedBitcoin? SignedBitcoin
    {
        get
        {
            if (Signatures is not { } signatures || Request is not { } asked || Document is not { } document)
                return null;
            if (!RequestDocument.ParseAsked(asked.Span).Is(out var parsed, out _) || parsed.Hash != Hash)
                return null;
            if (
                parsed.Request is not SignRequest { Subject: SigningSubject.Document { Account: not null } } sign
                || sign.CheckDocument(document.Span).Refusal is not null
            )
                return null;
            return SignedBitcoin
                .Of(sign, document.Span, [.. signatures.Select(signature => new KeySignature(signature.PublicKey, signature.Signature))])
                .Is(out var signed, out _)
                ? signed
                : null;
        }
    }

    /// <summary>The signed transaction as nodes take it, from whichever member has it; null where none has.</summary>
    internal ReadOnlyMemory<byte>? SignedTransaction => SignedBitcoin?.Transaction ?? Signature?.RawTransaction;
}

/// <summary>One signature of a document: of one input of a PSBT, or of a message.</summary>
/// <param name="KeyPath">The account that signed.</param>
/// <param name="Digest">What it signed.</param>
/// <param name="PublicKey">The key that it verifies under: 33 bytes for ECDSA, 32 for BIP-340.</param>
/// <param name="Signature">r and s, or a signature of BIP-340: 64 bytes.</param>
public sealed record PartSignatureStatus(string KeyPath, Hash256 Digest, ReadOnlyMemory<byte> PublicKey, ReadOnlyMemory<byte> Signature);

/// <summary>One cluster's part of a request that several carry out.</summary>
/// <param name="Cluster">The cluster.</param>
/// <param name="Node">The node that carried it out; left out where none has yet.</param>
/// <param name="Refusal">Why it has not been.</param>
public sealed record ClusterProgress(ClusterId Cluster, NodeId? Node = null, Problem? Refusal = null);

/// <summary>Which requests are wanted.</summary>
public sealed record RequestQuery : PageQuery
{
    /// <summary>For <see cref="Awaits"/>: the requests on which people can decide. Clients' own calls, for example, are left out.</summary>
    public const string Anybody = "anybody";

    /// <summary>Only this cluster's.</summary>
    public ClusterId? Cluster { get; init; }

    /// <summary>Only those in this state.</summary>
    public string? State { get; init; }

    /// <summary>Only those filed by this caller.</summary>
    public string? Caller { get; init; }

    /// <summary>Only those of clusters that were assigned to this customer when they were filed.</summary>
    public string? Customer { get; init; }

    /// <summary>
    /// An administrator's identity, or <see cref="Anybody"/>: only open requests on which they have yet to decide.
    /// Follow <c>Next</c> past empty pages.
    /// </summary>
    public string? Awaits { get; init; }

    /// <summary>A key's hash: only the last 256 changes of its policy. <see cref="State"/> and <see cref="Awaits"/> narrow them.</summary>
    public Hash256? Changes { get; init; }
}
