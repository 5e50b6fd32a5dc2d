namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Gives a payment no transaction nonce while no block would take its fee. If the base fee has risen above the offer while people approved,
/// the offer is raised first, as far as the approved ceiling and the key's rules allow.
/// </summary>
internal sealed class FeeCheck(WalletSigningRequests requests, IChainAccount onChain, AccountPolicyReader accountTerms, TimeProvider time)
    : IPaymentCheck
{
    private const string WayOut = "wait for lower fees, or cancel the payment and order it anew";

    public async Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        var approved = candidate.Version;
        if (!candidate.NeedsNonce || !await ((INonceAccount)onChain).IsBelowBaseFeeAsync(approved))
            return null;

        var replacement = await onChain.ReplaceAsync(approved, cancels: false, approved.FeeCeiling, cancellationToken);
        if (!replacement.Is(out var raised, out var refusal))
            return refusal.Code == RefusalCode.ChainFee ? TooDear("its ceiling or the chain's MaxFeeRate allows") : refusal;
        if (!(await accountTerms.ReadAsync(cancellationToken)).Is(out var terms, out refusal))
            return refusal;
        var reading = terms.Explain(onChain.SubjectOf(raised.Transaction), raised.Transaction).Value;
        if (!terms.PermitsApprovers(reading, requests.ApproversOf(candidate.Approvals), time.GetUtcNow()))
            return TooDear("its permit allows");

        candidate.Priced = approved with { Transaction = raised.Transaction, MaxFee = raised.MaxFee };
        return null;
    }

    // The sentence has no figures, or each new base fee would cost a commit.
    private static Refusal TooDear(string limit) =>
        new(RefusalCode.ChainFee, $"it is approved, and blocks now demand a higher fee than {limit}: {WayOut}");
}
