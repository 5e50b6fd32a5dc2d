namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Gives a payment no transaction nonce while a total of its permit lacks room. In doubt the check passes, as enclaves decide.
/// </summary>
internal sealed class SpendingLimitsCheck(
    WalletSigningRequests requests,
    IChainAccount onChain,
    AccountPolicyReader accountTerms,
    TotalsPreview totals
) : IPaymentCheck
{
    public async Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        if (!candidate.NeedsNonce || candidate.Policy?.Rules is not { HasTotals: true })
            return null;
        if (!(await accountTerms.ReadAsync(cancellationToken)).Is(out var terms, out _))
            return null;
        var transaction = candidate.Priced.Transaction;
        var reading = terms.Explain(onChain.SubjectOf(transaction), transaction).Value;
        return await totals.CheckApprovedAsync(terms, reading, requests.ApproversOf(candidate.Approvals), cancellationToken);
    }
}
