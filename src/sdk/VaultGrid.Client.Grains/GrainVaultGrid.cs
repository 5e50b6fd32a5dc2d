using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>A vault grid over its grains: inside a silo, or through a client of the grain engine. It speaks for one caller.</summary>
/// <remarks>
/// Whoever holds this is inside: it authenticates nobody and asks for no rights. Callers from outside come through a
/// <see cref="RightsGate"/>.
/// </remarks>
public sealed partial class GrainVaultGrid : IVaultGrid
{
    private readonly IGrainFactory _grains;
    private readonly string _caller;

    private GrainVaultGrid(IGrainFactory grains, string caller) =>
        (_grains, _caller, SharedKeys) = (grains, caller, new GrainSharedKeys(grains));

    /// <inheritdoc/>
    public ISharedKeyGrid SharedKeys { get; }

    /// <inheritdoc/>
    public IWallet Wallet => new GrainWallet(_grains, _caller);

    /// <inheritdoc/>
    public IEventFeed Events => new GrainEventFeed(_grains);

    /// <inheritdoc/>
    public IClusterDoors Doors => new GrainDoors(_grains);

    /// <summary>The caller as rights know it; null for one inside the grid.</summary>
    private WebhookOwner? Owner { get; init; }

    private IGridBridgeGrain Grid => _grains.GetGrain<IGridBridgeGrain>(IGridGrain.Key);

    /// <inheritdoc/>
    public ITrustGrid Trusts => new GrainTrustGrid(_grains, _caller);

    /// <summary>The grid for a caller.</summary>
    /// <param name="grains">The grain engine.</param>
    /// <param name="caller">The caller's identity, such as <c>vaultgrid://client/desk</c>, as the request history records it.</param>
    public static GrainVaultGrid For(IGrainFactory grains, string caller)
    {
        ArgumentNullException.ThrowIfNull(grains);
        ArgumentException.ThrowIfNullOrEmpty(caller);
        return new GrainVaultGrid(grains, caller);
    }

    /// <summary>The same for a caller whose rights are checked.</summary>
    internal static GrainVaultGrid For(IGrainFactory grains, string caller, WebhookOwner owner) => new(grains, caller) { Owner = owner };

    /// <inheritdoc/>
    public Task<Outcome<GridStatus>> GetGridAsync(CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Grid.GetGridAsync(cancellationToken), Mapping.ToStatus);

