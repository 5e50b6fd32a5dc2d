namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Gives a payment no transaction nonce while no block would take its fee. If the base fee has risen above the offer while people approved,
/// the offer is raised first, as far as the approved ceiling and the key's rules allow.
/// </summary>
internal sealed class FeeCheck(IChainAccount onChain, AccountPolicyReader accountTerms) : IPaymentCheck
{
    // The sentence has no figures, or each new base fee would cost a commit.
    private static readonly Refusal TooDear = new(
        RefusalCode.ChainFee,
        "it is approved, and blocks now demand more than its fee ceiling, its permit or the chain's MaxFeeRate leave room for: "
            + "wait for lower fees, or cancel the payment and order it anew"
    );

    public async Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        var approved = candidate.Version;
        if (!candidate.NeedsNonce || !await ((INonceAccount)onChain).IsBelowBaseFeeAsync(approved))
            return null;
        if (!(await accountTerms.ReadAsync(cancellationToken)).Is(out var terms, out var refusal))
            return refusal;

        // The raised offer must keep all its permits: another one might ask for more approvals, a delay or a verdict.
        var reading = terms.Explain(onChain.SubjectOf(approved.Transaction), approved.Transaction).Value;
        var ceiling = terms.HighestApprovedFee(reading, approved.FeeCeiling);
        var replacement = await onChain.ReplaceAsync(approved, cancels: false, ceiling, cancellationToken);
        if (!replacement.Is(out var raised, out refusal))
            return refusal.Code == RefusalCode.ChainFee ? TooDear : refusal;

        candidate.Priced = approved with { Transaction = raised.Transaction, MaxFee = raised.MaxFee };
        return null;
    }
}
