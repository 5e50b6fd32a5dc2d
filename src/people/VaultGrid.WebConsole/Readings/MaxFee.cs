using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.WebConsole;

/// <summary>The most that one chain can take in fees under a request's approvals, with raised fees and gap fillers.</summary>
/// <param name="Chain">The chain's name.</param>
/// <param name="Amount">Such as <c>0.01 ETH</c>, or <c>unlimited ETH</c> for a sum beyond any balance.</param>
internal sealed record MaxFee(string Chain, string Amount)
{
    /// <summary>One for each chain of the request; none where it signs no transaction, or can't be read.</summary>
    public static IReadOnlyList<MaxFee> Of(SignRequest request, byte[]? document)
    {
        var readings = RequestReadings.Of(request, document, TokenBook.BuiltIn);
        if (!SignRequest.HasFee(request.Algorithm) || readings.IsEmpty)
            return [];

        // A batch's transactions keep their nonces. A single payment may give way and take another, so it shares none with a filler.
        var transactions = request.Subject is SigningSubject.Batch batch
            ? readings.Zip(BatchDocument.NamedBy(batch, document).Value.Items, (reading, item) =>
                Charge.Of(reading, item.FeeCeiling, reading.Spends.SingleOrDefault())
            )
            : [Charge.Of(readings[0], request.FeeCeiling, nonce: null)];
        return
        [
            .. transactions
                .GroupBy(charge => charge.Chain)
                .Select(chain => Total(chain.Key, [.. chain, .. Fillers(chain.Key, request.Gaps)])),
        ];
    }

    // The nonces are spelt as in SigningReading.Spends.
    private static IEnumerable<Charge> Fillers(string chain, NonceGaps? gaps) =>
        gaps is null ? [] : gaps.Nonces.Select(nonce => new Charge(chain, $"{chain}/nonce/{nonce}", gaps.Fee));

    // A chain takes one transaction for each nonce, so only the dearest of those counts.
    private static MaxFee Total(string chain, List<Charge> charges)
    {
        var fees = charges
            .Where(charge => charge.Nonce is not null)
            .GroupBy(charge => charge.Nonce, (_, rivals) => rivals.Max(charge => charge.Fee))
            .Concat(charges.Where(charge => charge.Nonce is null).Select(charge => charge.Fee));
        var sum = BriefText.Sum(fees.Select(fee => fee == UInt256.MaxValue ? default(UInt256?) : fee));
        return new MaxFee(BriefText.Chain(chain), BriefText.Amount(sum, chain, Effect.Coin, TokenBook.BuiltIn));
    }

    private sealed record Charge(string Chain, string? Nonce, UInt256 Fee)
    {
        // The ceiling bounds replacements only: the first transaction may cost more.
        public static Charge Of(SigningReading reading, UInt256? ceiling, string? nonce) =>
            new(reading.Chain, nonce, ceiling is { } raised && raised > reading.Fee ? raised : reading.Fee);
    }
}
