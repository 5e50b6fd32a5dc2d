using static VaultGrid.Model.Rights.RightsScope;

namespace VaultGrid.Client.Grains;

/// <summary>
/// Which right each call of <see cref="IVaultGrid"/> takes. A call that is added there doesn't compile until it stands here.
/// </summary>
internal sealed class GuardedGrid(GrainVaultGrid inner, Guard guard, IDeviceRegistrar? devices) : IVaultGrid
{
    private const int HistoryReads = 12;

    public ITrustGrid Trusts => new GuardedTrusts(inner.Trusts, guard);

    public ISharedKeyGrid SharedKeys => new GuardedSharedKeys(inner.SharedKeys, guard);

    public IWallet Wallet => new GuardedWallet(inner.Wallet, guard);

    public IClusterDoors Doors => new GuardedDoors(inner.Doors, guard);

    public Task<Outcome<GridStatus>> GetGridAsync(CancellationToken cancellationToken) =>
        guard.WithAsync(
            async access =>
                (await inner.GetGridAsync(cancellationToken).ConfigureAwait(false)).Then<GridStatus>(grid =>
                    grid with
                    {
                        Clusters = [.. grid.Clusters.Where(line => access.SeesNodes(line.Cluster))],
                        Rights = RightsMapping.State(access.InForce),
                    }
                ),
            cancellationToken
        );

    public Task<Outcome<RightsStatus>> GetRightsAsync(CancellationToken cancellationToken) =>
        guard.WithAsync(
            async access =>
                (access.InForce.Substitute ?? access.InForce.Document?.Approving) is { } approving
                    ? RightsMapping.Status(access, approving)
                    : (await inner.GetGridAsync(cancellationToken).ConfigureAwait(false)).Then(grid =>
                        RightsMapping.Status(access, grid.Clusters is [var first, ..] ? first.Cluster : null)
                    ),
            cancellationToken
        );

    public Task<Outcome<ClusterStatus>> GetClusterAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        NodesAsync(
            cluster,
            () => inner.GetClusterAsync(cluster, cancellationToken),
            (access, status) => access.Seen(status),
            cancellationToken
        );

    public Task<Outcome<NodeStatus>> GetNodeAsync(NodeId node, CancellationToken cancellationToken) =>
        NodesAsync(
            node.Cluster,
            () => inner.GetNodeAsync(node, cancellationToken),
            (access, status) => access.Seen(status),
            cancellationToken
        );

    public Task<Outcome<CertificateRequest>> ProvisionNodeAsync(
        NodeId node,
        NodeProvisioning provisioning,
        CancellationToken cancellationToken
    ) =>
        guard.FoundingAsync(
            () =>
                guard.OnAsync(
                    Right.Operate,
                    new OfCluster(node.Cluster),
                    () => inner.ProvisionNodeAsync(node, provisioning, cancellationToken),
                    cancellationToken
                ),
            cancellationToken
        );

    public Task<Outcome<NodeStatus>> CertifyNodeAsync(NodeId node, NodeCertification certification, CancellationToken cancellationToken) =>
        guard.WithAsync<NodeStatus>(
            async access =>
            {
                if (access.Rights.Check(Right.Operate, new OfCluster(node.Cluster)) is { } denied)
                    return denied;
                if (
                    !(
                        await NewAuthorities
                            .InAsync(certification.Authorities, inner, access.InForce.Document, cancellationToken)
                            .ConfigureAwait(false)
                    ).Is(out var found, out var refusal)
                )
                    return refusal;
                return found.Refusal
                    ?? (await inner.CertifyNodeAsync(node, certification, cancellationToken).ConfigureAwait(false)).Then<NodeStatus>(
                        status => access.Seen(status)
                    );
            },
            cancellationToken
        );

    public Task<Outcome<DeviceStatement>> GetWrapKeyAsync(NodeId node, KeyId key, CancellationToken cancellationToken) =>
        guard.OnAsync(
            Right.File,
            new OfKey(node.Cluster, key),
            () => inner.GetWrapKeyAsync(node, key, cancellationToken),
            cancellationToken
        );

