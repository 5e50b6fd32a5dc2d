using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Authorities;
using VaultGrid.Grains.Bridges;
using VaultGrid.Grains.Clusters;
using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Grains.Custodies;
using VaultGrid.Grains.Enclaves;
using VaultGrid.Grains.Freezes;
using VaultGrid.Grains.Hosts;
using VaultGrid.Grains.Screenings;
using VaultGrid.Grains.SharedKeys;
using VaultGrid.Grains.Signing;
using VaultGrid.Grains.Sites;
using VaultGrid.Grains.Totals;
using VaultGrid.Grains.Trusts;
using VaultGrid.Grains.Wallets;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains;

/// <summary>What grains need besides each other.</summary>
public static class GrainServices
{
    /// <summary>Grain classes that run only where the enclave with their key is attached.</summary>
    public static IReadOnlyList<Type> AttachedGrains { get; } = [typeof(EnclaveGrain)];

    /// <summary>
    /// Registers it. The host adds <see cref="IEnclaveAttachments"/>, <see cref="IRequestHistory"/>, <see cref="ITrustCatalogue"/> and
    /// options.
    /// </summary>
    public static IServiceCollection AddVaultGridGrains(this IServiceCollection services)
    {
        services.AddMetrics();
        services.AddSingleton<IAttributeToFactoryMapper<KeptAttribute>, KeptMapper>();
        services.AddSingleton<AuthoritiesView>();
        services.TryAddSingleton<CertificateSightings>();
        services.AddSingleton<RightsView>();
        services.AddSingleton<PolicyView>();
        services.AddSingleton<FreezeView>();
        services.AddSingleton<FreezeCourier>();
        services.AddSingleton<StoredKeys>();
        services.AddSingleton<ScreeningDesk>();
        services.AddSingleton<BridgeAdmission>();
        services.AddSingleton<EnclaveInstruments>();
        services.AddSingleton<ClusterInstruments>();
        services.TryAddSingleton<IClusterGateways, BridgeGateways>();
        services.AddSingleton<SessionKeyCache>();
        services.AddSingleton<HolderBook>();
        services.AddSingleton<NodeRoute>();
        services.AddSingleton<MemberList>();
        services.AddSingleton<DealtKeys>();
        services.AddSingleton<KeyTotals>();
        services.AddSingleton<WalletTotals>();
        services.AddSingleton<IBackgroundPooling>(provider => provider.GetRequiredService<WalletTotals>());
        services.AddSingleton<TotalsPreview>();
        services.AddSingleton<SessionInstruments>();
        services.AddSingleton<SessionCoordination>();
        services.AddSingleton<TrustDocuments>();
        services.AddSingleton<TrustTeaching>();
        services.AddSingleton<TrustCheck>();
        services.AddSingleton<SharedKeyDesk>();
        services.AddSingleton<SiteDirectory>();
        services.AddSingleton<SharedKeyInstruments>();
        services.AddSingleton<HostSurvey>();
        AddCustodies(services);
        AddApprovals(services);
        AddWallet(services);
        return services;
    }

    private static void AddCustodies(IServiceCollection services)
    {
        services.AddSingleton<UnsharedKeys>();
        services.AddSingleton<DocumentSigning>();
        services.AddSingleton<LateDeletion>();
        services.AddSingleton<CopiedKeyExecutor>();
        services.AddSingleton<DealtKeyExecutor>();
        services.AddSingleton<SharedKeyExecutor>();
        services.AddSingleton<RightsExecutor>();
        services.AddSingleton<TrustExecutor>();
        services.AddSingleton<RequestExecutors>();
    }

    private static void AddApprovals(IServiceCollection services)
    {
        services.AddSingleton<ApprovalInstruments>();
        services.AddSingleton<ApprovalScreen>();
        services.AddSingleton<ApprovalTally>();
        services.AddSingleton<SiteTallies>();
        services.AddSingleton<LapsedApprovals>();
        services.AddSingleton<RequestRecords>();
        services.AddSingleton<RequestReader>();
        services.AddSingleton<RequestFiling>();
        services.AddSingleton<ApprovalGathering>();
        services.AddSingleton<RequestScreening>();
        services.AddSingleton<SweepGroundsFinder>();
        services.AddSingleton<DepositGate>();
        services.AddSingleton<RequestAttempts>();
        services.AddSingleton<IndirectSigning>();
        services.AddSingleton<SessionJournals>();
        services.AddSingleton<RequestExecution>();
        services.AddSingleton<RequestHandling>();
        services.AddSingleton<RejectionSpread>();
        services.AddSingleton<RequestRejection>();
        services.AddSingleton<RequestComparisons>();
        services.AddSingleton<ChangeSpread>();
        services.AddSingleton<RequestDesk>();
        services.AddSingleton<OwnCallAnswers>();
        services.AddSingleton<FiledChangeList>();
        services.AddSingleton<OpenChanges>();
        services.AddSingleton<ChangeRefiling>();
        services.AddSingleton<ApprovedRemovals>();
        services.AddSingleton<Inbox>();
    }

    private static void AddWallet(IServiceCollection services)
    {
        services.AddSingleton<IRequestPayments, RequestPayments>();
        services.AddSingleton<IScreenedFunds, ScreenedFunds>();
        services.AddSingleton<GateBooks>();
        services.AddSingleton<ScreenedWatches>();
        services.AddSingleton<LedgerHolders>();
        services.AddSingleton<LedgerFactory>();
        services.AddSingleton<ForgottenAccounts>();
        services.AddSingleton<JournalIndex>();
        services.AddSingleton<CaseLookup>();
        services.AddSingleton<VerdictIntake>();
        services.AddSingleton<WalletSigningRequests>();
        services.AddSingleton<PaymentCheckFactory>();
        services.AddSingleton<AccountStores>();
        services.AddSingleton<KeyViews>();
        services.AddSingleton<AccountServices>();
        services.AddSingleton<WalletMetrics>();
        services.AddSingleton<PaymentTrail>();
    }
}
