using System.Text.Json;
using System.Text.Json.Serialization;

namespace VaultGrid.Client.Json;

/// <summary>
/// The JSON of the REST interface: camelCase members, byte strings as <c>0x</c> hex, ids and hashes as strings, times in RFC 3339.
/// Serialisation code is generated at build time, so it works trimmed and ahead of time.
/// </summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    AllowDuplicateProperties = false,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    MaxDepth = DepthMax,
    Converters = [
        typeof(ClusterIdConverter),
        typeof(NodeIdConverter),
        typeof(KeyIdConverter),
        typeof(RequestIdConverter),
        typeof(TrustIdConverter),
        typeof(DomainIdConverter),
        typeof(HashConverter),
        typeof(BytesConverter),
        typeof(TimeConverter),
    ]
)]
[JsonSerializable(typeof(GridStatus))]
[JsonSerializable(typeof(ClusterStatus))]
[JsonSerializable(typeof(NodeStatus))]
[JsonSerializable(typeof(GridHosts))]
[JsonSerializable(typeof(GridChecks))]
[JsonSerializable(typeof(NodeProvisioning))]
[JsonSerializable(typeof(CertificateRequest))]
[JsonSerializable(typeof(NodeCertification))]
[JsonSerializable(typeof(DeviceStatement))]
[JsonSerializable(typeof(ClusterRecords))]
[JsonSerializable(typeof(RightsStatus))]
[JsonSerializable(typeof(AuthorityFile))]
[JsonSerializable(typeof(AuthoritiesPublished))]
[JsonSerializable(typeof(Page<KeySafetyStatus>), TypeInfoPropertyName = "KeySafetyPage")]
[JsonSerializable(typeof(Page<KeyLimitsStatus>), TypeInfoPropertyName = "KeyLimitsPage")]
[JsonSerializable(typeof(Page<ExpiryStatus>), TypeInfoPropertyName = "ExpiryPage")]
[JsonSerializable(typeof(CertificateReport))]
[JsonSerializable(typeof(CertificatesTaken))]
[JsonSerializable(typeof(NewestCertificate))]
[JsonSerializable(typeof(RequestSubmission))]
[JsonSerializable(typeof(RequestApproval))]
[JsonSerializable(typeof(RequestRejection))]
[JsonSerializable(typeof(FreezeSubmission))]
[JsonSerializable(typeof(KeyFreezes))]
[JsonSerializable(typeof(Page<FreezableKeyStatus>))]
[JsonSerializable(typeof(SignedComparison))]
[JsonSerializable(typeof(ApprovedSubmission))]
[JsonSerializable(typeof(RequestStatus))]
[JsonSerializable(typeof(Page<RequestStatus>), TypeInfoPropertyName = "RequestPage")]
[JsonSerializable(typeof(Page<KeyStatus>), TypeInfoPropertyName = "KeyPage")]
[JsonSerializable(typeof(KeyStatus))]
[JsonSerializable(typeof(AccountStatus))]
[JsonSerializable(typeof(SignatureStatus))]
[JsonSerializable(typeof(SessionStatus))]
[JsonSerializable(typeof(AuditMessage))]
[JsonSerializable(typeof(SyncReport))]
[JsonSerializable(typeof(DeviceRegistration))]
[JsonSerializable(typeof(DeviceRegistrationStatus))]
[JsonSerializable(typeof(ClusterAssignment))]
[JsonSerializable(typeof(ServingNodes))]
[JsonSerializable(typeof(SessionCall))]
[JsonSerializable(typeof(SessionCallAnswer))]
[JsonSerializable(typeof(PartOrder))]
[JsonSerializable(typeof(PartDone))]
[JsonSerializable(typeof(KeyAuditStatus))]
[JsonSerializable(typeof(KeyAuditOrder))]
[JsonSerializable(typeof(AddressOrder))]
[JsonSerializable(typeof(WatchOrder))]
[JsonSerializable(typeof(GiveUpOrder))]
[JsonSerializable(typeof(WatchStatus))]
[JsonSerializable(typeof(Page<DepositAddress>), TypeInfoPropertyName = "DepositAddressPage")]
[JsonSerializable(typeof(Page<DepositStatus>), TypeInfoPropertyName = "DepositPage")]
[JsonSerializable(typeof(Page<PricePeriod>), TypeInfoPropertyName = "PricePage")]
[JsonSerializable(typeof(Page<RevokedAdmin>), TypeInfoPropertyName = "RevokedAdminPage")]
[JsonSerializable(typeof(Page<ReconciliationStatus>), TypeInfoPropertyName = "ReconciliationPage")]
[JsonSerializable(typeof(Page<StrangerStatus>), TypeInfoPropertyName = "StrangerPage")]
[JsonSerializable(typeof(Adoption))]
[JsonSerializable(typeof(AccountOpening))]
[JsonSerializable(typeof(WalletAccountStatus))]
[JsonSerializable(typeof(WalletLedgers))]
[JsonSerializable(typeof(LedgerStatus))]
[JsonSerializable(typeof(WalletRepairOrder))]
[JsonSerializable(typeof(WalletRepairStatus))]
[JsonSerializable(typeof(SweepOrder))]
[JsonSerializable(typeof(SweepStatus))]
[JsonSerializable(typeof(Page<SweepStatus>), TypeInfoPropertyName = "SweepPage")]
[JsonSerializable(typeof(ScreeningVerdict))]
[JsonSerializable(typeof(ScreeningStatus))]
[JsonSerializable(typeof(Page<ScreeningStatus>), TypeInfoPropertyName = "ScreeningPage")]
[JsonSerializable(typeof(PaymentOrder))]
[JsonSerializable(typeof(PaymentStatus))]
[JsonSerializable(typeof(BatchOrder))]
[JsonSerializable(typeof(BatchStatus))]
[JsonSerializable(typeof(ReplacementOrder))]
[JsonSerializable(typeof(SignedPayment))]
[JsonSerializable(typeof(ChainCheck))]
[JsonSerializable(typeof(ChainCheckOrder))]
[JsonSerializable(typeof(Page<WalletChain>), TypeInfoPropertyName = "WalletChainPage")]
[JsonSerializable(typeof(Page<WalletAccountStatus>), TypeInfoPropertyName = "WalletAccountPage")]
[JsonSerializable(typeof(Page<AssetBalance>), TypeInfoPropertyName = "BalancePage")]
[JsonSerializable(typeof(Page<BookEntry>), TypeInfoPropertyName = "AddressBookPage")]
[JsonSerializable(typeof(Page<PaymentStatus>), TypeInfoPropertyName = "PaymentPage")]
[JsonSerializable(typeof(TrustSubmission))]
[JsonSerializable(typeof(TrustSignature))]
[JsonSerializable(typeof(TrustApproval))]
[JsonSerializable(typeof(TrustSealing))]
[JsonSerializable(typeof(TrustStatus))]
[JsonSerializable(typeof(Page<TrustStatus>), TypeInfoPropertyName = "TrustPage")]
[JsonSerializable(typeof(DocumentSubmission))]
[JsonSerializable(typeof(DocumentVerdict))]
[JsonSerializable(typeof(ChainStatus))]
[JsonSerializable(typeof(RewrapStatus))]
[JsonSerializable(typeof(HsmKeyRequest))]
[JsonSerializable(typeof(HsmKeyStatus))]
[JsonSerializable(typeof(Page<HsmKeyStatus>), TypeInfoPropertyName = "HsmKeyPage")]
[JsonSerializable(typeof(HsmRetirement))]
[JsonSerializable(typeof(OperatorStatus))]
[JsonSerializable(typeof(Page<OperatorStatus>), TypeInfoPropertyName = "OperatorPage")]
[JsonSerializable(typeof(OperatorRegistration))]
[JsonSerializable(typeof(DomainStatus))]
[JsonSerializable(typeof(Page<DomainStatus>), TypeInfoPropertyName = "DomainPage")]
[JsonSerializable(typeof(DomainCall))]
[JsonSerializable(typeof(DomainAnswer))]
[JsonSerializable(typeof(SessionKeyStatus))]
[JsonSerializable(typeof(AuditLogStatus))]
[JsonSerializable(typeof(AuditEntryStatus))]
[JsonSerializable(typeof(Page<AuditEntryStatus>), TypeInfoPropertyName = "AuditPage")]
[JsonSerializable(typeof(AuditProof))]
[JsonSerializable(typeof(SharedKeyStatus))]
[JsonSerializable(typeof(Page<SharedKeyStatus>), TypeInfoPropertyName = "SharedKeyPage")]
[JsonSerializable(typeof(SharedKeyEvidence))]
[JsonSerializable(typeof(KeyCall))]
[JsonSerializable(typeof(MessageSignatureStatus))]
[JsonSerializable(typeof(KeyEvaluations))]
[JsonSerializable(typeof(BackupOrder))]
[JsonSerializable(typeof(KeyBackup))]
[JsonSerializable(typeof(BackupTest))]
[JsonSerializable(typeof(BackupHistory))]
[JsonSerializable(typeof(CeremonyStatus))]
[JsonSerializable(typeof(GridEvent))]
[JsonSerializable(typeof(EventPage))]
[JsonSerializable(typeof(NewWebhook))]
[JsonSerializable(typeof(SecretRotation))]
[JsonSerializable(typeof(WebhookResend))]
[JsonSerializable(typeof(WebhookStatus))]
[JsonSerializable(typeof(Page<WebhookStatus>), TypeInfoPropertyName = "WebhookPage")]
[JsonSerializable(typeof(Page<WebhookTry>), TypeInfoPropertyName = "WebhookTryPage")]
[JsonSerializable(typeof(ProblemDetails))]
public sealed partial class VaultGridJson : JsonSerializerContext
{
    /// <summary>How deep a JSON text may be nested.</summary>
    public const int DepthMax = 16;

    /// <summary>For what comes in as a request: unknown and duplicate members are refused.</summary>
    public static VaultGridJson Requests => Default;

    /// <summary>For what comes back: members that a newer grid has added are skipped (the interface only ever grows).</summary>
    public static VaultGridJson Answers => Lenient.Context;

    // In a class of its own, because the generated default must exist first.
    private static class Lenient
    {
        public static readonly VaultGridJson Context = new(
            new JsonSerializerOptions(Default.Options) { UnmappedMemberHandling = JsonUnmappedMemberHandling.Skip, TypeInfoResolver = null }
        );
    }
}