    /// <inheritdoc/>
    public Task<Outcome<ClusterStatus>> GetClusterAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Cluster(cluster).GetClusterAsync(cancellationToken), Mapping.ToStatus);

    /// <inheritdoc/>
    public Task<Outcome<GridHosts>> GetHostsAsync(CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => _grains.GetGrain<IHostBridgeGrain>(IGridGrain.Key).GetHostsAsync(cancellationToken), Mapping.ToStatus);

    /// <inheritdoc/>
    public Task<Outcome<GridChecks>> GetChecksAsync(CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => _grains.GetGrain<IHostBridgeGrain>(IGridGrain.Key).GetChecksAsync(cancellationToken), Mapping.ToStatus);

    /// <inheritdoc/>
    public Task<Outcome<NodeStatus>> GetNodeAsync(NodeId node, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Cluster(node.Cluster).GetNodeAsync(node, cancellationToken), Mapping.ToStatus);

    /// <inheritdoc/>
    public Task<Outcome<CertificateRequest>> ProvisionNodeAsync(
        NodeId node,
        NodeProvisioning provisioning,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(provisioning);
        return GrainDoor.AskAsync(
            () => Cluster(node.Cluster).ProvisionAsync(node, Mapping.ToCommand(provisioning), cancellationToken),
            Mapping.ToStatus
        );
    }

    /// <inheritdoc/>
    public async Task<Outcome<NodeStatus>> CertifyNodeAsync(
        NodeId node,
        NodeCertification certification,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(certification);
        if (!AuthorityBundle.ParsePem(certification.Authorities.Pem).Is(out var bundle, out var refusal))
            return refusal;
        var command = new CertifyNode(certification.Certificate, bundle.ToBytes());
        return await GrainDoor
            .AskAsync(() => Cluster(node.Cluster).CertifyAsync(node, command, cancellationToken), Mapping.ToStatus)
            .ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public Task<Outcome<DeviceStatement>> GetWrapKeyAsync(NodeId node, KeyId key, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Cluster(node.Cluster).GetWrapKeyAsync(node, key, cancellationToken), Mapping.ToStatus);

    /// <inheritdoc/>
    public Task<Outcome<AuthorityFile>> GetAuthoritiesAsync(CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Grid.GetAuthoritiesAsync(cancellationToken), Mapping.ToFile);

    /// <inheritdoc/>
    public async Task<Outcome<AuthoritiesPublished>> PublishAuthoritiesAsync(AuthorityFile bundle, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(bundle);
        if (!AuthorityBundle.ParsePem(bundle.Pem).Is(out var parsed, out var refusal))
            return refusal;
        var message = new AuthoritiesBundle(parsed.ToBytes());
        return await GrainDoor
            .AskAsync(() => Grid.PublishAuthoritiesAsync(message, cancellationToken), Mapping.ToStatus)
            .ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public Task<Outcome<RequestStatus>> SubmitAsync(RequestSubmission submission, CancellationToken cancellationToken) =>
        WithRequestAsync(submission, async (request, command) =>
        {
            var filing = request.Clusters is null
                ? Cluster(request.Cluster).SubmitAsync(request.Id, command, cancellationToken)
                : Grid.SubmitAsync(request.Id, command, cancellationToken);
            var filed = await filing.ConfigureAwait(false);
            if (submission.ExecuteWhenApproved is not true || filed.Value is not { State: RequestState.Open })
                return filed;
            return await _grains
                .GetGrain<IApprovalRequestGrain>(request.Id.ToString())
                .ExecuteWhenApprovedAsync(new ExecutionWish(Owner), cancellationToken)
                .ConfigureAwait(false);
        });

    /// <inheritdoc/>
    public Task<Outcome<RequestStatus>> ApproveAsync(RequestId request, RequestApproval approval, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(approval);
        return GrainDoor.AskAsync(() => Grid.ApproveAsync(request, Mapping.ToCommand(approval), cancellationToken), Mapping.ToStatus);
    }

    /// <inheritdoc/>
    public Task<Outcome<RequestStatus>> RejectAsync(RequestId request, RequestRejection rejection, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(rejection);
        return GrainDoor.AskAsync(
            () => Grid.RejectAsync(request, Mapping.ToCommand(rejection, _caller), cancellationToken),
            Mapping.ToStatus
        );
    }

    /// <inheritdoc/>
    public Task<Outcome<RequestStatus>> AddComparisonAsync(
        RequestId request,
        SignedComparison comparison,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(comparison);
        var grain = _grains.GetGrain<IApprovalRequestGrain>(request.ToString());
        return GrainDoor.AskAsync(() => grain.AddComparisonAsync(Mapping.ToCommand(comparison), cancellationToken), Mapping.ToStatus);
    }

    /// <inheritdoc/>
    public Task<Outcome<RequestStatus>> WithdrawAsync(RequestId request, CancellationToken cancellationToken)
    {
        var grain = _grains.GetGrain<IApprovalRequestGrain>(request.ToString());
        return GrainDoor.AskAsync(() => grain.WithdrawChangeAsync(_caller, cancellationToken), Mapping.ToStatus);
    }

    /// <summary>A request, if the administrator decides on it.</summary>
    internal Task<Outcome<RequestStatus>> GetRequestForAdminAsync(RequestId request, string admin, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Grid.GetRequestForAdminAsync(request, admin, cancellationToken), Mapping.ToStatus);

    /// <inheritdoc/>
    public Task<Outcome<RequestStatus>> ExecuteAsync(RequestId request, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Grid.ExecuteAsync(request, cancellationToken), Mapping.ToStatus);

    /// <inheritdoc/>
    public Task<Outcome<RequestStatus>> ExecuteApprovedAsync(
        RequestSubmission submission,
        IReadOnlyList<RequestApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(approvals);
        return WithRequestAsync(submission, (request, command) =>
        {
            var execute = new ExecuteRequest(command, [.. approvals.Select(Mapping.ToCommand)]);
            return request.Clusters is null
                ? Cluster(request.Cluster).ExecuteApprovedAsync(request.Id, execute, cancellationToken)
                : Grid.ExecuteApprovedAsync(request.Id, execute, cancellationToken);
        });
    }

    /// <inheritdoc/>
    public async Task<Outcome<RequestStatus>> GetRequestAsync(RequestId request, CancellationToken cancellationToken)
    {
        var found = await GrainDoor
            .AskAsync(() => Grid.GetRequestAsync(request, cancellationToken), Mapping.ToStatus)
            .ConfigureAwait(false);
        return found.Is(out var status, out _)
            ? await FormerPolicy.AddAsync(_grains, status, cancellationToken).ConfigureAwait(false)
            : found;
    }

    /// <inheritdoc/>
    public Task<Outcome<Page<RequestStatus>>> ListRequestsAsync(RequestQuery query, CancellationToken cancellationToken) =>
        ListRequestsAsync(query, [], cancellationToken);

    internal async Task<Outcome<Page<RequestStatus>>> ListRequestsAsync(
        RequestQuery query,
        ImmutableArray<ClusterId> among,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(query);
        if (!Mapping.ToQuery(query).Is(out var message, out var refusal))
            return refusal;
        return await GrainDoor
            .AskAsync(() => Grid.ListRequestsAsync(message with { Among = among }, cancellationToken), Mapping.ToPage)
            .ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async Task<Outcome<Page<KeyStatus>>> ListKeysAsync(ClusterId cluster, PageQuery page, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(page);
        if (!Mapping.CheckKeyPage(page).Is(out _, out var refusal))
            return refusal;
        return await GrainDoor
            .AskAsync(() => Cluster(cluster).ListKeysAsync(page.After, page.Limit, cancellationToken), Mapping.ToPage)
            .ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public Task<Outcome<KeyStatus>> GetKeyAsync(ClusterId cluster, KeyId key, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Cluster(cluster).GetKeyAsync(key, cancellationToken), Mapping.ToStatus);

    /// <inheritdoc/>
    public Task<Outcome<AccountStatus>> GetAccountAsync(
        ClusterId cluster,
        KeyId key,
        DerivationPath path,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(path);
        return GrainDoor.AskAsync(
            () => Cluster(cluster).GetAccountAsync(key, path.ToString(), cancellationToken),
            account => Mapping.ToStatus(account, key)
        );
    }

    /// <inheritdoc/>
    public Task<Outcome<SyncReport>> SynchroniseAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Cluster(cluster).SynchroniseAsync(cancellationToken), report => Mapping.ToStatus(report, cluster));

    /// <inheritdoc/>
    public Task<Outcome<SessionStatus>> GetSessionAsync(Hash256 session, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Grid.GetSessionAsync(session, cancellationToken), Mapping.ToStatus);

    /// <inheritdoc/>
    public Task<Outcome<ClusterAssignment>> AssignClusterAsync(
        ClusterId cluster,
        ClusterAssignment assignment,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(assignment);
        return GrainDoor.AskAsync(
            () => Cluster(cluster).AssignAsync(Mapping.ToCommand(assignment, cluster), cancellationToken),
            Mapping.ToStatus
        );
    }

    /// <inheritdoc/>
    public Task<Outcome<KeyAuditStatus>> StartKeyAuditAsync(ClusterId cluster, KeyAuditOrder order, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(order);
        return GrainDoor.AskAsync(
            () => Cluster(cluster).StartKeyAuditAsync(new StartKeyAudit(_caller, order.Everything), cancellationToken),
            Mapping.ToStatus
        );
    }

    /// <inheritdoc/>
    public Task<Outcome<KeyAuditStatus>> GetKeyAuditAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Cluster(cluster).GetKeyAuditAsync(cancellationToken), Mapping.ToStatus);

    /// <inheritdoc/>
    public Task<Outcome<SignatureStatus>> AuditSignAsync(
        ClusterId cluster,
        KeyId key,
        uint? node,
        ReadOnlyMemory<byte> message,
        CancellationToken cancellationToken
    ) => GrainDoor.AskAsync(() => Cluster(cluster).AuditSignAsync(key, new AuditSign(node, message), cancellationToken), Mapping.ToStatus);

    /// <inheritdoc/>
    public Task<Outcome<DeviceStatement>> BackupKeyAsync(
        ClusterId cluster,
        KeyId key,
        ApprovedSubmission backup,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(backup);
        var command = Mapping.ToCommand(backup);
        return GrainDoor.AskAsync(() => Cluster(cluster).BackupKeyAsync(key, command, cancellationToken), Mapping.ToStatus);
    }

    /// <inheritdoc/>
    public Task<Outcome<DeviceStatement>> VerifyBackupAsync(NodeId node, BackupTest test, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(test);
        var document = new GivenDocument(test.Document);
        return GrainDoor.AskAsync(() => Cluster(node.Cluster).VerifyBackupAsync(node, document, cancellationToken), Mapping.ToStatus);
    }

    /// <inheritdoc/>
    public Task<Outcome<BackupHistory>> GetBackupsAsync(ClusterId cluster, KeyId key, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Cluster(cluster).GetBackupsAsync(key, cancellationToken), Mapping.ToStatus);

    /// <inheritdoc/>
    public Task<Outcome<AuditLogStatus>> GetAuditLogAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Cluster(cluster).GetAuditLogAsync(cancellationToken), report => Mapping.ToStatus(report, cluster));

    /// <inheritdoc/>
    public async Task<Outcome<Page<AuditEntryStatus>>> ListAuditAsync(
        ClusterId cluster,
        PageQuery page,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(page);
        if (!Mapping.ToAuditPosition(page).Is(out var from, out var refusal))
            return refusal;
        return await GrainDoor
            .AskAsync(() => Cluster(cluster).ListAuditAsync(from, page.Limit, cancellationToken), Mapping.ToPage)
            .ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public Task<Outcome<AuditProof>> ProveAuditAsync(ClusterId cluster, AuditProofQuery query, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(query);
        return GrainDoor.AskAsync(() => Cluster(cluster).ProveAuditAsync(Mapping.ToQuery(query), cancellationToken), Mapping.ToStatus);
    }

    /// <inheritdoc/>
    public Task<Outcome<DeviceStatement>> GetAuditHeadAsync(NodeId node, ReadOnlyMemory<byte> nonce, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(
            () => Cluster(node.Cluster).GetAuditHeadAsync(node, new VerifierNonce(nonce), cancellationToken),
            Mapping.ToStatus
        );

    /// <inheritdoc/>
    public Task<Outcome<DeviceStatement>> AttestNodeAsync(NodeId node, ReadOnlyMemory<byte> nonce, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Cluster(node.Cluster).AttestAsync(node, new VerifierNonce(nonce), cancellationToken), Mapping.ToStatus);

    /// <inheritdoc/>
    public Task<Outcome<ClusterRecords>> GetClusterRecordsAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync<ClusterHistoryReport, ClusterRecords>(
            () => Cluster(cluster).GetHistoryAsync(cancellationToken),
            Mapping.ToRecords
        );

    /// <inheritdoc/>
    public Task<Outcome<DeviceStatement>> GetNodeStateAsync(NodeId node, StateQuery query, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(query);
        var question = new AskState(query.Nonce, query.Key, query.Path?.ToString()) { Freezes = query.Freezes };
        return GrainDoor.AskAsync(() => Cluster(node.Cluster).GetStateAsync(node, question, cancellationToken), Mapping.ToStatus);
    }

    private IClusterBridgeGrain Cluster(ClusterId cluster) => _grains.GetGrain<IClusterBridgeGrain>(cluster.ToString());

    private async Task<Outcome<RequestStatus>> WithRequestAsync(
        RequestSubmission submission,
        Func<Request, SubmitRequest, Task<Answer<RequestReport>>> call
    )
    {
        ArgumentNullException.ThrowIfNull(submission);
        if (!RecentRequests.Read(submission.Request.Span).Is(out var document, out var refusal))
            return refusal;
        var command = new SubmitRequest(submission.Request, submission.Document ?? default, _caller);
        return await GrainDoor.AskAsync(() => call(document.Request, command), Mapping.ToStatus).ConfigureAwait(false);
    }
}
