using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using static VaultGrid.Client.OrderedTransfer;

namespace VaultGrid.Client;

/// <summary>
/// Compares the transaction that a silo built with what was ordered. Rules and approvers don't know the order, so this is what keeps a
/// relay or a silo from choosing among all that they would permit.
/// </summary>
internal static class PaymentCheck
{
    private const int MaxEffectsTold = 3,
        MaxDecimals = 77;

    /// <summary>
    /// What an own call asks for to sign <see cref="PaymentStatus.Unsigned"/>. The payment's own words count where the order has a name for
    /// an address, <c>all</c> for an amount, or is not at hand.
    /// </summary>
    public static Outcome<SubjectParameters> Check(
        WalletAccountStatus account,
        PaymentStatus payment,
        PaymentOrder? order,
        TokenBook tokens
    )
    {
        var wanted = order is null ? Of(payment, account, tokens) : Of(order, payment, tokens);
        return Check(
            account,
            payment.Unsigned!.Value.Span,
            wanted is null ? [] : [wanted],
            order?.FeeCeiling ?? payment.FeeCeiling,
            tokens,
            mayBeCallers: order is not { Transaction: null }
        );
    }

    /// <summary>The subject that names a transaction which pays these and nothing else; else <c>wallet.signature</c>.</summary>
    /// <param name="account">The account that pays.</param>
    /// <param name="bytes">The unsigned transaction.</param>
    /// <param name="wanted">None for a cancellation, and several for a batch in one transaction.</param>
    /// <param name="feeCeiling">In whole coins; null compares no fee.</param>
    /// <param name="tokens">The tokens that the key's policy names.</param>
    /// <param name="mayBeCallers">True where the caller may have built it.</param>
    public static Outcome<SubjectParameters> Check(
        WalletAccountStatus account,
        ReadOnlySpan<byte> bytes,
        IReadOnlyList<OrderedTransfer> wanted,
        string? feeCeiling,
        TokenBook tokens,
        bool mayBeCallers
    )
    {
        if (!account.Family().Is(out var family, out var refusal) || !Read(account, bytes, tokens).Is(out var read, out refusal))
            return refusal;

        var (asked, reading) = read;
        if (feeCeiling is not null && !(reading.Fee <= UnitsOf(feeCeiling, family.CoinDecimals)))
            return Another($": its fee of {WrittenAmount.Format(reading.Fee, family.CoinDecimals)} is above the ceiling");
        if (!mayBeCallers && family.SurplusOf(bytes) is { } surplus)
            return Another($": it has {surplus}");

        var expected = wanted
            .DefaultIfEmpty(new OrderedTransfer(account.Address, "0", null, ReadOnlyMemory<byte>.Empty))
            .Select(one => new ExpectedPayment(account.Chain, one.To, one.Amount)
            {
                Tokens = one.Token is null ? null : TokensOf(one, reading, tokens),
                Data = one.Data,
                IsToItself = PlaceOf(one.To) == PlaceOf(account.Address),
            })
            .ToList();
        if (family.PaysAll(expected, bytes, reading))
            return asked;

        // Of a large batch, tell first what nobody ordered.
        var payees = wanted.Select(one => PlaceOf(one.To)).ToHashSet();
        var told = reading.Effects.OrderBy(effect => payees.Contains(PlaceOf(effect.Beneficiary))).Take(MaxEffectsTold);
        var orUnnamed = expected.Exists(one => one.Tokens is { Count: not 1 }) ? ", or of a token that the key's rules don't name" : "";
        return Another($"{orUnnamed}: {string.Join("; ", told.Select(effect => effect.Text))}");
    }

    /// <summary>Reads an unsigned transaction of an account as enclaves will.</summary>
    public static Outcome<(SubjectParameters Asked, SigningReading Reading)> Read(
        WalletAccountStatus account,
        ReadOnlySpan<byte> transaction,
        TokenBook tokens
    )
    {
        ExtendedPublicKey? extended = null;
        if (
            !account.Family().Is(out var family, out var refusal)
            || !DerivationPath.Parse(account.Path).Is(out var path, out refusal)
            || (account.ExtendedPublicKey is { } text && !ExtendedPublicKey.Parse(text).Is(out extended, out refusal))
        )
            return refusal;
        var subject = new SigningSubject.Document(family.TransactionAlgorithm, Hash256.Sha256(transaction), extended);
        if (!SigningReader.Read(subject, path, transaction, tokens).Is(out var reading, out refusal))
            return refusal;
        return (new SubjectParameters(subject, path), reading);
    }

    /// <summary>The gaps that the silo offers, with no more for each than the payment's fee ceiling; null where they are none.</summary>
    public static NonceGaps? GapsOf(ChainFamily family, PaymentStatus payment, PaymentOrder order)
    {
        if (payment.Gaps is not { Nonces.Count: > 0 and <= NonceGaps.Limit } gaps || gaps.Until < DateTimeOffset.UnixEpoch)
            return null;
        return UnitsOf(gaps.Fee, family.CoinDecimals) is { } fee && CeilingOf(family, payment, order) is { } ceiling
            ? new NonceGaps(gaps.Nonces.Select(nonce => (ulong)nonce), fee < ceiling ? fee : ceiling, gaps.Until)
            : null;
    }

    /// <summary>The order's fee ceiling, or else the grid's.</summary>
    public static UInt256? CeilingOf(ChainFamily family, PaymentStatus payment, PaymentOrder? order) =>
        UnitsOf(order?.FeeCeiling ?? payment.FeeCeiling, family.CoinDecimals);

    // Of a token that nobody approved, only the digits of the amount can be compared. It must not be a known one in disguise.
    private static List<Token> TokensOf(OrderedTransfer wanted, SigningReading reading, TokenBook tokens)
    {
        if (!wanted.IsUnnamedToken)
            return wanted.Among(tokens, reading.Chain);
        if (
            reading.Effects is not [{ Asset: { } contract, Amount: { } units }]
            || tokens.Find(reading.Chain, contract) is not null
            || (PlaceOf(wanted.Token) ?? contract) != contract
        )
            return [];
        var decimals = Enumerable.Range(0, MaxDecimals + 1).FirstOrDefault(each => units == UnitsOf(wanted.Amount, each));
        return Token.Parse($"{reading.Chain}/{contract} UNNAMED {decimals}").Is(out var token, out _) ? [token] : [];
    }

    private static Refusal Another(string how) =>
        new(RefusalCode.WalletSignature, $"the wallet built another transaction than was ordered{how}");
}
