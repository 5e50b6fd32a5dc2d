using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Client;

/// <summary>
/// Compares the transaction that a silo built with what was ordered. Where no person reads it before it is signed, this is what keeps a
/// silo from choosing among all that the rules permit.
/// </summary>
internal static class PaymentCheck
{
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
        var bytes = payment.Unsigned!.Value.Span;
        if (!account.Family().Is(out var family, out var refusal) || !Read(account, bytes, tokens).Is(out var read, out refusal))
            return refusal;

        var (asked, reading) = read;
        var decimals = family.CoinDecimals;
        if (!(reading.Fee <= UnitsOf(order?.FeeCeiling ?? payment.FeeCeiling, decimals)))
        {
            var fee = WrittenAmount.Format(reading.Fee, decimals);
            return new Refusal(
                RefusalCode.WalletSignature,
                $"the wallet built another transaction than was ordered: its fee of {fee} is above the ceiling"
            );
        }

        if (order is { Transaction: null } && family.SurplusOf(bytes) is { } surplus)
            return new Refusal(RefusalCode.WalletSignature, $"the wallet built another transaction than was ordered: it has {surplus}");

        return family.Pays(Expected(account, payment, order, tokens), bytes, reading)
            ? asked
            : new Refusal(
                RefusalCode.WalletSignature,
                $"the wallet built another transaction than was ordered, or of a token that the key's rules don't name: {string.Join("; ", reading.Effects.Select(effect => effect.Text))}"
            );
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
        return
            UnitsOf(gaps.Fee, family.CoinDecimals) is { } fee
            && UnitsOf(order.FeeCeiling ?? payment.FeeCeiling, family.CoinDecimals) is { } ceiling
            ? new NonceGaps(gaps.Nonces.Select(nonce => (ulong)nonce), fee < ceiling ? fee : ceiling, gaps.Until)
            : null;
    }

    private static ExpectedPayment Expected(WalletAccountStatus account, PaymentStatus payment, PaymentOrder? order, TokenBook tokens)
    {
        if (order is null && payment.Transactions is [.., { Cancels: true }])
            return new ExpectedPayment(account.Chain, account.Address, "0") { Data = ReadOnlyMemory<byte>.Empty };
        return new ExpectedPayment(
            account.Chain,
            order is not null && PlaceOf(order.To) is not null ? order.To : payment.To,
            order is not null && PastedText.Trim(order.Amount) != PaymentOrder.All ? order.Amount : payment.Amount
        )
        {
            Tokens =
                (order is null ? payment.Asset : order.Asset) is { } asset && !IsCoin(asset, payment, tokens)
                    ? [.. tokens.All.Where(token => IsCalled(token, PastedText.Trim(asset)))]
                    : null,
            Data = order is null ? default(ReadOnlyMemory<byte>?) : order.Data ?? ReadOnlyMemory<byte>.Empty,
        };
    }

    // The silo says what the coin is called: it must not get ether for an order of dollars.
    private static bool IsCoin(string asset, PaymentStatus payment, TokenBook tokens) =>
        PastedText.Trim(asset).Equals(payment.Coin, StringComparison.OrdinalIgnoreCase)
        && PlaceOf(asset) is null
        && !tokens.All.Any(token => IsCalled(token, PastedText.Trim(asset)));

    private static bool IsCalled(Token token, string name) => Token.AreAlike(token.Symbol, name) || token.Contract == PlaceOf(name);

    // Of any family: an order for another family's address must not pass for one that names its payee, which the silo looks up.
    private static string? PlaceOf(string? address) =>
        ChainFamilies.All.Select(family => family.PlaceOf(address)).FirstOrDefault(place => place is not null);

    private static UInt256? UnitsOf(string amount, int decimals) =>
        WrittenAmount.Read(amount, decimals, "the asset").Is(out var units, out _) ? units : default(UInt256?);
}
