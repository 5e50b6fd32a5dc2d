using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>Follows a cluster's chains of administrators and of members back from a document in force to a client's pins. Pure.</summary>
/// <remarks>
/// The records are a heap that the grid supplies: only those that a hash leads to are looked at. An approval counts by the key that the
/// policy lists. No CA is asked, so none can add an administrator, and an expired or rotated one breaks no chain.
/// </remarks>
internal sealed class RecordChains
{
    private readonly Dictionary<Hash256, KeyPolicy> _policies = [];
    private readonly Dictionary<Hash256, MembershipRecord> _memberships = [];
    private readonly List<(RequestDocument Document, IReadOnlyList<RequestApproval> Approvals)> _requests = [];
    private readonly Dictionary<Hash256, ReadOnlyMemory<byte>> _roots = [];
    private readonly CertificateCache _certificates = new();

    public RecordChains(ClusterId cluster, ClusterRecords records)
    {
        Cluster = cluster;
        foreach (var document in records.Policies.Concat(records.Records.Select(record => record.Document)))
        {
            if (KeyPolicy.Parse(document.Span).Is(out var policy, out _) && policy.KeyId == KeyId.Provisioning)
                _policies[policy.Hash()] = policy;
            else if (MembershipRecord.Parse(document.Span).Is(out var membership, out _) && membership.Cluster == cluster)
                _memberships[membership.Hash()] = membership;
        }

        foreach (var record in records.Records)
        {
            if (RequestDocument.Parse(record.Request.Span).Is(out var document, out _) && document.Request.IsFor(cluster))
                _requests.Add((document, record.Approvals));
            if (document?.Request is ChangeRootRequest)
                _roots[Hash256.Sha256(record.Document.Span)] = record.Document;
        }

        Newest = _memberships.Values.MaxBy(membership => membership.Number);
    }

    public ClusterId Cluster { get; }

    /// <summary>The membership record with the highest number, unverified: it says which nodes are worth asking.</summary>
    public MembershipRecord? Newest { get; }

    /// <summary>The hash of the administrators' policy with the highest number, unverified; null if the grid shows none.</summary>
    public Hash256? NewestAdmins => _policies.Values.MaxBy(policy => policy.Number)?.Hash();

    public IEnumerable<NodeId> Candidates => (Newest?.Nodes ?? []).Select(index => new NodeId(Cluster, index));

    /// <summary>Verifies that both documents are the pinned ones, or approved successors of them.</summary>
    /// <param name="admins">The hash of the administrators' policy that is said to be in force.</param>
    /// <param name="membership">The hash of the membership record; null if there is said to be none, or none is asked about.</param>
    /// <param name="pins">The client's pins.</param>
    public Outcome<VerifiedCluster> Follow(Hash256 admins, Hash256? membership, PinSet pins)
    {
        if (!FollowAdmins(admins, pins.AdminsOf(Cluster)).Is(out var approving, out var refusal))
            return refusal;
        List<MembershipRecord>? memberships = [];
        if (membership is { } hash && !FollowMembers(hash, pins.For(Cluster).Membership, approving).Is(out memberships, out refusal))
            return refusal;
        var earlier = Ancestry(approving[0].Predecessor, _policies, policy => policy.Predecessor);
        return new VerifiedCluster(Cluster, [.. earlier, .. approving], memberships);
    }

    /// <summary>
    /// The Roots from the client's newest to the one that a member states, oldest first. Null unless the pinned administrators or their
    /// successors approved each step.
    /// </summary>
    public AuthorityBundle? FollowRoots(StateStatement state, TrustedAuthorities known, PinSet pins)
    {
        if (!FollowAdmins(state.Admins, pins.AdminsOf(Cluster)).Is(out var approving, out _))
            return null;
        var changes = _requests.Select(record => record.Document.Request).OfType<ChangeRootRequest>().ToList();
        var chain = new Stack<ReadOnlyMemory<byte>>();
        for (var root = state.Root; root != new Hash256(known.Root.Thumbprint.Span); )
        {
            var step = changes.Find(change =>
                change.Root == root && approving.Exists(policy => IsApproved(policy, request => request == change))
            );
            if (step is null || !_roots.TryGetValue(root, out var certificate))
                return null;
            changes.Remove(step);
            chain.Push(certificate);
            root = step.Replaces;
        }

        return new AuthorityBundle([known.Root.Der, .. chain], []);
    }

    // Oldest first, as far back as the documents are there.
    private static List<T> Ancestry<T>(Hash256? newest, Dictionary<Hash256, T> documents, Func<T, Hash256?> predecessor)
    {
        var chain = new List<T>();
        for (var next = newest; next is { } hash && documents.TryGetValue(hash, out var document); next = predecessor(document))
            chain.Add(document);
        chain.Reverse();
        return chain;
    }

    // The policies from the pinned one on. Those before it may have been replaced because their keys were stolen.
    private Outcome<List<KeyPolicy>> FollowAdmins(Hash256 inForce, Hash256 pinned)
    {
        var chain = Ancestry(inForce, _policies, policy => policy.Predecessor).SkipWhile(policy => policy.Hash() != pinned).ToList();
        if (chain.Count == 0)
        {
            var why = $"the administrators' policy {inForce} of cluster {Cluster} doesn't descend from the pinned {pinned}";
            return Unverified.Because(why) with { Reason = ReasonKind.AdminsNotPinned };
        }

        foreach (var (before, next) in chain.Zip(chain.Skip(1)))
        {
            var hash = next.Hash();
            if (!IsApproved(before, request => request is ChangeAdminsRequest change && change.NextPolicy == hash))
                return Unverified.Because($"the administrators' policy {next.Number} of cluster {Cluster} lacks a quorum's approvals");
        }

        return chain;
    }

    // The newest record names all earlier ones by hash, so its approvals cover them.
    private Outcome<List<MembershipRecord>> FollowMembers(Hash256 inForce, DocumentPin? pinned, List<KeyPolicy> approving)
    {
        var chain = Ancestry(inForce, _memberships, record => record.Predecessor);
        if (chain is not [{ Predecessor: null }, ..])
            return Unverified.Because($"the grid doesn't show the membership record {inForce} of cluster {Cluster} with all before it");
        var what = $"membership record {chain[^1].Number} of cluster {Cluster}";
        if (pinned is not null && !chain.Exists(record => record.Hash() == pinned.Hash))
            return Unverified.Because($"{what} doesn't descend from the pinned record {pinned.Number}");
        return inForce == pinned?.Hash || approving.Exists(policy => IsApproved(policy, NamesIt))
            ? chain
            : Unverified.Because($"{what} lacks the approvals of the pinned administrators or their successors");

        bool NamesIt(Request request) => request is ChangeMembershipRequest change && change.Membership == inForce;
    }

    private bool IsApproved(KeyPolicy policy, Func<Request, bool> isWanted)
    {
        var hash = policy.Hash();
        return _requests.Exists(record =>
            record.Document.Request.Policy == hash && isWanted(record.Document.Request) && HasQuorum(record.Document, record.Approvals)
        );

        bool HasQuorum(RequestDocument request, IReadOnlyList<RequestApproval> given)
        {
            List<Approval> approvals = [.. given.Select(approval => new Approval(approval.Certificate, approval.Signature))];
            return ApprovalCheck.Check(request, approvals, policy, _certificates, certificate => certificate).Refusal is null;
        }
    }
}