    public Task<Outcome<AuthorityFile>> GetAuthoritiesAsync(CancellationToken cancellationToken) =>
        inner.GetAuthoritiesAsync(cancellationToken);

    public Task<Outcome<AuthoritiesPublished>> PublishAuthoritiesAsync(AuthorityFile bundle, CancellationToken cancellationToken) =>
        guard.FoundingAsync(
            () => guard.WithAsync(access => PublishAsync(access, bundle, cancellationToken), cancellationToken),
            cancellationToken
        );

    public Task<Outcome<RequestStatus>> SubmitAsync(RequestSubmission submission, CancellationToken cancellationToken) =>
        guard.UnlessAsync(
            access => access.RequestAsync(Right.File, submission.Request, cancellationToken),
            () => inner.SubmitAsync(submission, cancellationToken),
            cancellationToken
        );

    public Task<Outcome<RequestStatus>> ApproveAsync(RequestId request, RequestApproval approval, CancellationToken cancellationToken) =>
        FiledAsync(Right.File, request, () => inner.ApproveAsync(request, approval, cancellationToken), cancellationToken);

    public Task<Outcome<RequestStatus>> ExecuteAsync(RequestId request, CancellationToken cancellationToken) =>
        FiledAsync(Right.Execute, request, () => inner.ExecuteAsync(request, cancellationToken), cancellationToken);

    public Task<Outcome<RequestStatus>> ExecuteApprovedAsync(
        RequestSubmission submission,
        IReadOnlyList<RequestApproval> approvals,
        CancellationToken cancellationToken
    ) =>
        guard.WithAsync(
            async access =>
                await access.RequestAsync(Right.File | Right.Execute, submission.Request, cancellationToken).ConfigureAwait(false)
                    is { } denied
                    ? await DoneAsync(submission, cancellationToken).ConfigureAwait(false) is { } done
                        ? done
                        : denied
                    : await inner.ExecuteApprovedAsync(submission, approvals, cancellationToken).ConfigureAwait(false),
            cancellationToken
        );

    public Task<Outcome<RequestStatus>> GetRequestAsync(RequestId request, CancellationToken cancellationToken) =>
        guard.ReadAsync(
            () => inner.GetRequestAsync(request, cancellationToken),
            (access, status) => access.SeeAsync(status, cancellationToken),
            cancellationToken
        );

    public Task<Outcome<Page<RequestStatus>>> ListRequestsAsync(RequestQuery query, CancellationToken cancellationToken) =>
        guard.WithAsync(
            async access =>
            {
                if (access.SeesAll)
                    return await inner.ListRequestsAsync(query, cancellationToken).ConfigureAwait(false);
                ImmutableArray<ClusterId> among = [.. access.Rights.Clusters.Where(cluster => cluster == (query.Cluster ?? cluster))];
                if (among.IsEmpty)
                    return access.Rights.Lacks(Right.See, query.Cluster is { } asked ? $"cluster {asked}" : "any cluster");
                if (query.Customer is { } customer && !access.SeesInto(customer))
                    return access.Rights.Lacks(Right.See, "this customer");
                return await SeenPages
                    .FillAsync(
                        query,
                        (after, limit) => inner.ListRequestsAsync(query with { After = after, Limit = limit }, among, cancellationToken),
                        status => access.SeeAsync(status, cancellationToken),
                        HistoryReads
                    )
                    .ConfigureAwait(false);
            },
            cancellationToken
        );

    public Task<Outcome<Page<KeyStatus>>> ListKeysAsync(ClusterId cluster, PageQuery page, CancellationToken cancellationToken) =>
        guard.WithAsync(
            async access =>
                !access.Rights.SeesInto(cluster)
                    ? access.Rights.Check(Right.See, new OfCluster(cluster))!
                    : await SeenPages
                        .FillAsync(
                            page,
                            (after, limit) => inner.ListKeysAsync(cluster, page with { After = after, Limit = limit }, cancellationToken),
                            key => new(access.Rights.Check(Right.See, new OfKey(cluster, key.KeyId)))
                        )
                        .ConfigureAwait(false),
            cancellationToken
        );

