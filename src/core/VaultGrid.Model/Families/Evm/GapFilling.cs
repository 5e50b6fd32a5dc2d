using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>
/// What the approvals of a request with <see cref="SignRequest.Gaps"/> have signed beside its transaction: a transfer of nothing to the
/// account itself, on the same chain, at a named lower nonce, within the named fee. The chain takes one for each nonce.
/// </summary>
public static class GapFilling
{
    /// <summary>Checks a filler against the approved transaction; both were read for the same account.</summary>
    /// <param name="approved">The approved transaction, whose request names gaps.</param>
    /// <param name="first">Its reading.</param>
    /// <param name="bytes">The filler.</param>
    /// <param name="next">The filler's reading.</param>
    /// <param name="signer">The account that signs.</param>
    /// <returns>The reading to judge and sign by, or <see cref="RefusalCode.RequestMalformed"/>.</returns>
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
        var gaps = approved.Request.Gaps ?? throw new ArgumentException("The request names no gaps.", nameof(approved));
        var (payment, filler) = (
            EthereumTransaction.DecodeUnsigned(approved.Bytes.Span).Value,
            EthereumTransaction.DecodeUnsigned(bytes).Value
        );
        if (!EvmReplacement.Cancels(filler, EthereumAddress.Of(signer)))
            return Refused("must send nothing to the account itself, and carry no data, access list, authorisation or blob");
        if (filler.ChainNumber is null || filler.ChainNumber != payment.ChainNumber)
            return Refused("must be bound to the approved transaction's chain");
        if (filler.Nonce >= payment.Nonce || !gaps.Nonces.Contains(filler.Nonce))
            return Refused($"has nonce {filler.Nonce}; expected one that the request names, below {payment.Nonce}");
        if (next.Fee > gaps.Fee)
            return Refused($"may cost {next.Fee} wei, more than the approved {gaps.Fee}");
        return Judged(first, gaps, transactions: gaps.Transactions) with
        {
            Parts = next.Parts,
            Fee = next.Fee,
            Spends = next.Spends,
            Warnings = next.Warnings,
        };
    }

    /// <summary>A payment as rules judge it for its fillers: they need its permits, with room in <c>fee</c> for the gaps' sum.</summary>
    /// <param name="payment">The payment's reading.</param>
    /// <param name="gaps">The gaps that its request names.</param>
    /// <param name="transactions">How many transactions that request has signed. They bear the sum in equal parts.</param>
    public static SigningReading Judged(SigningReading payment, NonceGaps gaps, int transactions)
    {
        ArgumentNullException.ThrowIfNull(payment);
        ArgumentNullException.ThrowIfNull(gaps);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(transactions);
        var share = (gaps with { Transactions = transactions }).Share;
        return payment with { FeeWithGaps = payment.Fee.TryAdd(share, out var sum) ? sum : UInt256.MaxValue };
    }

    private static Refusal Refused(string why) => new(RefusalCode.RequestMalformed, $"a transaction that fills a gap {why}");
}
