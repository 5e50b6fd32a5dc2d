using static VaultGrid.Model.Rights.RightsScope;

namespace VaultGrid.Client.Grains;

/// <summary>Which right each call of <see cref="ITrustGrid"/> takes.</summary>
internal sealed class GuardedTrusts(ITrustGrid inner, Guard guard) : ITrustGrid
{
    public Task<Outcome<TrustStatus>> FileTrustAsync(TrustSubmission submission, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Operate, Trusts, () => inner.FileTrustAsync(submission, cancellationToken), cancellationToken);

    public Task<Outcome<TrustStatus>> GetTrustAsync(Hash256 trust, CancellationToken cancellationToken) =>
        OrUserAsync(Right.See, () => inner.GetTrustAsync(trust, cancellationToken), cancellationToken);

    public Task<Outcome<Page<TrustStatus>>> ListTrustsAsync(TrustQuery query, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.See, Trusts, () => inner.ListTrustsAsync(query, cancellationToken), cancellationToken);

    public Task<Outcome<TrustStatus>> SignTrustAsync(Hash256 trust, TrustSignature signature, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Operate, Trusts, () => inner.SignTrustAsync(trust, signature, cancellationToken), cancellationToken);

    public Task<Outcome<TrustStatus>> ApproveTrustAsync(Hash256 trust, TrustApproval approval, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Operate, Trusts, () => inner.ApproveTrustAsync(trust, approval, cancellationToken), cancellationToken);

    public Task<Outcome<TrustStatus>> SealTrustAsync(Hash256 trust, TrustSealing sealing, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Operate, Trusts, () => inner.SealTrustAsync(trust, sealing, cancellationToken), cancellationToken);

    public Task<Outcome<DocumentVerdict>> VerifyTrustAsync(DocumentSubmission trust, CancellationToken cancellationToken) =>
        OrUserAsync(Right.See, () => inner.VerifyTrustAsync(trust, cancellationToken), cancellationToken);

    public Task<Outcome<ChainStatus>> GetChainAsync(TrustId chain, CancellationToken cancellationToken) =>
        OrUserAsync(Right.See, () => inner.GetChainAsync(chain, cancellationToken), cancellationToken);

    public Task<Outcome<HsmKeyStatus>> NewHsmKeyAsync(TrustId chain, HsmKeyRequest request, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Operate, Trusts, () => inner.NewHsmKeyAsync(chain, request, cancellationToken), cancellationToken);

    public Task<Outcome<Page<HsmKeyStatus>>> ListHsmKeysAsync(HsmKeyQuery query, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.See, Trusts, () => inner.ListHsmKeysAsync(query, cancellationToken), cancellationToken);

    public Task<Outcome<HsmRetirement>> RetireHsmAsync(TrustId chain, NodeId node, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Operate, Trusts, () => inner.RetireHsmAsync(chain, node, cancellationToken), cancellationToken);

    public Task<Outcome<RewrapStatus>> StartRewrapAsync(TrustId chain, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Operate, Trusts, () => inner.StartRewrapAsync(chain, cancellationToken), cancellationToken);

    public Task<Outcome<RewrapStatus>> GetRewrapAsync(TrustId chain, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.See, Trusts, () => inner.GetRewrapAsync(chain, cancellationToken), cancellationToken);

    public Task<Outcome<Page<OperatorStatus>>> ListOperatorsAsync(PageQuery page, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.See, Trusts, () => inner.ListOperatorsAsync(page, cancellationToken), cancellationToken);

    public Task<Outcome<OperatorStatus>> RegisterOperatorAsync(OperatorRegistration registration, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Operate, Trusts, () => inner.RegisterOperatorAsync(registration, cancellationToken), cancellationToken);

    public Task<Outcome<DomainStatus>> StoreDomainAsync(DocumentSubmission domain, CancellationToken cancellationToken) =>
        OrUserAsync(Right.Operate, () => inner.StoreDomainAsync(domain, cancellationToken), cancellationToken);

    public Task<Outcome<DomainStatus>> GetDomainAsync(DomainId domain, CancellationToken cancellationToken) =>
        OrUserAsync(Right.See, () => inner.GetDomainAsync(domain, cancellationToken), cancellationToken);

    public Task<Outcome<Page<DomainStatus>>> ListDomainsAsync(DomainQuery query, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.See, Domains, () => inner.ListDomainsAsync(query, cancellationToken), cancellationToken);

    public Task<Outcome<SessionKeyStatus>> GetSessionKeyAsync(NodeId node, CancellationToken cancellationToken) =>
        guard.UnlessAsync(
            access => new(access.Rights.SeesInto(node.Cluster) ? null : access.Rights.Check(Right.Execute, Domains)),
            () => inner.GetSessionKeyAsync(node, cancellationToken),
            cancellationToken
        );

    public Task<Outcome<DomainStatus>> RetireDomainAsync(DomainId domain, DomainCall call, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Execute, Domains, () => inner.RetireDomainAsync(domain, call, cancellationToken), cancellationToken);

    public Task<Outcome<DomainAnswer>> CallDomainAsync(DomainId domain, DomainCall call, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Execute, Domains, () => inner.CallDomainAsync(domain, call, cancellationToken), cancellationToken);

    public Task<Outcome<DocumentVerdict>> VerifyDomainAsync(DocumentSubmission domain, CancellationToken cancellationToken) =>
        OrUserAsync(Right.See, () => inner.VerifyDomainAsync(domain, cancellationToken), cancellationToken);

    // Whoever uses Domains fetches, verifies and brings their documents, by ids and hashes that nobody guesses.
    private Task<Outcome<T>> OrUserAsync<T>(Right right, Func<Task<Outcome<T>>> call, CancellationToken cancellationToken)
        where T : notnull =>
        guard.UnlessAsync(
            access => new(access.Rights.Has(right, Domains) ? null : access.Rights.Check(Right.Execute, Domains)),
            call,
            cancellationToken
        );
}
