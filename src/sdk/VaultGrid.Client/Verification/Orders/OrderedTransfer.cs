using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Client;

/// <summary>One thing that a transaction has to pay.</summary>
/// <param name="To">The payee's address.</param>
/// <param name="Amount">In whole units.</param>
/// <param name="Token">A symbol or a contract; null for the chain's coin.</param>
/// <param name="Data">The call data; null where it isn't known, and is not compared.</param>
internal sealed record OrderedTransfer(string To, string Amount, string? Token, ReadOnlyMemory<byte>? Data)
{
    /// <summary>
    /// True takes any contract that the tokens at hand lack, with any decimals: that of a token which only the silos' settings name.
    /// </summary>
    public bool IsUnnamedToken { get; init; }

    /// <summary>The payment's own words count where the order has a name for an address, or <c>all</c> for an amount.</summary>
    public static OrderedTransfer Of(PaymentOrder order, PaymentStatus payment, TokenBook tokens) =>
        new(
            PlaceOf(order.To) is null ? payment.To : order.To,
            PastedText.Trim(order.Amount) == PaymentOrder.All ? payment.Amount : order.Amount,
            TokenOf(order.Asset, payment.Coin, tokens),
            order.Data ?? ReadOnlyMemory<byte>.Empty
        );

    /// <summary>What a payment says of itself, where its order is not at hand. Null where it pays nobody.</summary>
    public static OrderedTransfer? Of(PaymentStatus payment, WalletAccountStatus account, TokenBook tokens) =>
        payment.Transactions is [.., { Cancels: true }] || (payment.Sweep is not null && account.ExtendedPublicKey is not null)
            ? null
            : new(payment.To, payment.Amount, TokenOf(payment.Asset, payment.Coin, tokens), Data: null);

    /// <summary>Null for the coin. The silo says what the coin is called: it must not get ether for an order of dollars.</summary>
    public static string? TokenOf(string? asset, string coin, TokenBook tokens)
    {
        if (asset is null)
            return null;
        var name = PastedText.Trim(asset);
        var isCoin =
            name.Equals(coin, StringComparison.OrdinalIgnoreCase)
            && PlaceOf(name) is null
            && !tokens.All.Any(token => IsCalled(token, name));
        return isCoin ? null : name;
    }

    /// <summary>
    /// What all spellings of an address have in common; null for anything else. Of any family: an order for another family's address must
    /// not pass for one that names its payee, which the silo looks up.
    /// </summary>
    public static string? PlaceOf(string? address) =>
        ChainFamilies.All.Select(family => family.PlaceOf(address)).FirstOrDefault(place => place is not null);

    public static UInt256? UnitsOf(string amount, int decimals) =>
        WrittenAmount.Read(amount, decimals, "the asset").Is(out var units, out _) ? units : default(UInt256?);

    /// <summary>The tokens of a chain that <see cref="Token"/> may mean.</summary>
    public List<Token> Among(TokenBook tokens, string chain) =>
        [.. tokens.All.Where(known => known.ChainName == chain && Token is not null && IsCalled(known, Token))];

    private static bool IsCalled(Token token, string name) =>
        Model.Effects.Token.AreAlike(token.Symbol, name) || token.Contract == PlaceOf(name);
}
