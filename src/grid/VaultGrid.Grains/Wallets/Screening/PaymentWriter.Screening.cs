namespace VaultGrid.Grains.Wallets;

/// <content>Payments whose inquiry was cleared.</content>
internal sealed partial class PaymentWriter
{
    /// <summary>As <see cref="PrepareAsync"/>: the function that it answers gives such a payment the first free nonce.</summary>
    public async Task<Outcome<Func<Payment, Payment>>> PreparePlaceAsync(
        Payment payment,
        bool fillsGaps,
        PaymentTerms terms,
        CancellationToken cancellationToken
    )
    {
        if (!(await ((INonceAccount)onChain).PlaceAsync(payment, cancellationToken)).Is(out var place, out var refusal))
            return refusal;
        if (!(await FillerFeeAsync(fillsGaps, terms, cancellationToken)).Is(out var fillerFee, out refusal))
            return refusal;
        return new Func<Payment, Payment>(current =>
        {
            var draft = place();
            var placed = current.PlacedForCaller(draft.Nonce, draft.Transaction);
            return Offering(placed, GapsFor([placed], fillerFee, terms));
        });
    }
}
