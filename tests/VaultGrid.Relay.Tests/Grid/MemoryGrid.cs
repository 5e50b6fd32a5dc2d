using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace VaultGrid.Relay.Tests.Grid;

/// <summary>A grid of the transport's own: it records what arrives and answers values whose every member is set.</summary>
internal sealed class MemoryGrid(string authorities) : IVaultGridProvider
{
    /// <summary>What arrived but the relay's own questions for authorities, oldest first.</summary>
    public ConcurrentQueue<GridCall> Calls { get; } = new();

    /// <summary>The bundle that it hands out.</summary>
    public string Authorities { get; set; } = authorities;

    /// <summary>True where answers have nothing but what they must have.</summary>
    public bool Sparse { get; set; }

    /// <summary>What comes before each answer: a refusal, an exception, a wait, or null for none.</summary>
    public Func<GridCall, CancellationToken, Task<Refusal?>> Before { get; set; } = (_, _) => Task.FromResult<Refusal?>(null);

    /// <summary>Answers that are given in place of filled ones of their type.</summary>
    public IReadOnlyList<object> Prepared { get; set; } = [];

    public IVaultGrid For(Caller caller) => new Seen(this, caller);

    private async Task<Outcome<T>> ReplyAsync<T>(
        Caller caller,
        object?[] arguments,
        CancellationToken cancellationToken,
        [CallerMemberName] string method = ""
    )
        where T : notnull
    {
        var call = new GridCall(caller, method, arguments);
        var isRefresh = caller.Identity.Role == CertificateRole.Relay && method == nameof(IVaultGrid.GetAuthoritiesAsync);
        if (!isRefresh)
            Calls.Enqueue(call);
        if (await Before(call, cancellationToken) is { } refusal)
            return refusal;
        if (Prepared.FirstOrDefault(answer => answer is T) is T prepared)
            return prepared;
        return typeof(T) == typeof(AuthorityFile) ? (T)(object)new AuthorityFile(Authorities)
            : Sparse ? Filled.Sparse<T>()
            : Filled.Of<T>();
    }

    private sealed class SeenTrusts(MemoryGrid grid, Caller caller) : MemoryTrustGrid
    {
        protected override Task<Outcome<T>> ReplyAsync<T>(string method, CancellationToken cancellationToken, params object?[] arguments) =>
            grid.ReplyAsync<T>(caller, arguments, cancellationToken, method);
    }

    private sealed class SeenEvents(MemoryGrid grid, Caller caller) : IEventFeed, IWebhooks
    {
        Task<Outcome<GridEvent>> IEventFeed.GetAsync(string cursor, CancellationToken cancellationToken) =>
            grid.ReplyAsync<GridEvent>(caller, [cursor], cancellationToken);

        public Task<Outcome<EventPage>> ListAsync(EventQuery query, CancellationToken cancellationToken) =>
            grid.ReplyAsync<EventPage>(caller, [query], cancellationToken);

