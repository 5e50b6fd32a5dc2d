using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>Builds the zero-value transfers that fill nonce gaps. Stores nothing.</summary>
internal sealed class NonceGapFillerBuilder(
    ChainLink chain,
    IChainAccount onChain,
    AccountState state,
    AccountPolicyReader accountTerms,
    ScreeningHolds held,
    PaymentBuilder writer
)
{
    /// <summary>
    /// Prepares a zero-value transfer that fills a nonce gap, under a later payment's approvals or else with its own signing request.
    /// </summary>
    public async Task<Outcome<Func<Outcome<Payment>>>> PrepareAsync(
        OrderPayment order,
        GapPermit? permit,
        CancellationToken cancellationToken
    )
    {
        if (!(await accountTerms.ReadAsync(cancellationToken)).Is(out var terms, out var refusal))
            return refusal;
        await held.RefreshAsync(terms, cancellationToken);
        var zeroTransfer = new Transfer(state.Account.Address, chain.Coin, UInt256.Zero, default) { Caller = order.Caller };
        if (!(await onChain.DraftAsync(zeroTransfer, cancellationToken)).Is(out var draftNow, out refusal))
            return refusal;
        return new Func<Outcome<Payment>>(() =>
            draftNow()
                .Then(draft =>
                    permit is null
                        ? writer.Build(order, terms, zeroTransfer, null, draft)
                        : BuildPreapproved(permit, order, terms, zeroTransfer, draft)
                )
                .Then<Payment>(filler => filler with { Order = null, RaisesFees = true })
        );
    }

    // A nonce gap filler skips the policy check when a later payment's approvals cover it: the policy was applied to that payment.
    private Outcome<Payment> BuildPreapproved(GapPermit permit, OrderPayment order, PaymentTerms terms, Transfer zeroTransfer, Draft draft)
    {
        if (!writer.Build(order, terms with { Key = null }, zeroTransfer, null, draft).Is(out var filler, out var refusal))
            return refusal;
        return permit.Cover(filler.Versions[0] with { FeeCeiling = permit.Gaps.Fee }, terms, filler.Ordered) is { } covered
            ? filler with
            {
                Versions = [covered],
                Detail = "waits for its signature under a later payment's approvals",
                Reason = ReasonKind.InProgress,
            }
            : new Refusal(RefusalCode.ChainFee, $"the approved {chain.Coin.Words(permit.Gaps.Fee)} don't cover it now");
    }
}
