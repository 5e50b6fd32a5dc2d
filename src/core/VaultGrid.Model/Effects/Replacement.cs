using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>
/// What may take an approved transaction's place without new approvals, up to the approved fee: the same payment with another fee, so that
/// a stuck one goes on, or a cancellation, which pays nobody and uses up what the first one would have. Only one of them can happen.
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
    /// <param name="signer">The account that signs Ethereum transactions.</param>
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
        ArgumentNullException.ThrowIfNull(approved);
        ArgumentNullException.ThrowIfNull(first);
        ArgumentNullException.ThrowIfNull(next);
        if (next.Fee > approved.Request.FeeCeiling)
            return Refused(
                $"may cost {Amount(next.Fee, approved)}, more than the approved fee ceiling of {Amount(approved.Request.FeeCeiling!.Value, approved)}"
            );

        // One that leaves an input out could happen beside the first.
        if (!first.Spends.ToHashSet().SetEquals(next.Spends))
            return Refused("uses up something else than the approved one: both could happen");
        var fault = first.Layout is { } layout
            ? PsbtReplacement.Fault(layout, next.Layout!)
            : EthereumFault(approved.Bytes.Span, bytes, signer);
        if (fault is not null)
            return Refused(fault);
        var cancels = next.Layout is { } outputs
            ? PsbtReplacement.PaysNobody(outputs)
            : Cancels(EthereumTransaction.DecodeUnsigned(bytes).Value, EthereumAddress.Of(signer));
        return first with { Parts = next.Parts, Fee = next.Fee, Warnings = next.Warnings, IsCancellation = cancels };
    }

    private static string? EthereumFault(ReadOnlySpan<byte> approved, ReadOnlySpan<byte> bytes, PublicKey signer)
    {
        var (first, next) = (EthereumTransaction.DecodeUnsigned(approved).Value, EthereumTransaction.DecodeUnsigned(bytes).Value);
        if (Cancels(next, EthereumAddress.Of(signer)))
            return null;
        if (!next.IsSameButForFee(first))
            return $"{Neither}: a fee bump changes only gas prices and gas limit, and a cancellation sends nothing to the account itself";

        // With less gas a call may do a part of what was approved: contracts that call others go on where those run out of it.
        return next.GasLimit < first.GasLimit ? $"{Neither}: its gas limit is below the approved {first.GasLimit}" : null;
    }

    // A cancellation carries nothing: no data, authorisations or blobs, and no access list, whose bytes a rollup charges beside the fee.
    internal static bool Cancels(EthereumTransaction next, EthereumAddress signer) =>
        next is Eip155Transaction or Eip2930Transaction { AccessList.Count: 0 } or Eip1559Transaction { AccessList.Count: 0 }
        && next.To == signer
        && next.Value.IsZero
        && next.Data.IsEmpty;

    private static string Amount(UInt256 fee, ApprovedTransaction approved) =>
        approved.Request.Algorithm == SigningAlgorithm.EthereumTransaction
            ? $"{EtherAmount.ToEther(fee)} {EthereumChain.CoinOf(EthereumTransaction.DecodeUnsigned(approved.Bytes.Span).Value.ChainNumber)}"
            : $"{EtherAmount.Scale(fee, 8)} BTC";

    private static Refusal Refused(string why) => new(RefusalCode.RequestMalformed, $"what is to replace the approved transaction {why}");
}