        public Task<Outcome<WebhookStatus>> AddAsync(NewWebhook webhook, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WebhookStatus>(caller, [webhook], cancellationToken);

        public Task<Outcome<Page<WebhookStatus>>> ListAsync(CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<WebhookStatus>>(caller, [], cancellationToken);

        public Task<Outcome<WebhookStatus>> GetAsync(string name, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WebhookStatus>(caller, [name], cancellationToken);

        public Task<Outcome<WebhookStatus>> RemoveAsync(string name, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WebhookStatus>(caller, [name], cancellationToken);

        public Task<Outcome<WebhookStatus>> EnableAsync(string name, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WebhookStatus>(caller, [name], cancellationToken);

        public Task<Outcome<WebhookStatus>> RotateAsync(string name, SecretRotation rotation, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WebhookStatus>(caller, [name, rotation], cancellationToken);

        public Task<Outcome<Page<WebhookTry>>> ListTriesAsync(string name, PageQuery page, CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<WebhookTry>>(caller, [name, page], cancellationToken);

        public Task<Outcome<WebhookStatus>> ResendAsync(string name, WebhookResend resend, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WebhookStatus>(caller, [name, resend], cancellationToken);

        public Task<Outcome<WebhookTry>> TestAsync(string name, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WebhookTry>(caller, [name], cancellationToken);
    }

    private sealed class Seen(MemoryGrid grid, Caller caller) : IVaultGrid
    {
        public ITrustGrid Trusts => new SeenTrusts(grid, caller);

        public IEventFeed Events => new SeenEvents(grid, caller);

        public IWebhooks Webhooks => new SeenEvents(grid, caller);

        public Task<Outcome<GridStatus>> GetGridAsync(CancellationToken cancellationToken) =>
            grid.ReplyAsync<GridStatus>(caller, [], cancellationToken);

        public Task<Outcome<RightsStatus>> GetRightsAsync(CancellationToken cancellationToken) =>
            grid.ReplyAsync<RightsStatus>(caller, [], cancellationToken);

        public Task<Outcome<ClusterStatus>> GetClusterAsync(ClusterId cluster, CancellationToken cancellationToken) =>
            grid.ReplyAsync<ClusterStatus>(caller, [cluster], cancellationToken);

        public Task<Outcome<NodeStatus>> GetNodeAsync(NodeId node, CancellationToken cancellationToken) =>
            grid.ReplyAsync<NodeStatus>(caller, [node], cancellationToken);

        public Task<Outcome<CertificateRequest>> ProvisionNodeAsync(
            NodeId node,
            NodeProvisioning provisioning,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<CertificateRequest>(caller, [node, provisioning], cancellationToken);

        public Task<Outcome<NodeStatus>> CertifyNodeAsync(
            NodeId node,
            NodeCertification certification,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<NodeStatus>(caller, [node, certification], cancellationToken);

        public Task<Outcome<DeviceStatement>> GetWrapKeyAsync(NodeId node, KeyId key, CancellationToken cancellationToken) =>
            grid.ReplyAsync<DeviceStatement>(caller, [node, key], cancellationToken);

        public Task<Outcome<AuthorityFile>> GetAuthoritiesAsync(CancellationToken cancellationToken) =>
            grid.ReplyAsync<AuthorityFile>(caller, [], cancellationToken);

        public Task<Outcome<AuthoritiesPublished>> PublishAuthoritiesAsync(AuthorityFile bundle, CancellationToken cancellationToken) =>
            grid.ReplyAsync<AuthoritiesPublished>(caller, [bundle], cancellationToken);

        public Task<Outcome<RequestStatus>> SubmitAsync(RequestSubmission submission, CancellationToken cancellationToken) =>
            grid.ReplyAsync<RequestStatus>(caller, [submission], cancellationToken);

        public Task<Outcome<RequestStatus>> RejectAsync(
            RequestId request,
            RequestRejection rejection,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<RequestStatus>(caller, [request, rejection], cancellationToken);

        public Task<Outcome<RequestStatus>> WithdrawAsync(RequestId request, CancellationToken cancellationToken) =>
            grid.ReplyAsync<RequestStatus>(caller, [request], cancellationToken);

        public Task<Outcome<RequestStatus>> AddComparisonAsync(
            RequestId request,
            SignedComparison comparison,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<RequestStatus>(caller, [request, comparison], cancellationToken);

        public Task<Outcome<RequestStatus>> ApproveAsync(
            RequestId request,
            RequestApproval approval,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<RequestStatus>(caller, [request, approval], cancellationToken);

        public Task<Outcome<RequestStatus>> ExecuteAsync(RequestId request, CancellationToken cancellationToken) =>
            grid.ReplyAsync<RequestStatus>(caller, [request], cancellationToken);

        public Task<Outcome<RequestStatus>> ExecuteApprovedAsync(
            RequestSubmission submission,
            IReadOnlyList<RequestApproval> approvals,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<RequestStatus>(caller, [submission, approvals], cancellationToken);

        public Task<Outcome<RequestStatus>> GetRequestAsync(RequestId request, CancellationToken cancellationToken) =>
            grid.ReplyAsync<RequestStatus>(caller, [request], cancellationToken);

        public Task<Outcome<Page<RequestStatus>>> ListRequestsAsync(RequestQuery query, CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<RequestStatus>>(caller, [query], cancellationToken);

        public Task<Outcome<Page<KeyStatus>>> ListKeysAsync(ClusterId cluster, PageQuery page, CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<KeyStatus>>(caller, [cluster, page], cancellationToken);

        public Task<Outcome<KeyStatus>> GetKeyAsync(ClusterId cluster, KeyId key, CancellationToken cancellationToken) =>
            grid.ReplyAsync<KeyStatus>(caller, [cluster, key], cancellationToken);

        public Task<Outcome<AccountStatus>> GetAccountAsync(
            ClusterId cluster,
            KeyId key,
            DerivationPath path,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<AccountStatus>(caller, [cluster, key, path], cancellationToken);

        public Task<Outcome<SyncReport>> SynchroniseAsync(ClusterId cluster, CancellationToken cancellationToken) =>
            grid.ReplyAsync<SyncReport>(caller, [cluster], cancellationToken);

        public Task<Outcome<SessionStatus>> GetSessionAsync(Hash256 session, CancellationToken cancellationToken) =>
            grid.ReplyAsync<SessionStatus>(caller, [session], cancellationToken);

        public Task<Outcome<DeviceRegistrationStatus>> RegisterDeviceAsync(
            DeviceRegistration registration,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<DeviceRegistrationStatus>(caller, [registration], cancellationToken);

        public Task<Outcome<ClusterAssignment>> AssignClusterAsync(
            ClusterId cluster,
            ClusterAssignment assignment,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<ClusterAssignment>(caller, [cluster, assignment], cancellationToken);

        public Task<Outcome<KeyAuditStatus>> StartKeyAuditAsync(
            ClusterId cluster,
            KeyAuditOrder order,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<KeyAuditStatus>(caller, [cluster, order], cancellationToken);

        public Task<Outcome<KeyAuditStatus>> GetKeyAuditAsync(ClusterId cluster, CancellationToken cancellationToken) =>
            grid.ReplyAsync<KeyAuditStatus>(caller, [cluster], cancellationToken);

        public Task<Outcome<SignatureStatus>> AuditSignAsync(
            ClusterId cluster,
            KeyId key,
            uint? node,
            ReadOnlyMemory<byte> message,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<SignatureStatus>(caller, [cluster, key, node, message], cancellationToken);

        public Task<Outcome<DeviceStatement>> VerifyBackupAsync(NodeId node, BackupTest test, CancellationToken cancellationToken) =>
            grid.ReplyAsync<DeviceStatement>(caller, [node, test], cancellationToken);

        public Task<Outcome<GridHosts>> GetHostsAsync(CancellationToken cancellationToken) =>
            grid.ReplyAsync<GridHosts>(caller, [], cancellationToken);

        public Task<Outcome<GridChecks>> GetChecksAsync(CancellationToken cancellationToken) =>
            grid.ReplyAsync<GridChecks>(caller, [], cancellationToken);

        public Task<Outcome<KeyFreezes>> FreezeKeyAsync(
            ClusterId cluster,
            Hash256 key,
            FreezeSubmission freeze,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<KeyFreezes>(caller, [cluster, key, freeze], cancellationToken);

        public Task<Outcome<KeyFreezes>> GetFreezesAsync(ClusterId cluster, Hash256 key, CancellationToken cancellationToken) =>
            grid.ReplyAsync<KeyFreezes>(caller, [cluster, key], cancellationToken);

        public Task<Outcome<Page<FreezableKeyStatus>>> FindFreezableKeysAsync(string key, CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<FreezableKeyStatus>>(caller, [key], cancellationToken);

        public Task<Outcome<Page<KeySafetyStatus>>> ListKeySafetyAsync(KeySafetyQuery query, CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<KeySafetyStatus>>(caller, [query], cancellationToken);

        public Task<Outcome<Page<KeyLimitsStatus>>> ListKeyLimitsAsync(KeyLimitsQuery query, CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<KeyLimitsStatus>>(caller, [query], cancellationToken);

        public Task<Outcome<Page<ExpiryStatus>>> ListExpiriesAsync(PageQuery page, CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<ExpiryStatus>>(caller, [page], cancellationToken);

        public Task<Outcome<Page<RevokedAdmin>>> ListRevokedAdminsAsync(CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<RevokedAdmin>>(caller, [], cancellationToken);

        // What relays report by themselves is no test's call.
        public Task<Outcome<CertificatesTaken>> ReportCertificatesAsync(CertificateReport report, CancellationToken cancellationToken) =>
            caller.Identity.Role == CertificateRole.Relay
                ? Task.FromResult<Outcome<CertificatesTaken>>(new CertificatesTaken([]))
                : grid.ReplyAsync<CertificatesTaken>(caller, [report], cancellationToken);

        public Task<Outcome<NewestCertificate>> GetCertificateAsync(Hash256 key, CancellationToken cancellationToken) =>
            grid.ReplyAsync<NewestCertificate>(caller, [key], cancellationToken);

        public Task<Outcome<BackupHistory>> GetBackupsAsync(ClusterId cluster, KeyId key, CancellationToken cancellationToken) =>
            grid.ReplyAsync<BackupHistory>(caller, [cluster, key], cancellationToken);

        public Task<Outcome<DeviceStatement>> BackupKeyAsync(
            ClusterId cluster,
            KeyId key,
            ApprovedSubmission backup,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<DeviceStatement>(caller, [cluster, key, backup], cancellationToken);

        public Task<Outcome<AuditLogStatus>> GetAuditLogAsync(ClusterId cluster, CancellationToken cancellationToken) =>
            grid.ReplyAsync<AuditLogStatus>(caller, [cluster], cancellationToken);

        public Task<Outcome<Page<AuditEntryStatus>>> ListAuditAsync(
            ClusterId cluster,
            PageQuery page,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<Page<AuditEntryStatus>>(caller, [cluster, page], cancellationToken);

        public Task<Outcome<AuditProof>> ProveAuditAsync(ClusterId cluster, AuditProofQuery query, CancellationToken cancellationToken) =>
            grid.ReplyAsync<AuditProof>(caller, [cluster, query], cancellationToken);

        public Task<Outcome<DeviceStatement>> GetAuditHeadAsync(
            NodeId node,
            ReadOnlyMemory<byte> nonce,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<DeviceStatement>(caller, [node, nonce], cancellationToken);

        public Task<Outcome<DeviceStatement>> AttestNodeAsync(
            NodeId node,
            ReadOnlyMemory<byte> nonce,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<DeviceStatement>(caller, [node, nonce], cancellationToken);

        public Task<Outcome<ClusterRecords>> GetClusterRecordsAsync(ClusterId cluster, CancellationToken cancellationToken) =>
            grid.ReplyAsync<ClusterRecords>(caller, [cluster], cancellationToken);

        public Task<Outcome<DeviceStatement>> GetNodeStateAsync(NodeId node, StateQuery query, CancellationToken cancellationToken) =>
            grid.ReplyAsync<DeviceStatement>(caller, [node, query], cancellationToken);

        public IWallet Wallet => new SeenWallet(grid, caller);

        public IClusterDoors Doors => new SeenDoors(grid, caller);

        public ISharedKeyGrid SharedKeys => new SeenShared(grid, caller);
    }

    private sealed class SeenDoors(MemoryGrid grid, Caller caller) : IClusterDoors
    {
        public Task<Outcome<KeyStatus>> FindKeyAsync(ClusterId cluster, Hash256 key, CancellationToken cancellationToken) =>
            grid.ReplyAsync<KeyStatus>(caller, [cluster, key], cancellationToken);

        public Task<Outcome<ServingNodes>> GetHoldersAsync(
            ClusterId cluster,
            Hash256 key,
            bool fresh,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<ServingNodes>(caller, [cluster, key, fresh], cancellationToken);

        public Task<Outcome<SessionCallAnswer>> CallAsync(NodeId node, SessionCall call, CancellationToken cancellationToken) =>
            grid.ReplyAsync<SessionCallAnswer>(caller, [node, call], cancellationToken);

        public Task<Outcome<PartDone>> PerformAsync(ClusterId cluster, PartOrder order, CancellationToken cancellationToken) =>
            grid.ReplyAsync<PartDone>(caller, [cluster, order], cancellationToken);
    }

    private sealed class SeenWallet(MemoryGrid grid, Caller caller) : IWallet
    {
        public Task<Outcome<Page<DepositAddress>>> IssueAddressesAsync(
            string account,
            AddressOrder order,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<Page<DepositAddress>>(caller, [account, order], cancellationToken);

        public Task<Outcome<Page<DepositAddress>>> ListAddressesAsync(
            string account,
            AddressQuery query,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<Page<DepositAddress>>(caller, [account, query], cancellationToken);

        public Task<Outcome<Page<DepositStatus>>> ListDepositsAsync(
            string account,
            DepositQuery query,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<Page<DepositStatus>>(caller, [account, query], cancellationToken);

        public Task<Outcome<Page<StrangerStatus>>> ListStrangersAsync(
            string account,
            PageQuery page,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<Page<StrangerStatus>>(caller, [account, page], cancellationToken);

        public Task<Outcome<WalletAccountStatus>> AdoptAsync(string account, Adoption adoption, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WalletAccountStatus>(caller, [account, adoption], cancellationToken);

        public Task<Outcome<ReconciliationStatus>> ReconcileAsync(string account, CancellationToken cancellationToken) =>
            grid.ReplyAsync<ReconciliationStatus>(caller, [account], cancellationToken);

        public Task<Outcome<Page<ReconciliationStatus>>> ListReconciliationsAsync(
            string account,
            PageQuery page,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<Page<ReconciliationStatus>>(caller, [account, page], cancellationToken);

        public Task<Outcome<Page<PaymentStatus>>> ListAddressPaymentsAsync(
            string account,
            PageQuery page,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<Page<PaymentStatus>>(caller, [account, page], cancellationToken);

        public Task<Outcome<Page<DepositStatus>>> ListInternalTransfersAsync(
            string account,
            PageQuery page,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<Page<DepositStatus>>(caller, [account, page], cancellationToken);

        public Task<Outcome<Page<PricePeriod>>> ListPricesAsync(string account, PageQuery page, CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<PricePeriod>>(caller, [account, page], cancellationToken);

        public Task<Outcome<WatchStatus>> GetWatchAsync(string account, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WatchStatus>(caller, [account], cancellationToken);

        public Task<Outcome<WatchStatus>> WatchAsync(string account, WatchOrder order, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WatchStatus>(caller, [account, order], cancellationToken);

        public Task<Outcome<WatchStatus>> GiveUpBlocksAsync(string account, GiveUpOrder order, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WatchStatus>(caller, [account, order], cancellationToken);

        public Task<Outcome<WatchStatus>> ResumeWatchAsync(string account, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WatchStatus>(caller, [account], cancellationToken);

        public Task<Outcome<ChainCheck>> CheckChainAsync(ChainCheckOrder order, CancellationToken cancellationToken) =>
            grid.ReplyAsync<ChainCheck>(caller, [order], cancellationToken);

        public Task<Outcome<Page<WalletChain>>> ListChainsAsync(CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<WalletChain>>(caller, [], cancellationToken);

        public Task<Outcome<WalletAccountStatus>> OpenAccountAsync(AccountOpening opening, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WalletAccountStatus>(caller, [opening], cancellationToken);

        public Task<Outcome<Page<WalletAccountStatus>>> ListAccountsAsync(PageQuery page, CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<WalletAccountStatus>>(caller, [page], cancellationToken);

        public Task<Outcome<WalletAccountStatus>> GetAccountAsync(string account, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WalletAccountStatus>(caller, [account], cancellationToken);

        public Task<Outcome<Page<AssetBalance>>> GetBalancesAsync(string account, CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<AssetBalance>>(caller, [account], cancellationToken);

        public Task<Outcome<Page<SweepStatus>>> SweepAsync(string account, SweepOrder order, CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<SweepStatus>>(caller, [account, order], cancellationToken);

        public Task<Outcome<Page<SweepStatus>>> ListSweepsAsync(string account, PageQuery page, CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<SweepStatus>>(caller, [account, page], cancellationToken);

        public Task<Outcome<Page<ScreeningStatus>>> ListScreeningsAsync(
            ClusterId cluster,
            Hash256 key,
            ScreeningQuery query,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<Page<ScreeningStatus>>(caller, [cluster, key, query], cancellationToken);

        public Task<Outcome<ScreeningStatus>> AddVerdictAsync(
            ClusterId cluster,
            Hash256 key,
            ScreeningVerdict verdict,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<ScreeningStatus>(caller, [cluster, key, verdict], cancellationToken);

        public Task<Outcome<Page<BookEntry>>> GetAddressBookAsync(string account, CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<BookEntry>>(caller, [account], cancellationToken);

        public Task<Outcome<PaymentStatus>> PreviewAsync(string account, PaymentOrder order, CancellationToken cancellationToken) =>
            grid.ReplyAsync<PaymentStatus>(caller, [account, order], cancellationToken);

        public Task<Outcome<PaymentStatus>> SendAsync(string account, PaymentOrder order, CancellationToken cancellationToken) =>
            grid.ReplyAsync<PaymentStatus>(caller, [account, order], cancellationToken);

        public Task<Outcome<PaymentStatus>> GetPaymentAsync(string account, string payment, CancellationToken cancellationToken) =>
            grid.ReplyAsync<PaymentStatus>(caller, [account, payment], cancellationToken);

        public Task<Outcome<PaymentStatus>> FindPaymentAsync(RequestId request, CancellationToken cancellationToken) =>
            grid.ReplyAsync<PaymentStatus>(caller, [request], cancellationToken);

        public Task<Outcome<Page<PaymentStatus>>> ListPaymentsAsync(string account, PageQuery page, CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<PaymentStatus>>(caller, [account, page], cancellationToken);

        public Task<Outcome<PaymentStatus>> SubmitSignedAsync(
            string account,
            string payment,
            SignedPayment signature,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<PaymentStatus>(caller, [account, payment, signature], cancellationToken);

        public Task<Outcome<PaymentStatus>> SpeedUpAsync(
            string account,
            string payment,
            ReplacementOrder order,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<PaymentStatus>(caller, [account, payment, order], cancellationToken);

        public Task<Outcome<PaymentStatus>> CancelAsync(
            string account,
            string payment,
            ReplacementOrder order,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<PaymentStatus>(caller, [account, payment, order], cancellationToken);

        public Task<Outcome<BatchStatus>> PreviewBatchAsync(string account, BatchOrder order, CancellationToken cancellationToken) =>
            grid.ReplyAsync<BatchStatus>(caller, [account, order], cancellationToken);

        public Task<Outcome<BatchStatus>> SendBatchAsync(string account, BatchOrder order, CancellationToken cancellationToken) =>
            grid.ReplyAsync<BatchStatus>(caller, [account, order], cancellationToken);

        public Task<Outcome<BatchStatus>> GetBatchAsync(string account, string batch, CancellationToken cancellationToken) =>
            grid.ReplyAsync<BatchStatus>(caller, [account, batch], cancellationToken);

        public Task<Outcome<BatchStatus>> CancelBatchAsync(
            string account,
            string batch,
            ReplacementOrder order,
            CancellationToken cancellationToken
        ) => grid.ReplyAsync<BatchStatus>(caller, [account, batch, order], cancellationToken);

        public Task<Outcome<WalletLedgers>> GetLedgersAsync(CancellationToken cancellationToken) =>
            grid.ReplyAsync<WalletLedgers>(caller, [], cancellationToken);

        public Task<Outcome<LedgerStatus>> GetLedgerAsync(string account, CancellationToken cancellationToken) =>
            grid.ReplyAsync<LedgerStatus>(caller, [account], cancellationToken);

        public Task<Outcome<WalletRepairStatus>> RepairAsync(WalletRepairOrder order, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WalletRepairStatus>(caller, [order], cancellationToken);

        public Task<Outcome<WalletAccountStatus>> RepairAccountAsync(string account, CancellationToken cancellationToken) =>
            grid.ReplyAsync<WalletAccountStatus>(caller, [account], cancellationToken);
    }

    private sealed class SeenShared(MemoryGrid grid, Caller caller) : ISharedKeyGrid
    {
        public Task<Outcome<Page<SharedKeyStatus>>> ListAsync(SharedKeyQuery query, CancellationToken cancellationToken) =>
            grid.ReplyAsync<Page<SharedKeyStatus>>(caller, [query], cancellationToken);

        public Task<Outcome<SharedKeyStatus>> GetAsync(Hash256 key, CancellationToken cancellationToken) =>
            grid.ReplyAsync<SharedKeyStatus>(caller, [key], cancellationToken);

        public Task<Outcome<SharedKeyEvidence>> GetEvidenceAsync(Hash256 key, CancellationToken cancellationToken) =>
            grid.ReplyAsync<SharedKeyEvidence>(caller, [key], cancellationToken);

        public Task<Outcome<MessageSignatureStatus>> SignAsync(Hash256 key, KeyCall call, CancellationToken cancellationToken) =>
            grid.ReplyAsync<MessageSignatureStatus>(caller, [key, call], cancellationToken);

        public Task<Outcome<KeyEvaluations>> EvaluateAsync(Hash256 key, KeyCall call, CancellationToken cancellationToken) =>
            grid.ReplyAsync<KeyEvaluations>(caller, [key, call], cancellationToken);

        public Task<Outcome<KeyBackup>> BackupAsync(Hash256 key, BackupOrder order, CancellationToken cancellationToken) =>
            grid.ReplyAsync<KeyBackup>(caller, [key, order], cancellationToken);

        public Task<Outcome<CeremonyStatus>> RefreshAsync(Hash256 key, CancellationToken cancellationToken) =>
            grid.ReplyAsync<CeremonyStatus>(caller, [key], cancellationToken);

        public Task<Outcome<CeremonyStatus>> RepairAsync(Hash256 key, NodeId holder, CancellationToken cancellationToken) =>
            grid.ReplyAsync<CeremonyStatus>(caller, [key, holder], cancellationToken);

        public Task<Outcome<CeremonyStatus>> GetCeremonyAsync(Hash256 ceremony, CancellationToken cancellationToken) =>
            grid.ReplyAsync<CeremonyStatus>(caller, [ceremony], cancellationToken);
    }
}

/// <summary>A call as it arrived behind the relay.</summary>
internal sealed record GridCall(Caller Caller, string Method, IReadOnlyList<object?> Arguments);
