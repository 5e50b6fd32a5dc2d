using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>Builds the zero-value transfers that fill nonce gaps. Stores nothing.</summary>
internal sealed class FillerWriter(
    ChainLink chain,
    IChainAccount onChain,
    AccountState state,
    AccountTerms accountTerms,
    PaymentWriter writer
)
{
    /// <summary>Prepares a gap filler, to be signed under a later payment's permit, or else under a request of its own.</summary>
    public async Task<Outcome<Func<Outcome<Payment>>>> PrepareAsync(
        OrderPayment order,
        GapPermit? permit,
        CancellationToken cancellationToken
    )
    {
        if (!(await accountTerms.ReadAsync(cancellationToken)).Is(out var terms, out var refusal))
            return refusal;
        var zeroTransfer = new Transfer(state.Account.Address, chain.Coin, UInt256.Zero, default) { Caller = order.Caller };
        if (!(await onChain.DraftAsync(zeroTransfer, cancellationToken)).Is(out var draftNow, out refusal))
            return refusal;
        return new Func<Outcome<Payment>>(() =>
            draftNow()
                .Then(draft =>
                    permit is null
                        ? writer.Write(order, terms, zeroTransfer, null, draft)
                        : WriteUnder(permit, order, terms, zeroTransfer, draft)
                )
                .Then<Payment>(filler => filler with { Order = null })
        );
    }

    // The policy is applied to the payment that grants the permit, so no rule needs to allow the filler itself.
    private Outcome<Payment> WriteUnder(GapPermit permit, OrderPayment order, PaymentTerms terms, Transfer zeroTransfer, Draft draft)
    {
        if (!writer.Write(order, terms with { Key = null }, zeroTransfer, null, draft).Is(out var filler, out var refusal))
            return refusal;
        return permit.Cover(filler.Versions[0] with { FeeCeiling = permit.Gaps.Fee }, terms, filler.Ordered) is { } covered
            ? filler with
            {
                Versions = [covered],
                Detail = "waits for its signature under a later payment's approvals",
                Reason = ReasonKind.InProgress,
                RaisesFees = true,
            }
            : new Refusal(RefusalCode.ChainFee, $"the approved {chain.Coin.Words(permit.Gaps.Fee)} don't cover it now");
    }
}
