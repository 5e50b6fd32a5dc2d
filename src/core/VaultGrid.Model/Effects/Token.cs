using System.Globalization;

namespace VaultGrid.Model.Effects;

/// <summary>
/// What people call a token contract's units. Taken from a document that was approved, never from the contract, which could say anything.
/// </summary>
public sealed partial record Token
{
    /// <summary>The longest symbol, as in the schema of token lists.</summary>
    internal const int MaxSymbolLength = 20;

    /// <summary>The most decimals with which a whole unit fits 256 bits.</summary>
    internal const int MaxDecimals = 77;

    // Tether writes its T so. No other character beyond ASCII is taken: many look like Latin letters.
    private const char Tugrik = '₮';

    internal Token(string chain, string contract, string symbol, int decimals) =>
        (ChainName, Contract, Symbol, Decimals) = (chain, contract, symbol, decimals);

    /// <summary>Its chain, as <see cref="Effect.Chain"/> has it.</summary>
    public string ChainName { get; }

    /// <summary>Its contract, as <see cref="Effect.Asset"/> has it.</summary>
    public string Contract { get; }

    /// <summary>The name of a whole unit, such as <c>USDC</c>: see <see cref="IsSymbol"/>.</summary>
    public string Symbol { get; }

    /// <summary>A whole unit is 10 to the power of this many smallest ones.</summary>
    public int Decimals { get; }

    /// <summary>True for the contract that gives tokens for the chain's coin, one for one, and takes them back.</summary>
    internal bool IsWrappedCoin { get; init; }

    /// <summary>True for a symbol: up to 20 ASCII letters, digits and the signs <c>. - _ + $ ₮</c>.</summary>
    public static bool IsSymbol(string text) =>
        text is { Length: > 0 and <= MaxSymbolLength }
        && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or '_' or '+' or '$' or Tugrik);

    /// <summary>True where people would take two symbols for one: they differ only in case, or in <c>₮</c> for <c>T</c>.</summary>
    public static bool AreAlike(string one, string other)
    {
        ArgumentNullException.ThrowIfNull(one);
        ArgumentNullException.ThrowIfNull(other);
        return one.Replace(Tugrik, 'T').Equals(other.Replace(Tugrik, 'T'), StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Reads what <see cref="ToString"/> writes.</summary>
    /// <returns>The token, or <see cref="RefusalCode.InputMalformed"/>.</returns>
    public static Outcome<Token> Parse(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (
            text.Split(' ') is [var place, var symbol, var decimals]
            && place.Split('/') is [var chain, var contract]
            && ChainFamilies.Find(chain) is { } family
            && family.IsToken(chain, contract)
            && IsSymbol(symbol)
            && Model.Decimals.TryParse(decimals, out var count)
            && count <= MaxDecimals
        )
            return new Token(chain, contract, symbol, (int)count);
        return new Refusal(
            RefusalCode.InputMalformed,
            $"a token is its chain, contract with checksum, symbol and decimals: {Rules.RuleHints.TokenExample}"
        );
    }

    /// <summary>Such as <c>eip155:1/0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48 USDC 6</c>.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{ChainName}/{Contract} {Symbol} {Decimals}");
}
