using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Client;

/// <summary>
/// Compares the transaction that a silo built with what was ordered. Where no person reads it before it is signed, this is what keeps a
/// silo from choosing among all that the rules permit.
/// </summary>
internal static class PaymentCheck
{
    private const int EtherDecimals = 18,
        BitcoinDecimals = 8;
    private const string Self = "self";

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
        ExtendedPublicKey? extended = null;
        if (
            !DerivationPath.Parse(account.Path).Is(out var path, out var refusal)
            || (account.ExtendedPublicKey is { } text && !ExtendedPublicKey.Parse(text).Is(out extended, out refusal))
        )
            return refusal;
        var subject = new SigningSubject.Document(
            extended is null ? SigningAlgorithm.EthereumTransaction : SigningAlgorithm.BitcoinTransaction,
            Hash256.Sha256(bytes),
            extended
        );
        if (!ChainFamilies.Of(account.Chain).Is(out var family, out refusal))
            return refusal;
        if (subject.Algorithm.Family() != family)
            return new Refusal(RefusalCode.WalletSignature, $"the wallet's account doesn't fit its chain's family, {family.Name}");
        if (!SigningReader.Read(subject, path, bytes, tokens).Is(out var reading, out refusal))
            return refusal;

        var decimals = family.CoinDecimals;
        if (!(reading.Fee <= UnitsOf(order?.FeeCeiling ?? payment.FeeCeiling, decimals)))
        {
            var fee = EtherAmount.Scale(reading.Fee, decimals);
            return new Refusal(
                RefusalCode.WalletSignature,
                $"the wallet built another transaction than was ordered: its fee of {fee} is above the ceiling"
            );
        }

        // The wallet builds none, and a rollup would charge for its bytes beside the fee that rules count.
        if (
            order is { Transaction: null }
            && extended is null
            && EthereumTransaction.DecodeUnsigned(bytes).Value is Eip1559Transaction { AccessList.Count: > 0 }
        )
            return new Refusal(RefusalCode.WalletSignature, "the wallet built another transaction than was ordered: it has an access list");

        var wanted =
            order is null && payment.Transactions is [.., { Cancels: true }]
                ? new Wanted(account.Address, "0", null, ReadOnlyMemory<byte>.Empty)
                : new Wanted(
                    order is not null && PlaceOf(order.To) is not null ? order.To : payment.To,
                    order is not null && PastedText.Trim(order.Amount) != PaymentOrder.All ? order.Amount : payment.Amount,
                    (order is null ? payment.Asset : order.Asset) is { } asset && !IsCoin(asset, payment, tokens)
                        ? PastedText.Trim(asset)
                        : null,
                    order is null ? default(ReadOnlyMemory<byte>?) : order.Data ?? ReadOnlyMemory<byte>.Empty
                );
        var fits = extended is null
            ? reading.Chain == account.Chain && Fits(EthereumTransaction.DecodeUnsigned(bytes).Value, reading, wanted, tokens)
            : FitsBitcoin(reading, wanted);
        return fits
            ? new SubjectParameters(subject, path)
            : new Refusal(
                RefusalCode.WalletSignature,
                $"the wallet built another transaction than was ordered, or of a token that the key's rules don't name: {string.Join("; ", reading.Effects.Select(effect => effect.Text))}"
            );
    }

    /// <summary>The gaps that the silo offers, with no more for each than the payment's fee ceiling; null where they are none.</summary>
    public static NonceGaps? GapsOf(PaymentStatus payment, PaymentOrder order)
    {
        if (payment.Gaps is not { Nonces.Count: > 0 and <= NonceGaps.Limit } gaps || gaps.Until < DateTimeOffset.UnixEpoch)
            return null;
        return UnitsOf(gaps.Fee, EtherDecimals) is { } fee && UnitsOf(order.FeeCeiling ?? payment.FeeCeiling, EtherDecimals) is { } ceiling
            ? new NonceGaps(gaps.Nonces.Select(nonce => (ulong)nonce), fee < ceiling ? fee : ceiling, gaps.Until)
            : null;
    }

    // The silo says what the coin is called: it must not get ether for an order of dollars.
    private static bool IsCoin(string asset, PaymentStatus payment, TokenBook tokens) =>
        PastedText.Trim(asset).Equals(payment.Coin, StringComparison.OrdinalIgnoreCase)
        && PlaceOf(asset) is null
        && !tokens.All.Any(token => IsCalled(token, PastedText.Trim(asset)));

    private static bool IsCalled(Token token, string name) => Token.AreAlike(token.Symbol, name) || token.Contract == PlaceOf(name);

    private static bool Fits(EthereumTransaction transaction, SigningReading reading, Wanted wanted, TokenBook tokens)
    {
        if (transaction is not (Eip1559Transaction or Eip155Transaction))
            return false;
        if (wanted.Token is null)
            return wanted.Is(transaction.To?.ToString(), transaction.Value, EtherDecimals)
                && (wanted.Data is not { } data || PublicBytes.Equal(data.Span, transaction.Data.Span));

        // Where a symbol means two tokens, the silo must not be the one to choose.
        return tokens.All.Where(known => known.ChainName == reading.Chain && IsCalled(known, wanted.Token)).ToList() is [var token]
            && token.Address == transaction.To
            && transaction.Value.IsZero
            && reading.Effects is [{ Kind: EffectKind.Transfer, Source: null, Amount: { } amount } effect]
            && wanted.Is(effect.Beneficiary, amount, token.Decimals);
    }

    private static bool FitsBitcoin(SigningReading reading, Wanted wanted) =>
        reading.Effects.Where(effect => effect is not { Kind: EffectKind.Transfer, Beneficiary: Self }).ToList() switch
        {
            [] => true,
            [{ Kind: EffectKind.Transfer, Amount: { } amount } effect] => wanted.Is(effect.Beneficiary, amount, BitcoinDecimals),
            _ => false,
        };

    // What all spellings of an address have in common; null for anything else.
    private static string? PlaceOf(string? address)
    {
        if (WrittenAddress.ReadEthereum(address).Is(out var account, out _))
            return account.ToString();
        return WrittenAddress.ReadBitcoin(address).Is(out var bitcoin, out _)
            ? BitcoinAddress.Of(bitcoin.Script, BitcoinNetwork.Mainnet)?.ToString()
            : null;
    }

    private static UInt256? UnitsOf(string amount, int decimals) =>
        WrittenAmount.Read(amount, decimals, "the asset").Is(out var units, out _) ? units : default(UInt256?);

    private sealed record Wanted(string To, string Amount, string? Token, ReadOnlyMemory<byte>? Data)
    {
        public bool Is(string? to, UInt256 amount, int decimals) =>
            PlaceOf(to) is { } place && place == PlaceOf(To) && amount == UnitsOf(Amount, decimals);
    }
}
