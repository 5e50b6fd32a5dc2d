using Orleans.Concurrency;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.Bridges;

/// <summary>The grid's own door. On every silo as often as needed.</summary>
[StatelessWorker, Reentrant]
internal sealed class GridBridgeGrain(
    BridgeAdmission admission,
    RequestDesk requests,
    RequestReader reader,
    Inbox inbox,
    FiledChangeList changes,
    IRequestHistory history,
    SiteWatch sites
) : Grain, IGridBridgeGrain
{
    private IAuthoritiesGrain Authorities => GrainFactory.GetGrain<IAuthoritiesGrain>(IGridGrain.Key);

    private IExpiryGrain Expiries => GrainFactory.GetGrain<IExpiryGrain>(IGridGrain.Key);

    public Task<Answer<GridReport>> GetGridAsync(CancellationToken cancellationToken) =>
        EnterAsync<GridReport>(async () =>
        {
            var nodes = await GrainFactory.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
            var lines = nodes.Nodes.Select(node => node.Cluster).Distinct().Select(cluster => LineAsync(cluster, cancellationToken));
            return new GridReport([.. await Task.WhenAll(lines)]) { Sites = sites.Reports };
        });

    public Task<Answer<AuthoritiesBundle>> GetAuthoritiesAsync(CancellationToken cancellationToken) =>
        EnterAsync(() => Authorities.GetAsync(cancellationToken));

    public Task<Answer<PublishedAuthorities>> PublishAuthoritiesAsync(AuthoritiesBundle bundle, CancellationToken cancellationToken) =>
        EnterAsync(() => Authorities.PublishAsync(bundle, cancellationToken));

    public Task<Answer<RequestReport>> GetRequestAsync(RequestId request, CancellationToken cancellationToken) =>
        EnterAsync(() => requests.GetAsync(request, cancellationToken));

    public Task<Answer<RequestReport>> SubmitAsync(RequestId request, SubmitRequest command, CancellationToken cancellationToken) =>
        EnterAsync(() => requests.SubmitAsync(request, command, cancellationToken));

    public Task<Answer<RequestReport>> ExecuteApprovedAsync(
        RequestId request,
        ExecuteRequest command,
        CancellationToken cancellationToken
    ) => EnterAsync(() => requests.ExecuteApprovedAsync(request, command, cancellationToken));

    public Task<Answer<SessionReport>> GetSessionAsync(Hash256 session, CancellationToken cancellationToken) =>
        EnterAsync(() => GrainFactory.GetGrain<ISigningSessionGrain>(session.ToString()).GetAsync(cancellationToken));

    public Task<Answer<RequestReport>> ApproveAsync(RequestId request, GivenApproval approval, CancellationToken cancellationToken) =>
        EnterAsync(() => GrainFactory.Request(request).ApproveAsync(approval, cancellationToken));

    public Task<Answer<RequestReport>> RejectAsync(RequestId request, RejectRequest command, CancellationToken cancellationToken) =>
        EnterAsync(() => GrainFactory.Request(request).RejectAsync(command, cancellationToken));

    public Task<Answer<RequestReport>> GetRequestForAdminAsync(RequestId request, string admin, CancellationToken cancellationToken) =>
        EnterAsync(() => inbox.GetAsync(admin, request, cancellationToken));

    public Task<Answer<RequestReport>> ExecuteAsync(RequestId request, CancellationToken cancellationToken) =>
        EnterAsync(() => requests.ExecuteAsync(request, cancellationToken));

    public Task<Answer<HistoryPage>> ListRequestsAsync(HistoryQuery query, CancellationToken cancellationToken) =>
        EnterAsync<HistoryPage>(async () =>
        {
            var wanted = query.Awaits is null ? query : query with { State = query.State ?? RequestState.Open };
            var listed = query.Changes is { } key
                ? await changes.ListAsync(key, wanted, cancellationToken)
                : await history.ListAsync(wanted, cancellationToken);
            if (!listed.Is(out var page, out var refusal))
                return refusal;
            if (query.Awaits is { } admin)
                page = await inbox.NarrowAsync(admin, page, cancellationToken);
            return await reader.RecountAsync(page, cancellationToken);
        });

    public Task<Answer<KeySafetyReport>> ListKeySafetyAsync(bool fresh, CancellationToken cancellationToken) =>
        EnterAsync(() => GrainFactory.GetGrain<IKeySafetyGrain>(IGridGrain.Key).ListAsync(fresh, cancellationToken));

    public Task<Answer<KeyLimitsReport>> ListKeyLimitsAsync(Hash256? key, CancellationToken cancellationToken) =>
        EnterAsync(() => GrainFactory.GetGrain<IKeyLimitsGrain>(IGridGrain.Key).ListAsync(key, cancellationToken));

    public Task<Answer<ExpiryReport>> ListExpiriesAsync(CancellationToken cancellationToken) =>
        EnterAsync(() => Expiries.ListAsync(cancellationToken));

    public Task<Answer<LearnedCertificates>> LearnCertificatesAsync(LearnCertificates command, CancellationToken cancellationToken) =>
        EnterAsync(() => Expiries.LearnAsync(command, cancellationToken));

    public Task<Answer<FetchedCertificate>> FetchCertificateAsync(Hash256 key, string? owner, CancellationToken cancellationToken) =>
        EnterAsync(() => Expiries.FetchAsync(key, owner, cancellationToken));

    public Task<Answer<RevokedKeys>> ListRevokedAdminsAsync(CancellationToken cancellationToken) =>
        EnterAsync(() => Expiries.ListRevokedAdminsAsync(cancellationToken));

    private async Task<ClusterLine> LineAsync(ClusterId cluster, CancellationToken cancellationToken)
    {
        var reports = await GrainFactory.GetGrain<IClusterGrain>(cluster.ToString()).GetNodesAsync(cancellationToken);
        return new ClusterLine(cluster, reports.Nodes.Length, reports.Nodes.Count(report => report.Phase == NodeReport.Member));
    }

    private Task<Answer<T>> EnterAsync<T>(Func<Task<Answer<T>>> call)
        where T : class => admission.RunAsync(IGridGrain.Key, call);
}
