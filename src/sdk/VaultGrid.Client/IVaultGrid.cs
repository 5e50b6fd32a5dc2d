namespace VaultGrid.Client;

/// <summary>
/// A vault grid as its users see it. The REST SDK, the grain transport and the relays all speak through this one interface, so that what
/// works through one transport works through every other.
/// </summary>
/// <remarks>Refusals are values with a stable <see cref="RefusalCode"/>; only broken infrastructure on this side throws.</remarks>
public interface IVaultGrid
{
    /// <summary>Trusts, Trust operators and Domains of the same grid.</summary>
    ITrustGrid Trusts { get; }

    /// <summary>The grid: its engine, its clusters and whether they serve.</summary>
    Task<Outcome<GridStatus>> GetGridAsync(CancellationToken cancellationToken);

    /// <summary>Who may see and do what; <c>resource.unknown</c> through a transport that enforces no rights.</summary>
    Task<Outcome<RightsStatus>> GetRightsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<RightsStatus>>(new Refusal(RefusalCode.ResourceUnknown, "this grid enforces no rights"));

    /// <summary>One cluster: its nodes and keys in short.</summary>
    Task<Outcome<ClusterStatus>> GetClusterAsync(ClusterId cluster, CancellationToken cancellationToken);

    /// <summary>The versions, clocks and disks of the grid's machines, and which nodes share one. It is the grid's word.</summary>
    Task<Outcome<GridHosts>> GetHostsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<GridHosts>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid doesn't tell of its machines")
        );

    /// <summary>Has the grid check what should move and what should be there: blocks, payments, deposits, silos, disks.</summary>
    Task<Outcome<GridChecks>> GetChecksAsync(CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<GridChecks>>(new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid has no checks"));

    /// <summary>One node, asked now.</summary>
    Task<Outcome<NodeStatus>> GetNodeAsync(NodeId node, CancellationToken cancellationToken);

    /// <summary>Gives a fresh node its identity and pins; it answers a certificate request for its own new device key.</summary>
    Task<Outcome<CertificateRequest>> ProvisionNodeAsync(NodeId node, NodeProvisioning provisioning, CancellationToken cancellationToken);

    /// <summary>Installs or renews a node's device certificate.</summary>
    Task<Outcome<NodeStatus>> CertifyNodeAsync(NodeId node, NodeCertification certification, CancellationToken cancellationToken);

    /// <summary>
    /// The wrap key of a node for a key that will be dealt under this name: made at the first call, the same until the import.
    /// </summary>
    Task<Outcome<DeviceStatement>> GetWrapKeyAsync(NodeId node, KeyId key, CancellationToken cancellationToken);

    /// <summary>The CA certificates and revocation lists that the grid hands out.</summary>
    Task<Outcome<AuthorityFile>> GetAuthoritiesAsync(CancellationToken cancellationToken);

    /// <summary>Publishes CA certificates and newer revocation lists to relays and to every node.</summary>
    Task<Outcome<AuthoritiesPublished>> PublishAuthoritiesAsync(AuthorityFile bundle, CancellationToken cancellationToken);

    /// <summary>Files a request for approval. Filing the same bytes again answers the same; other bytes under its id are refused.</summary>
    Task<Outcome<RequestStatus>> SubmitAsync(RequestSubmission submission, CancellationToken cancellationToken);

    /// <summary>Adds an approval to a filed request.</summary>
    Task<Outcome<RequestStatus>> ApproveAsync(RequestId request, RequestApproval approval, CancellationToken cancellationToken);

    /// <summary>
    /// Adds a rejection. One closes a request to sign; any other takes so many that no quorum remains. The answer's
    /// <see cref="RequestStatus.Behind"/> lists the nodes that haven't stored it. Safe to repeat.
    /// </summary>
    Task<Outcome<RequestStatus>> RejectAsync(RequestId request, RequestRejection rejection, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<RequestStatus>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid takes no rejections")
        );

    /// <summary>Closes an open change of a key's policy that you have filed. Only a rejection binds enclaves. Safe to repeat.</summary>
    Task<Outcome<RequestStatus>> WithdrawAsync(RequestId request, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<RequestStatus>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid withdraws no requests")
        );

    /// <summary>Stores with an open request that a client has compared it with its order. <see cref="OrderVerifier"/> calls this.</summary>
    Task<Outcome<RequestStatus>> AddComparisonAsync(RequestId request, SignedComparison comparison, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<RequestStatus>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid takes no comparisons")
        );

    /// <summary>Has an approved request carried out by an enclave. Idempotent: once done, it answers what came of it.</summary>
    Task<Outcome<RequestStatus>> ExecuteAsync(RequestId request, CancellationToken cancellationToken);

    /// <summary>Files, approves and executes in one call: the fast way for a request whose approvals are at hand.</summary>
    Task<Outcome<RequestStatus>> ExecuteApprovedAsync(
        RequestSubmission submission,
        IReadOnlyList<RequestApproval> approvals,
        CancellationToken cancellationToken
    );

    /// <summary>One request.</summary>
    Task<Outcome<RequestStatus>> GetRequestAsync(RequestId request, CancellationToken cancellationToken);

    /// <summary>The request history by page, newest first.</summary>
    Task<Outcome<Page<RequestStatus>>> ListRequestsAsync(RequestQuery query, CancellationToken cancellationToken);

    /// <summary>The keys of a cluster by page, in order of name.</summary>
    Task<Outcome<Page<KeyStatus>>> ListKeysAsync(ClusterId cluster, PageQuery page, CancellationToken cancellationToken);

    /// <summary>One key.</summary>
    Task<Outcome<KeyStatus>> GetKeyAsync(ClusterId cluster, KeyId key, CancellationToken cancellationToken);

    /// <summary>The extended public key at a path, with the addresses of its public key.</summary>
    Task<Outcome<AccountStatus>> GetAccountAsync(ClusterId cluster, KeyId key, DerivationPath path, CancellationToken cancellationToken);

    /// <summary>Keys that nodes generated together.</summary>
    ISharedKeyGrid SharedKeys { get; }

    /// <summary>Accounts on chains, and their payments. Every transport of this SDK has them.</summary>
    /// <exception cref="NotSupportedException">The implementation is somebody else's, written before there was a wallet.</exception>
    IWallet Wallet => throw new NotSupportedException("This grid has no wallet.");

    /// <summary>The feed of events.</summary>
    IEventFeed Events => throw new NotSupportedException("This implementation of IVaultGrid has no events.");

    /// <summary>The caller's webhooks. They take a verified caller, whose rights decide what they get.</summary>
    IWebhooks Webhooks => throw new NotSupportedException("This implementation of IVaultGrid has no webhooks.");

    /// <summary>What coordinators of other grids ask of this one's clusters; for relays.</summary>
    IClusterDoors Doors { get; }

    /// <summary>Brings every node of a cluster to the same records, lists and keys.</summary>
    /// <returns>What was brought; <c>state.stale</c>, naming each node and what it lacks, while a member remains behind.</returns>
    Task<Outcome<SyncReport>> SynchroniseAsync(ClusterId cluster, CancellationToken cancellationToken);

    /// <summary>The journal of a signing session of several clusters.</summary>
    Task<Outcome<SessionStatus>> GetSessionAsync(Hash256 session, CancellationToken cancellationToken);

    /// <summary>
    /// Assigns a cluster to a customer, with a limit of keys; or takes it back. Only in a grid that is open: elsewhere its rights say it.
    /// </summary>
    Task<Outcome<ClusterAssignment>> AssignClusterAsync(
        ClusterId cluster,
        ClusterAssignment assignment,
        CancellationToken cancellationToken
    );

    /// <inheritdoc cref="IDeviceRegistrar.RegisterDeviceAsync"/>
    Task<Outcome<DeviceRegistrationStatus>> RegisterDeviceAsync(DeviceRegistration registration, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<DeviceRegistrationStatus>>(new Refusal(RefusalCode.ResourceUnknown, "this grid has no key manager"));

    /// <summary>Begins an audit of a cluster's keys, or joins the one under way; it goes on by itself.</summary>
    Task<Outcome<KeyAuditStatus>> StartKeyAuditAsync(ClusterId cluster, KeyAuditOrder order, CancellationToken cancellationToken);

    /// <summary>The audit of a cluster's keys that is under way, else the last one.</summary>
    Task<Outcome<KeyAuditStatus>> GetKeyAuditAsync(ClusterId cluster, CancellationToken cancellationToken);

    /// <summary>Asks one node (or any) for an audit signature over at most 8 bytes.</summary>
    Task<Outcome<SignatureStatus>> AuditSignAsync(
        ClusterId cluster,
        KeyId key,
        uint? node,
        ReadOnlyMemory<byte> message,
        CancellationToken cancellationToken
    );

    /// <summary>Has a node that holds a key of its cluster, or a dealt one, back it up for a quorum of the key's administrators.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="key">The key.</param>
    /// <param name="backup">
    /// A <c>backup-key</c> request with its approvals; the document is the list of the administrators' certificates.
    /// </param>
    /// <param name="cancellationToken">Ends the wait.</param>
    Task<Outcome<DeviceStatement>> BackupKeyAsync(
        ClusterId cluster,
        KeyId key,
        ApprovedSubmission backup,
        CancellationToken cancellationToken
    );

    /// <summary>A cluster's merged audit log, after what its enclaves have written since was taken in.</summary>
    Task<Outcome<AuditLogStatus>> GetAuditLogAsync(ClusterId cluster, CancellationToken cancellationToken);

    /// <summary>
    /// Entries of a cluster's merged audit log by page, the oldest first; a mark is the position of the page's first entry.
    /// </summary>
    Task<Outcome<Page<AuditEntryStatus>>> ListAuditAsync(ClusterId cluster, PageQuery page, CancellationToken cancellationToken);

    /// <summary>A proof that an entry is in a cluster's merged log, or that a smaller log is its beginning.</summary>
    Task<Outcome<AuditProof>> ProveAuditAsync(ClusterId cluster, AuditProofQuery query, CancellationToken cancellationToken);

    /// <summary>
    /// The end of a node's own audit log, signed by its enclave with a nonce of 16 to 64 bytes: an <see cref="AuditHead"/>.
    /// </summary>
    Task<Outcome<DeviceStatement>> GetAuditHeadAsync(NodeId node, ReadOnlyMemory<byte> nonce, CancellationToken cancellationToken);

    /// <summary>What a node's enclave is, signed by it with a nonce of 16 to 64 bytes: an <see cref="Attestation"/>.</summary>
    Task<Outcome<DeviceStatement>> AttestNodeAsync(NodeId node, ReadOnlyMemory<byte> nonce, CancellationToken cancellationToken);

    /// <summary>The approved changes of a cluster's administrators and members, for a <see cref="GridVerifier"/>.</summary>
    Task<Outcome<ClusterRecords>> GetClusterRecordsAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<ClusterRecords>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid has no records of clusters")
        );

    /// <summary>A <see cref="StateStatement"/> signed by a node's enclave, for a <see cref="GridVerifier"/>.</summary>
    Task<Outcome<DeviceStatement>> GetNodeStateAsync(NodeId node, StateQuery query, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<DeviceStatement>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid has no statements of nodes")
        );

    /// <summary>
    /// Has a node open a backup as a restore would, and keep nothing. It answers a signed proof, which the caller verifies.
    /// </summary>
    Task<Outcome<DeviceStatement>> VerifyBackupAsync(NodeId node, BackupTest test, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<DeviceStatement>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid tests no backups")
        );

    /// <summary>When a key was last backed up, and a backup of it last tested.</summary>
    Task<Outcome<BackupHistory>> GetBackupsAsync(ClusterId cluster, KeyId key, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<BackupHistory>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid has no history of backups")
        );

    /// <summary>
    /// Freezes a key, or one client's permits for it, until a change of its policy lifts that. Safe to repeat. Ask the holders for their
    /// receipts with <see cref="GridVerifier.ConfirmFreezeAsync"/>.
    /// </summary>
    Task<Outcome<KeyFreezes>> FreezeKeyAsync(
        ClusterId cluster,
        Hash256 key,
        FreezeSubmission freeze,
        CancellationToken cancellationToken
    ) =>
        Task.FromResult<Outcome<KeyFreezes>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid freezes no keys")
        );

    /// <summary>A key's freezes in force, and which holders store them.</summary>
    Task<Outcome<KeyFreezes>> GetFreezesAsync(ClusterId cluster, Hash256 key, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<KeyFreezes>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid freezes no keys")
        );

    /// <summary>The keys of a name, or the key of a hash, that the caller sees. No holder is waited for, so a freeze begins here.</summary>
    Task<Outcome<Page<FreezableKeyStatus>>> FindFreezableKeysAsync(string key, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<Page<FreezableKeyStatus>>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid freezes no keys")
        );

    /// <summary>For each key that the caller sees: how many more holders it can lose, and whether it has a tested backup.</summary>
    Task<Outcome<Page<KeySafetyStatus>>> ListKeySafetyAsync(KeySafetyQuery query, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<Page<KeySafetyStatus>>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid doesn't know how safe its keys are")
        );

    /// <summary>For each key with totals that the caller sees: what is spent, what can be paid now, and when more is free.</summary>
    Task<Outcome<Page<KeyLimitsStatus>>> ListKeyLimitsAsync(KeyLimitsQuery query, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<Page<KeyLimitsStatus>>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid doesn't know what its keys have spent")
        );

    /// <summary>The lists, certificates and collateral that the caller may see, the first to expire first.</summary>
    Task<Outcome<Page<ExpiryStatus>>> ListExpiriesAsync(PageQuery page, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<Page<ExpiryStatus>>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid knows no expiries")
        );

    /// <summary>The administrators' keys that the grid knows to have no certificate left. It is one page.</summary>
    Task<Outcome<Page<RevokedAdmin>>> ListRevokedAdminsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<Page<RevokedAdmin>>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid knows no revoked administrators")
        );

    /// <summary>Tells the grid of certificates that its CAs have issued. Safe to repeat.</summary>
    Task<Outcome<CertificatesTaken>> ReportCertificatesAsync(CertificateReport report, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<CertificatesTaken>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid keeps no certificates")
        );

    /// <summary>The newest certificate of one of the caller's keys, or of anybody's for who sees the grid.</summary>
    /// <param name="key">SHA-256 of the key's SubjectPublicKeyInfo.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    Task<Outcome<NewestCertificate>> GetCertificateAsync(Hash256 key, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<NewestCertificate>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IVaultGrid keeps no certificates")
        );
}
