using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model;

public sealed partial class EvmFamily
{
    /// <inheritdoc/>
    public override bool SweepsWithinAccount => false;

    /// <inheritdoc/>
    public override string? PlaceOf(string? text) => ReadAddress(text).Is(out var address, out _) ? address : null;

    /// <inheritdoc/>
    public override IEnumerable<string> FirstAddressesOf(string chain, DerivationPath path, ExtendedPublicKey key, bool mayBeImported)
    {
        ArgumentNullException.ThrowIfNull(key);
        return [EthereumAddress.Of(key.PublicKey).ToString()];
    }

    /// <inheritdoc/>
    public override string AddressLike(string first, string chain, PublicKey key) => EthereumAddress.Of(key).ToString();

    /// <summary>An access list: a rollup would charge for its bytes beside the fee that rules count.</summary>
    public override string? SurplusOf(ReadOnlySpan<byte> transaction) =>
        EthereumTransaction.DecodeUnsigned(transaction).Value is Eip1559Transaction { AccessList.Count: > 0 } ? "an access list" : null;

    /// <inheritdoc/>
    public override bool Pays(ExpectedPayment expected, ReadOnlySpan<byte> transaction, SigningReading reading)
    {
        ArgumentNullException.ThrowIfNull(expected);
        ArgumentNullException.ThrowIfNull(reading);
        var decoded = EthereumTransaction.DecodeUnsigned(transaction).Value;
        if (reading.Chain != expected.Chain || decoded is not (Eip1559Transaction or Eip155Transaction))
            return false;
        if (expected.Tokens is null)
            return IsAsExpected(expected, decoded.To?.ToString(), decoded.Value, CoinDecimals)
                && (expected.Data is not { } data || PublicBytes.Equal(data.Span, decoded.Data.Span));

        // Where a symbol means two tokens, the silo must not be the one to choose.
        return expected.Tokens.Where(known => known.ChainName == reading.Chain).ToList() is [var token]
            && token.Address == decoded.To
            && decoded.Value.IsZero
            && reading.Effects is [{ Kind: EffectKind.Transfer, Source: null, Amount: { } amount } effect]
            && IsAsExpected(expected, effect.Beneficiary, amount, token.Decimals);
    }
}
