using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <content>The gaps that a request names, and the transfers of nothing that fill them.</content>
internal sealed partial class PaymentWriter
{
    // Time for the wallet to notice that an earlier payment has expired, also after an outage.
    private static readonly TimeSpan FillingTime = TimeSpan.FromDays(1);

    /// <summary>As <see cref="PrepareAsync"/>, for a filler: under a permit, or else with a request of its own.</summary>
    public async Task<Outcome<Func<Outcome<Payment>>>> PrepareFillerAsync(
        OrderPayment order,
        GapPermit? permit,
        CancellationToken cancellationToken
    )
    {
        if (!(await TermsAsync(cancellationToken)).Is(out var terms, out var refusal))
            return refusal;
        var nothing = new Transfer(ledger.Account.Address, chain.Coin, UInt256.Zero, default) { Caller = order.Caller };
        if (!(await onChain.DraftAsync(nothing, cancellationToken)).Is(out var place, out refusal))
            return refusal;
        return new Func<Outcome<Payment>>(() =>
            place()
                .Then(draft =>
                    permit is null ? Write(order, terms, nothing, null, draft) : WriteUnder(permit, order, terms, nothing, draft)
                )
                .Then<Payment>(filler => filler with { Order = null })
        );
    }

    // Rules judge the permit's payment in its place, so they need not permit a transfer to the account itself.
    private Outcome<Payment> WriteUnder(GapPermit permit, OrderPayment order, PaymentTerms terms, Transfer nothing, Draft draft)
    {
        if (!Write(order, terms with { Key = null }, nothing, null, draft).Is(out var filler, out var refusal))
            return refusal;
        return permit.Cover(filler.Versions[0] with { FeeCeiling = permit.Gaps.Fee }, terms, filler.Ordered) is { } covered
            ? filler with
            {
                Versions = [covered],
                Detail = "waits for its signature under a later payment's approvals",
                RaisesFees = true,
            }
            : new Refusal(RefusalCode.ChainFee, $"the approved {chain.Coin.Words(permit.Gaps.Fee)} don't cover it now");
    }

    // The most that a filler costs at today's prices, or 0 where none is wanted. An order doesn't fail because no filler could be made.
    private async Task<Outcome<UInt256>> FillerFeeAsync(bool isWanted, PaymentTerms terms, CancellationToken cancellationToken)
    {
        if (!isWanted || terms.Key is null || onChain is not INonceAccount account)
            return UInt256.Zero;
        var fee = await account.FillerFeeAsync(cancellationToken);
        return fee.Refusal is { } refusal && !refusal.Code.IsRetriable() ? UInt256.Zero : fee;
    }

    /// <summary>The gaps for the request of these new payments; null where there are none, or rules leave no room for one.</summary>
    private NonceGaps? GapsFor(List<Payment> payments, UInt256 fillerFee, PaymentTerms terms)
    {
        if (fillerFee.IsZero)
            return null;
        var last = payments[^1];
        var open = ledger
            .HoldingFrom(((INonceAccount)onChain).NextNonce, last.Caller)
            .Concat(payments)
            .Where(payment => payment.Nonce < last.Nonce && payment.State == PaymentState.AwaitsSignature)
            .ToList();
        if (open.Count == 0)
            return null;

        var latest = open.Append(last).Max(payment => payment.Versions[0].Expires);
        var until = terms.Expiry(latest + FillingTime, last.Ordered);
        var nearestFirst = open.SelectMany(INonceAccount.NoncesOf).Distinct().OrderDescending().Take(NonceGaps.Limit).ToList();
        var dearest = payments.MaxBy(payment => payment.Versions[0].MaxFee)!.Versions[0].Transaction;
        var reading = terms.Explain(onChain.SubjectOf(dearest), dearest).Value;

        // Any of the permits may be the one that has it signed. Where one's 'fee' lacks room, the room for rising fees goes first, then
        // the farthest nonces.
        var permits = terms.CountPermits(reading);
        var (factor, count) = (CeilingFactor, nearestFirst.Count);
        while (count > 0)
        {
            var gaps = new NonceGaps(nearestFirst.Take(count), fillerFee.Times(factor), until);
            if (terms.CountPermits(GapFilling.Judged(reading, gaps, payments.Count)) == permits)
                return gaps;
            (factor, count) = factor > 1 ? (factor / 2, count) : (factor, count / 2);
        }

        return null;
    }
}
