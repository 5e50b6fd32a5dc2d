using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Rules;

/// <summary>
/// An asset that rules name and count: a token as <see cref="Token"/> writes it (<c>eip155:1/0xA0b8…eB48 USDC 6</c>), or a chain's own coin
/// (<c>eip155:1/coin ETH 18</c>). One symbol may stand for the asset on several chains.
/// </summary>
/// <param name="Chain">Its chain, as <see cref="Effect.Chain"/> has it.</param>
/// <param name="Contract">The token's contract, or <see cref="Effect.Coin"/>.</param>
/// <param name="Symbol">What rules call it.</param>
/// <param name="Decimals">How many decimals its unit has; rules write amounts in that unit, and count its smallest part.</param>
public sealed record PolicyToken(string Chain, string Contract, string Symbol, int Decimals)
{
    private static string Form => $"a token is its chain, contract, symbol and decimals: {RuleHints.TokenLines}";

    /// <summary>The token as readings show it; null for a coin.</summary>
    public Token? Token => Contract == Effect.Coin ? null : Effects.Token.Parse(ToString()).Value;

    /// <summary>
    /// Reads the text form. A well-known token has its own symbol and decimals and no others, so that nobody moves a limit's point.
    /// </summary>
    public static bool TryParse([NotNullWhen(true)] string? text, [NotNullWhen(true)] out PolicyToken? token)
    {
        token = null;
        if (text is null)
            return false;
        if (Effects.Token.Parse(text).Is(out var known, out _))
        {
            if (TokenBook.BuiltIn.Find(known.ChainName, known.Contract) is { } builtIn && builtIn.ToString() != text)
                return false;
            token = new PolicyToken(known.ChainName, known.Contract, known.Symbol, known.Decimals);
        }
        else if (
            text.Split(' ') is [var place, var symbol, var digits]
            && place.Split('/') is [var chain, Effect.Coin]
            && RuleNames.IsChain(chain)
            && RuleNames.IsSymbol(symbol)
        )
        {
            var decimals = ChainFamilies.Of(chain).Value.CoinDecimals;
            token =
                digits == decimals.ToString(CultureInfo.InvariantCulture) ? new PolicyToken(chain, Effect.Coin, symbol, decimals) : null;
        }

        return token is not null && RuleNames.IsSymbol(token.Symbol);
    }

    /// <summary>Reads a token as people write it, with its contract in any case; <c>policy.malformed</c> names the cause.</summary>
    public static Outcome<PolicyToken> Understand(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (RuleText.WordsOf(text) is not [var place, .. var middle, var digits] || place.Split('/') is not [var chain, var contract])
            return Malformed(Form);
        if (middle.Length == 0)
            return Malformed(Form);
        if (!RuleNames.IsChain(chain))
            return Malformed(RuleHints.Chain);
        if (middle is not [var symbol] || !RuleNames.IsSymbol(symbol))
            return Malformed($"{RuleHints.Symbol}; it need not be the contract's own, so choose one that fits");

        var family = ChainFamilies.Of(chain).Value;
        if (contract != Effect.Coin)
        {
            if (!family.HasTokens)
                return Malformed($"{family.Name} has no tokens: write {chain}/coin");
            if (!family.ReadAddress(contract).Is(out var address, out var refusal))
                return Malformed($"its contract is {refusal.Detail}");
            contract = address;
            if (TokenBook.BuiltIn.Find(chain, contract) is { } known && known.ToString() != Spelled())
                return Malformed($"a well-known token has its own symbol and decimals: token {known}");
        }

        if (TryParse(Spelled(), out var token))
            return token;
        return Malformed(
            contract == Effect.Coin
                ? $"the coin of {chain} has {family.CoinDecimals} decimals"
                : $"a token's decimals are a number from 0 to {Effects.Token.MaxDecimals}"
        );

        string Spelled() => $"{chain}/{contract} {symbol} {digits}";
    }

    /// <inheritdoc/>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Chain}/{Contract} {Symbol} {Decimals}");

    private static Refusal Malformed(string why) => new(RefusalCode.PolicyMalformed, why);
}