    public Task<Outcome<KeyStatus>> GetKeyAsync(ClusterId cluster, KeyId key, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.See, new OfKey(cluster, key), () => inner.GetKeyAsync(cluster, key, cancellationToken), cancellationToken);

    public Task<Outcome<AccountStatus>> GetAccountAsync(
        ClusterId cluster,
        KeyId key,
        DerivationPath path,
        CancellationToken cancellationToken
    ) =>
        guard.OnAsync(
            Right.See,
            new OfKey(cluster, key),
            () => inner.GetAccountAsync(cluster, key, path, cancellationToken),
            cancellationToken
        );

    public Task<Outcome<SyncReport>> SynchroniseAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Operate, new OfCluster(cluster), () => inner.SynchroniseAsync(cluster, cancellationToken), cancellationToken);

    public Task<Outcome<SessionStatus>> GetSessionAsync(Hash256 session, CancellationToken cancellationToken) =>
        guard.ReadAsync(
            () => inner.GetSessionAsync(session, cancellationToken),
            (access, status) =>
                access.SeeAsync(
                    [.. status.Tries.SelectMany(tried => tried.Participants, (_, node) => node.Cluster)],
                    status.Key,
                    "this session",
                    cancellationToken
                ),
            cancellationToken
        );

    public Task<Outcome<DeviceRegistrationStatus>> RegisterDeviceAsync(
        DeviceRegistration registration,
        CancellationToken cancellationToken
    ) =>
        guard.OnAsync(
            Right.Operate,
            Grid,
            () =>
                devices?.RegisterDeviceAsync(registration, cancellationToken)
                ?? ((IVaultGrid)inner).RegisterDeviceAsync(registration, cancellationToken),
            cancellationToken
        );

    public Task<Outcome<ClusterAssignment>> AssignClusterAsync(
        ClusterId cluster,
        ClusterAssignment assignment,
        CancellationToken cancellationToken
    ) => guard.OnAsync(Right.Operate, Grid, () => inner.AssignClusterAsync(cluster, assignment, cancellationToken), cancellationToken);

    public Task<Outcome<KeyAuditStatus>> StartKeyAuditAsync(ClusterId cluster, KeyAuditOrder order, CancellationToken cancellationToken) =>
        guard.OnAsync(
            Right.Audit,
            new OfCluster(cluster),
            () => inner.StartKeyAuditAsync(cluster, order, cancellationToken),
            cancellationToken
        );

    public Task<Outcome<KeyAuditStatus>> GetKeyAuditAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Audit, new OfCluster(cluster), () => inner.GetKeyAuditAsync(cluster, cancellationToken), cancellationToken);

    public Task<Outcome<SignatureStatus>> AuditSignAsync(
        ClusterId cluster,
        KeyId key,
        uint? node,
        ReadOnlyMemory<byte> message,
        CancellationToken cancellationToken
    ) =>
        guard.OnAsync(
            Right.Audit,
            new OfKey(cluster, key),
            () => inner.AuditSignAsync(cluster, key, node, message, cancellationToken),
            cancellationToken
        );

    public Task<Outcome<DeviceStatement>> BackupKeyAsync(
        ClusterId cluster,
        KeyId key,
        ApprovedSubmission backup,
        CancellationToken cancellationToken
    ) =>
        guard.UnlessAsync(
            async access =>
                access.Rights.Check(Right.Execute, new OfKey(cluster, key))
                ?? await access.RequestAsync(Right.Execute, backup.Request, cancellationToken).ConfigureAwait(false),
            () => inner.BackupKeyAsync(cluster, key, backup, cancellationToken),
            cancellationToken
        );

    public Task<Outcome<AuditLogStatus>> GetAuditLogAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Audit, new OfCluster(cluster), () => inner.GetAuditLogAsync(cluster, cancellationToken), cancellationToken);

    public Task<Outcome<Page<AuditEntryStatus>>> ListAuditAsync(ClusterId cluster, PageQuery page, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Audit, new OfCluster(cluster), () => inner.ListAuditAsync(cluster, page, cancellationToken), cancellationToken);

    public Task<Outcome<AuditProof>> ProveAuditAsync(ClusterId cluster, AuditProofQuery query, CancellationToken cancellationToken) =>
        guard.OnAsync(
            Right.Audit,
            new OfCluster(cluster),
            () => inner.ProveAuditAsync(cluster, query, cancellationToken),
            cancellationToken
        );

    public Task<Outcome<DeviceStatement>> GetAuditHeadAsync(NodeId node, ReadOnlyMemory<byte> nonce, CancellationToken cancellationToken) =>
        guard.OnAsync(
            Right.Audit,
            new OfCluster(node.Cluster),
            () => inner.GetAuditHeadAsync(node, nonce, cancellationToken),
            cancellationToken
        );

    public Task<Outcome<DeviceStatement>> AttestNodeAsync(NodeId node, ReadOnlyMemory<byte> nonce, CancellationToken cancellationToken) =>
        guard.OnAsync(
            Right.See,
            new OfCluster(node.Cluster),
            () => inner.AttestNodeAsync(node, nonce, cancellationToken),
            cancellationToken
        );

    // A deletion takes the key away that its caller had rights on; whoever lost the answer asks again all the same.
    private async Task<RequestStatus?> DoneAsync(RequestSubmission submission, CancellationToken cancellationToken) =>
        RequestDocument.Parse(submission.Request.Span).Is(out var document, out _)
        && (await GetRequestAsync(document.Request.Id, cancellationToken).ConfigureAwait(false)).Is(out var filed, out _)
        && filed.State == "done"
        && filed.Hash == document.Hash
            ? filed
            : null;

    private Task<Outcome<T>> NodesAsync<T>(
        ClusterId cluster,
        Func<Task<Outcome<T>>> read,
        Func<Access, T, T> seen,
        CancellationToken cancellationToken
    )
        where T : notnull =>
        guard.WithAsync(
            async access =>
                access.SeesNodes(cluster)
                    ? (await read().ConfigureAwait(false)).Then<T>(status => seen(access, status))
                    : access.Rights.Check(Right.See, new OfCluster(cluster))!,
            cancellationToken
        );

    private Task<Outcome<RequestStatus>> FiledAsync(
        Right right,
        RequestId request,
        Func<Task<Outcome<RequestStatus>>> call,
        CancellationToken cancellationToken
    ) =>
        guard.UnlessAsync(
            async access =>
                access.Rights.Has(right, Grid) ? null
                : !(await inner.GetRequestAsync(request, cancellationToken).ConfigureAwait(false)).Is(out var filed, out var refusal)
                    ? refusal
                : await access.RequestAsync(right, filed.Request ?? default, cancellationToken).ConfigureAwait(false),
            call,
            cancellationToken
        );

    // A CA that waits for its approval must not hold up the week's lists.
    private async Task<Outcome<AuthoritiesPublished>> PublishAsync(Access access, AuthorityFile bundle, CancellationToken cancellationToken)
    {
        if (access.Rights.Check(Right.Operate, Grid) is { } denied)
            return denied;
        if (
            !(await NewAuthorities.InAsync(bundle, inner, access.InForce.Document, cancellationToken).ConfigureAwait(false)).Is(
                out var found,
                out var refusal
            )
        )
            return refusal;
        var published = await inner.PublishAuthoritiesAsync(found.Rest, cancellationToken).ConfigureAwait(false);
        return found.Refusal is { } waits && published.Refusal is null
            ? new Refusal(waits.Code, $"{waits.Detail}; all else was published")
            : published;
    }
}
