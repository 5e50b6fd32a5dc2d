using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Screenings;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Has each payment admitted to its permit's totals before enclaves see it, and gives it no transaction nonce without that. Where nobody
/// can tell the room, the check passes, as enclaves decide.
/// </summary>
internal sealed class SpendingLimitsCheck(
    IGrainFactory grains,
    WalletSigningRequests requests,
    IChainAccount onChain,
    AccountPolicyReader accountTerms,
    TimeProvider time
) : IPaymentCheck
{
    public async Task<Refusal?> BeforeOwnCallAsync(Payment payment, CancellationToken cancellationToken)
    {
        var caller = PaymentTerms.ClientNameOf(payment.Caller);

        // A caller whom no rule names has somebody else sign.
        if (accountTerms.LastRead is not { Rules: { } rules } terms || !rules.Rules.Any(rule => rule.Callers.Contains(caller)))
            return null;
        var (claim, reading) = (terms.ClearedClaim(caller, approvers: [], time.GetUtcNow()), Explain(terms, payment.Versions[0]));
        var refusal =
            Decide(terms, reading, claim, lacking: []) is RuleVerdict.Lacking
                ? OwnCallWarnings.AddTo(WalletRefusals.NotPermitted(terms.Key!.Policy.KeyId), reading)
                : await AdmitAsync(payment, terms, reading, claim, needsFreshCounts: false, cancellationToken);
        return payment.IsSignedAtOnce() ? refusal : OnlyIfPassing(refusal);
    }

    public async Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        var payment = candidate.Payment;
        if (payment.Versions.Length > 1 || payment.NeedsBatch() || candidate.Policy?.Rules is not { HasTotals: true })
            return null;
        var refusal = await AdmitApprovedAsync(payment, candidate.Priced, candidate.Approvals, candidate.NeedsNonce, cancellationToken);
        return candidate.NeedsNonce ? refusal : OnlyIfPassing(refusal);
    }

    public async Task<Refusal?> BeforePayoutAsync(
        Payment payout,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    ) =>
        accountTerms.LastRead is { Rules: not { HasTotals: true } }
            ? null
            : OnlyIfPassing(await AdmitApprovedAsync(payout, payout.Versions[0], approvals, needsFreshCounts: false, cancellationToken));

    public void AfterAttempt(Payment payment)
    {
        if (payment is { Versions: [_], Sweep: null } && accountTerms.LastRead is { Rules.HasTotals: true } terms)
            AdmissionOf(terms).SettleAsync(NameOf(payment), CancellationToken.None).Ignore();
    }

    // A payment that keeps its nonce anyway only waits for its turn. Its total may be short just because holders have counted it already.
    private static Refusal? OnlyIfPassing(Refusal? refusal) => refusal?.Code.IsRetriable() is true ? refusal : null;

    private static string NameOf(Payment payment) => $"{payment.Account}/{payment.Id}";

    private static ImmutableArray<NodeId> KeepersOf(PaymentVersion version) =>
        version.RequestId is null ? [] : [.. version.ReadRequest().Keepers?.Nodes.Select(keeper => keeper.Node) ?? []];

    private static RuleVerdict? Decide(PaymentTerms terms, SigningReading reading, RuleClaim claim, HashSet<Hash256> lacking) =>
        (terms.Judge(reading) as Judgement.Permitted)?.Settlement.Decide(claim, use => !lacking.Contains(TotalOf(terms, use)));

    private static Hash256 TotalOf(PaymentTerms terms, LimitUse use) => TotalCount.NameOf(terms.Key!.Key, use.Limit);

    private ITotalsAdmissionGrain AdmissionOf(PaymentTerms terms) => grains.GetGrain<ITotalsAdmissionGrain>(terms.Key!.Key.ToString());

    private SigningReading Explain(PaymentTerms terms, PaymentVersion version) =>
        terms.Explain(onChain.SubjectOf(version.Transaction), version.Transaction).Value;

    private async Task<Refusal?> AdmitApprovedAsync(
        Payment payment,
        PaymentVersion version,
        ImmutableArray<GivenApproval> approvals,
        bool needsFreshCounts,
        CancellationToken cancellationToken
    )
    {
        if (!(await accountTerms.ReadAsync(cancellationToken)).Is(out var terms, out _) || terms.Rules is null)
            return null;
        var claim = terms.ClearedClaim(caller: null, requests.ApproversOf(approvals), time.GetUtcNow());
        return await AdmitAsync(payment, terms, Explain(terms, version), claim, needsFreshCounts, cancellationToken);
    }

    // Tries one permit after the other, as enclaves do.
    private async Task<Refusal?> AdmitAsync(
        Payment payment,
        PaymentTerms terms,
        SigningReading reading,
        RuleClaim claim,
        bool needsFreshCounts,
        CancellationToken cancellationToken
    )
    {
        var (key, lacking) = (terms.Key!, new HashSet<Hash256>());
        Refusal? refusal = null;
        while (Decide(terms, reading, claim, lacking) is RuleVerdict.Admitted admitted)
        {
            if (admitted.Limits.IsEmpty)
                return null;
            ImmutableArray<TotalUse> uses = [.. admitted.Limits.Select(use => new TotalUse(TotalOf(terms, use), use.Amount))];
            var asked = new TotalsClaim(NameOf(payment), key.Clusters[0], key.Policy.KeyId, key.PolicyHash, uses)
            {
                // A screener may take hours, in which others can use the room.
                Reserves = !payment.GivesWay || payment.Screening?.IsFresh(time.GetUtcNow()) is not false,
                NeedsFreshCounts = needsFreshCounts,
                Keepers = KeepersOf(payment.Versions[0]),
            };
            if (await AdmissionOf(terms).AdmitAsync(asked, cancellationToken) is not { Total: { } total, Refusal: { } refused })
                return null;

            // Enclaves would take this permit if it turns out to have room, so the next one is no way round the wait.
            if (OnlyIfPassing(refused.ToRefusal()) is { } notYet)
                return notYet;
            lacking.Add(total);
            refusal = refused.ToRefusal();
        }

        return refusal;
    }
}
