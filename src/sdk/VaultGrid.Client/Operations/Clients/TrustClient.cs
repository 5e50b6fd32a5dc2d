namespace VaultGrid.Client.Operations;

/// <summary>Sends each method of <see cref="ITrustGrid"/> as its operation.</summary>
internal sealed class TrustClient(IOperationTransport transport) : ITrustGrid
{
    public Task<Outcome<TrustStatus>> FileTrustAsync(TrustSubmission submission, CancellationToken cancellationToken) =>
        transport.SendAsync(TrustOperations.FileTrust, submission, cancellationToken);

    public Task<Outcome<TrustStatus>> GetTrustAsync(Hash256 trust, CancellationToken cancellationToken) =>
        transport.SendAsync(TrustOperations.GetTrust, trust, cancellationToken);

    public Task<Outcome<Page<TrustStatus>>> ListTrustsAsync(TrustQuery query, CancellationToken cancellationToken) =>
        transport.SendAsync(TrustOperations.ListTrusts, query, cancellationToken);

    public Task<Outcome<TrustStatus>> SignTrustAsync(Hash256 trust, TrustSignature signature, CancellationToken cancellationToken) =>
        transport.SendAsync(TrustOperations.SignTrust, (trust, signature), cancellationToken);

    public Task<Outcome<TrustStatus>> ApproveTrustAsync(Hash256 trust, TrustApproval approval, CancellationToken cancellationToken) =>
        transport.SendAsync(TrustOperations.ApproveTrust, (trust, approval), cancellationToken);

    public Task<Outcome<TrustStatus>> SealTrustAsync(Hash256 trust, TrustSealing sealing, CancellationToken cancellationToken) =>
        transport.SendAsync(TrustOperations.SealTrust, (trust, sealing), cancellationToken);

    public Task<Outcome<DocumentVerdict>> VerifyTrustAsync(DocumentSubmission trust, CancellationToken cancellationToken) =>
        transport.SendAsync(TrustOperations.VerifyTrust, trust, cancellationToken);

    public Task<Outcome<ChainStatus>> GetChainAsync(TrustId chain, CancellationToken cancellationToken) =>
        transport.SendAsync(ChainOperations.GetChain, chain, cancellationToken);

    public Task<Outcome<HsmKeyStatus>> NewHsmKeyAsync(TrustId chain, HsmKeyRequest request, CancellationToken cancellationToken) =>
        transport.SendAsync(ChainOperations.NewHsmKey, (chain, request), cancellationToken);

    public Task<Outcome<Page<HsmKeyStatus>>> ListHsmKeysAsync(HsmKeyQuery query, CancellationToken cancellationToken) =>
        transport.SendAsync(ChainOperations.ListHsmKeys, query, cancellationToken);

    public Task<Outcome<HsmRetirement>> RetireHsmAsync(TrustId chain, NodeId node, CancellationToken cancellationToken) =>
        transport.SendAsync(ChainOperations.RetireHsm, (chain, node), cancellationToken);

    public Task<Outcome<RewrapStatus>> StartRewrapAsync(TrustId chain, CancellationToken cancellationToken) =>
        transport.SendAsync(ChainOperations.StartRewrap, chain, cancellationToken);

    public Task<Outcome<RewrapStatus>> GetRewrapAsync(TrustId chain, CancellationToken cancellationToken) =>
        transport.SendAsync(ChainOperations.GetRewrap, chain, cancellationToken);

    public Task<Outcome<Page<OperatorStatus>>> ListOperatorsAsync(PageQuery page, CancellationToken cancellationToken) =>
        transport.SendAsync(OperatorOperations.ListOperators, page, cancellationToken);

    public Task<Outcome<OperatorStatus>> RegisterOperatorAsync(OperatorRegistration registration, CancellationToken cancellationToken) =>
        transport.SendAsync(OperatorOperations.RegisterOperator, registration, cancellationToken);

    public Task<Outcome<DomainStatus>> StoreDomainAsync(DocumentSubmission domain, CancellationToken cancellationToken) =>
        transport.SendAsync(DomainOperations.StoreDomain, domain, cancellationToken);

    public Task<Outcome<DomainStatus>> GetDomainAsync(DomainId domain, CancellationToken cancellationToken) =>
        transport.SendAsync(DomainOperations.GetDomain, domain, cancellationToken);

    public Task<Outcome<Page<DomainStatus>>> ListDomainsAsync(DomainQuery query, CancellationToken cancellationToken) =>
        transport.SendAsync(DomainOperations.ListDomains, query, cancellationToken);

    public Task<Outcome<SessionKeyStatus>> GetSessionKeyAsync(NodeId node, CancellationToken cancellationToken) =>
        transport.SendAsync(ChainOperations.GetSessionKey, node, cancellationToken);

    public Task<Outcome<DomainStatus>> RetireDomainAsync(DomainId domain, DomainCall call, CancellationToken cancellationToken) =>
        transport.SendAsync(DomainOperations.RetireDomain, (domain, call), cancellationToken);

    public Task<Outcome<DomainAnswer>> CallDomainAsync(DomainId domain, DomainCall call, CancellationToken cancellationToken) =>
        transport.SendAsync(DomainOperations.CallDomain, (domain, call), cancellationToken);

    public Task<Outcome<DocumentVerdict>> VerifyDomainAsync(DocumentSubmission domain, CancellationToken cancellationToken) =>
        transport.SendAsync(DomainOperations.VerifyDomain, domain, cancellationToken);
}
