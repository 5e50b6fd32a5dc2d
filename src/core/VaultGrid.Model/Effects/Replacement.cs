using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>
/// What may take an approved transaction's place without new approvals, up to the approved fee: the same payment with another fee, so that
/// a stuck one goes on, or a cancellation, which pays nobody and uses up what the first one would have. Only one of them can happen.
/// So a transaction whose <see cref="SigningReading.Spends"/> is empty has no replacement, in any family.
/// </summary>
public static class Replacement
{
    /// <summary>The words for a transaction that differs in more than its fee.</summary>
    internal const string Neither = "neither does what was approved nor cancels it";

    /// <summary>Checks one transaction against the approved one; both were read for the same account.</summary>
    /// <param name="approved">What was approved.</param>
    /// <param name="first">What it means.</param>
    /// <param name="bytes">What is to take its place.</param>
    /// <param name="next">What that means.</param>
    /// <param name="signer">The key at the account's path.</param>
    /// <returns>
    /// The reading to judge and sign by: what was approved, with the other's signatures and fee. <see cref="RefusalCode.RequestMalformed"/>
    /// where the other does something else, or costs more.
    /// </returns>
    public static Outcome<SigningReading> Check(
        ApprovedTransaction approved,
        SigningReading first,
        ReadOnlySpan<byte> bytes,
        SigningReading next,
        PublicKey signer
    )
    {
        ArgumentNullException.ThrowIfNull(signer);
        return Check(approved, first, bytes, next, signer.Compressed);
    }

    /// <summary>The same for a signer on any curve, as its verifiers have it.</summary>
    public static Outcome<SigningReading> Check(
        ApprovedTransaction approved,
        SigningReading first,
        ReadOnlySpan<byte> bytes,
        SigningReading next,
        ReadOnlySpan<byte> signer
    )
    {
        ArgumentNullException.ThrowIfNull(approved);
        ArgumentNullException.ThrowIfNull(first);
        ArgumentNullException.ThrowIfNull(next);
        if (!ChainFamilies.Of(first.Chain).Is(out var family, out var refusal))
            return refusal;
        if (first.Spends.IsEmpty)
            return Refused($"could be a second payment: {family.WhyNothingIsSpent}");
        if (next.Fee > approved.Request.FeeCeiling)
            return Refused(
                $"may cost {Coins(next.Fee)}, more than the approved fee ceiling of {Coins(approved.Request.FeeCeiling!.Value)}"
            );

        // One that leaves an input out could happen beside the first. Where keepers are named, they sign only one of the two.
        if (approved.Request.Keepers is null && !first.Spends.ToHashSet().SetEquals(next.Spends))
            return Refused("uses up something else than the approved one: both could happen");
        if (!family.JudgeReplacement(approved, first, bytes, next, signer).Is(out var cancels, out refusal))
            return refusal;
        return first with { Parts = next.Parts, Fee = next.Fee, Spends = next.Spends, Warnings = next.Warnings, IsCancellation = cancels };

        string Coins(UInt256 fee) => BriefText.Amount(fee, first.Chain, Effect.Coin, TokenBook.BuiltIn);
    }

    internal static Refusal Refused(string why) => new(RefusalCode.RequestMalformed, $"what is to replace the approved transaction {why}");
}
