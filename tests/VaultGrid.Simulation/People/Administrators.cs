using VaultGrid.Model.Certificates;

namespace VaultGrid.Simulation;

/// <summary>The people who write and approve requests, and their CAs. Each of several sites has its own quorum.</summary>
internal sealed class Administrators
{
    private const int Tries = 4;

    private readonly World _world;
    private readonly SiteAdmins _offices;
    private readonly Dictionary<RequestId, TimeSpan> _approved = [];

    public Administrators(World world, int sites)
    {
        _world = world;
        Papers = new TestGrid(world.Clock.GetUtcNow().AddDays(-1), clusters: sites);
        _offices = new SiteAdmins(Papers, areOwn: sites > 1);
    }

    /// <summary>Certificates, and requests that are dated now.</summary>
    public TestGrid Papers
    {
        get
        {
            field.Now = _world.Clock.GetUtcNow();
            return field;
        }
    }

    public AuthorityBundle Authorities => AuthorityBundle.Parse(Papers.Bundle()).Value;

    public IReadOnlyList<ReadOnlyMemory<byte>> Certificates => [.. Papers.Admins.Select(admin => new ReadOnlyMemory<byte>(admin.Der))];

    /// <summary>A request under a key's own policy, addressed to the clusters of these nodes.</summary>
    public static T For<T>(T request, IEnumerable<NodeId> nodes)
        where T : Request
    {
        var clusters = nodes.Select(node => node.Cluster.Number).Distinct().Order().ToList();
        return request with { Cluster = new ClusterId(clusters[0]), Clusters = clusters.Count > 1 ? ClusterSet.Of(clusters) : null };
    }

    /// <summary>A request that the administrators of all these nodes approve.</summary>
    public T Across<T>(T request, IEnumerable<NodeId> nodes)
        where T : Request
    {
        request = For(request, nodes);
        var policies = (request.Clusters?.All ?? [request.Cluster]).Select(cluster => PolicyOf(cluster).Hash()).ToList();
        return request with { Policy = policies[0], Policies = ClusterPolicies.Of(policies) };
    }

    public KeyPolicy PolicyOf(ClusterId cluster) => _offices.PolicyOf((int)cluster.Number);

    public ApprovedSubmission Approve(Request request, byte[]? document = null)
    {
        var call = _offices.Approved(request);
        return new(call.Request, [.. call.Approvals.Select(yes => new RequestApproval(yes.Certificate, yes.Signature))], document);
    }

    /// <summary>Approves and executes a request, and asks again a few times where callers are told to.</summary>
    public async Task<RequestStatus> EnactAsync(Site site, Request request, byte[]? document = null)
    {
        var approved = Approve(request);
        for (var tries = 1; ; tries++)
        {
            var answer = await site.Grid.ExecuteApprovedAsync(new(approved.Request, document), approved.Approvals, default);
            if (answer is { Refusal: null, Value.State: "done" })
                return answer.Value;
            if (tries == Tries || answer.Refusal?.Code.IsRetriable() is false)
                throw new SetbackException($"{request.Action}: {answer.Refusal?.ToString() ?? answer.Value.State}");
            await _world.SleepAsync(3);
        }
    }

    /// <summary>Approves a request that waits in the inbox, and answers when it last lacked an approval.</summary>
    public async Task<TimeSpan> ApproveAsync(Site site, RequestId id)
    {
        var filed = await site.Grid.GetRequestAsync(id, default).OrSetback();
        var approvals = filed.State == "open" ? Approve(RequestDocument.Parse(filed.Request!.Value.Span).Value.Request).Approvals : [];

        // By name, not by count: a failover can lose the first approval and keep the second.
        foreach (var yes in approvals.ExceptBy(filed.Approvers, yes => RoleCertificate.Parse(yes.Certificate.Span).Value.Identity.Uri))
        {
            _approved[id] = _world.Now;
            await site.Grid.ApproveAsync(id, yes, default).OrSetback();
        }

        return _approved.GetValueOrDefault(id);
    }

    /// <summary>The freezes in their pins, which go into every restore.</summary>
    public FreezeSet PinnedFreezes { get; set; } = FreezeSet.None;

    /// <summary>Who was given which share, as <c>key open</c> records it.</summary>
    public HashSet<ShareOpening> Opened { get; } = [];

    /// <summary>What <c>key open</c> does before it opens pieces for a restore.</summary>
    public void NoteOpenings(Outcome<SharedRestore> asked)
    {
        if (!asked.Then(restore => ShareOpening.Check(restore, Opened)).Is(out _, out var refusal))
            throw new SetbackException($"the administrators open nothing: {refusal.Detail}");
        Opened.UnionWith(ShareOpening.In(asked.Value));
    }

    /// <summary>A quorum opens its pieces of a backup for one enclave.</summary>
    public OpenedPiece[] Open(IReadOnlyList<BackupPiece> pieces, byte[] header, SignedStatement sessionKey, Hash256? restore = null)
    {
        var session = SessionKeyStatement.Parse(sessionKey.Statement.Span, sessionKey.Signature).Value;
        return [.. Papers.Admins.Take(2).Select((admin, place) => AdminPiece.Open(pieces, header, admin, place, session, restore))];
    }
}
