using VaultGrid.Client.Operations;

namespace VaultGrid.Client;

// Sends each method of IVaultGrid as its operation.
public sealed partial class VaultGridClient
{
    /// <inheritdoc/>
    public ITrustGrid Trusts => new TrustClient(Transport);

    /// <inheritdoc/>
    public ISharedKeyGrid SharedKeys => new SharedKeyClient(Transport);

    /// <inheritdoc/>
    public IWallet Wallet => new WalletClient(Transport);

    /// <inheritdoc/>
    public IEventFeed Events => new EventClient(Transport);

    /// <inheritdoc/>
    public IWebhooks Webhooks => new WebhookClient(Transport);

    /// <inheritdoc/>
    public IClusterDoors Doors => new ClusterDoorClient(Transport);

    /// <inheritdoc/>
    public Task<Outcome<GridStatus>> GetGridAsync(CancellationToken cancellationToken) =>
        Transport.SendAsync(GridOperations.GetGrid, default, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<RightsStatus>> GetRightsAsync(CancellationToken cancellationToken) =>
        Transport.SendAsync(GridOperations.GetRights, default, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<ClusterStatus>> GetClusterAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        Transport.SendAsync(ClusterOperations.GetCluster, cluster, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<GridHosts>> GetHostsAsync(CancellationToken cancellationToken) =>
        Transport.SendAsync(NodeOperations.GetHosts, default, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<NodeStatus>> GetNodeAsync(NodeId node, CancellationToken cancellationToken) =>
        Transport.SendAsync(NodeOperations.GetNode, node, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<CertificateRequest>> ProvisionNodeAsync(
        NodeId node,
        NodeProvisioning provisioning,
        CancellationToken cancellationToken
    ) => Transport.SendAsync(NodeOperations.ProvisionNode, (node, provisioning), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<NodeStatus>> CertifyNodeAsync(NodeId node, NodeCertification certification, CancellationToken cancellationToken) =>
        Transport.SendAsync(NodeOperations.CertifyNode, (node, certification), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<DeviceStatement>> GetWrapKeyAsync(NodeId node, KeyId key, CancellationToken cancellationToken) =>
        Transport.SendAsync(NodeOperations.GetWrapKey, (node, key), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<AuthorityFile>> GetAuthoritiesAsync(CancellationToken cancellationToken) =>
        Transport.SendAsync(AuthorityOperations.GetAuthorities, default, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<AuthoritiesPublished>> PublishAuthoritiesAsync(AuthorityFile bundle, CancellationToken cancellationToken) =>
        Transport.SendAsync(AuthorityOperations.PublishAuthorities, bundle, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<RequestStatus>> SubmitAsync(RequestSubmission submission, CancellationToken cancellationToken) =>
        Transport.SendAsync(RequestOperations.SubmitRequest, submission, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<RequestStatus>> ApproveAsync(RequestId request, RequestApproval approval, CancellationToken cancellationToken) =>
        Transport.SendAsync(RequestOperations.ApproveRequest, (request, approval), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<RequestStatus>> RejectAsync(RequestId request, RequestRejection rejection, CancellationToken cancellationToken) =>
        Transport.SendAsync(RequestOperations.RejectRequest, (request, rejection), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<RequestStatus>> ExecuteAsync(RequestId request, CancellationToken cancellationToken) =>
        Transport.SendAsync(RequestOperations.ExecuteRequest, request, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<RequestStatus>> ExecuteApprovedAsync(
        RequestSubmission submission,
        IReadOnlyList<RequestApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(submission);
        var approved = new ApprovedSubmission(submission.Request, approvals, submission.Document);
        return Transport.SendAsync(RequestOperations.ExecuteApproved, approved, cancellationToken);
    }

    /// <inheritdoc/>
    public Task<Outcome<RequestStatus>> GetRequestAsync(RequestId request, CancellationToken cancellationToken) =>
        Transport.SendAsync(RequestOperations.GetRequest, request, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<Page<RequestStatus>>> ListRequestsAsync(RequestQuery query, CancellationToken cancellationToken) =>
        Transport.SendAsync(RequestOperations.ListRequests, query, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<Page<KeyStatus>>> ListKeysAsync(ClusterId cluster, PageQuery page, CancellationToken cancellationToken) =>
        Transport.SendAsync(ClusterKeyOperations.ListKeys, (cluster, page), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<KeyStatus>> GetKeyAsync(ClusterId cluster, KeyId key, CancellationToken cancellationToken) =>
        Transport.SendAsync(ClusterKeyOperations.GetKey, (cluster, key), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<AccountStatus>> GetAccountAsync(
        ClusterId cluster,
        KeyId key,
        DerivationPath path,
        CancellationToken cancellationToken
    ) => Transport.SendAsync(ClusterKeyOperations.GetAccount, (cluster, key, path), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<SyncReport>> SynchroniseAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        Transport.SendAsync(ClusterOperations.SynchroniseCluster, cluster, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<SessionStatus>> GetSessionAsync(Hash256 session, CancellationToken cancellationToken) =>
        Transport.SendAsync(SessionOperations.GetSession, session, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<ClusterAssignment>> AssignClusterAsync(
        ClusterId cluster,
        ClusterAssignment assignment,
        CancellationToken cancellationToken
    ) => Transport.SendAsync(ClusterOperations.AssignCluster, (cluster, assignment), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<DeviceRegistrationStatus>> RegisterDeviceAsync(
        DeviceRegistration registration,
        CancellationToken cancellationToken
    ) => Transport.SendAsync(DeviceOperations.RegisterDevice, registration, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<KeyAuditStatus>> StartKeyAuditAsync(ClusterId cluster, KeyAuditOrder order, CancellationToken cancellationToken) =>
        Transport.SendAsync(ClusterOperations.StartKeyAudit, (cluster, order), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<KeyAuditStatus>> GetKeyAuditAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        Transport.SendAsync(ClusterOperations.GetKeyAudit, cluster, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<SignatureStatus>> AuditSignAsync(
        ClusterId cluster,
        KeyId key,
        uint? node,
        ReadOnlyMemory<byte> message,
        CancellationToken cancellationToken
    ) => Transport.SendAsync(ClusterKeyOperations.AuditSign, (cluster, key, new AuditMessage(message, node)), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<DeviceStatement>> BackupKeyAsync(
        ClusterId cluster,
        KeyId key,
        ApprovedSubmission backup,
        CancellationToken cancellationToken
    ) => Transport.SendAsync(ClusterKeyOperations.BackupKey, (cluster, key, backup), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<AuditLogStatus>> GetAuditLogAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        Transport.SendAsync(AuditOperations.GetAuditLog, cluster, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<Page<AuditEntryStatus>>> ListAuditAsync(ClusterId cluster, PageQuery page, CancellationToken cancellationToken) =>
        Transport.SendAsync(AuditOperations.ListAudit, (cluster, page), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<AuditProof>> ProveAuditAsync(ClusterId cluster, AuditProofQuery query, CancellationToken cancellationToken) =>
        Transport.SendAsync(AuditOperations.ProveAudit, (cluster, query), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<DeviceStatement>> GetAuditHeadAsync(NodeId node, ReadOnlyMemory<byte> nonce, CancellationToken cancellationToken) =>
        Transport.SendAsync(AuditOperations.GetAuditHead, (node, nonce), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<DeviceStatement>> AttestNodeAsync(NodeId node, ReadOnlyMemory<byte> nonce, CancellationToken cancellationToken) =>
        Transport.SendAsync(AuditOperations.AttestNode, (node, nonce), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<ClusterRecords>> GetClusterRecordsAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        Transport.SendAsync(StatementOperations.GetClusterRecords, cluster, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<DeviceStatement>> GetNodeStateAsync(NodeId node, StateQuery query, CancellationToken cancellationToken) =>
        Transport.SendAsync(StatementOperations.GetNodeState, (node, query), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<DeviceStatement>> VerifyBackupAsync(NodeId node, BackupTest test, CancellationToken cancellationToken) =>
        Transport.SendAsync(NodeOperations.VerifyBackup, (node, test), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<BackupHistory>> GetBackupsAsync(ClusterId cluster, KeyId key, CancellationToken cancellationToken) =>
        Transport.SendAsync(ClusterKeyOperations.GetBackups, (cluster, key), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<Page<KeySafetyStatus>>> ListKeySafetyAsync(KeySafetyQuery query, CancellationToken cancellationToken) =>
        Transport.SendAsync(SafetyOperations.ListKeySafety, query, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<Page<ExpiryStatus>>> ListExpiriesAsync(PageQuery page, CancellationToken cancellationToken) =>
        Transport.SendAsync(ExpiryOperations.ListExpiries, page, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<CertificatesTaken>> ReportCertificatesAsync(CertificateReport report, CancellationToken cancellationToken) =>
        Transport.SendAsync(ExpiryOperations.ReportCertificates, report, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<NewestCertificate>> GetCertificateAsync(Hash256 key, CancellationToken cancellationToken) =>
        Transport.SendAsync(ExpiryOperations.GetCertificate, key, cancellationToken);
}
