using System.Collections.Immutable;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Rules;

/// <summary>Checks a policy's prices against its tokens and rules.</summary>
internal static class PriceList
{
    public static string? Fault(ImmutableArray<PolicyPrice> prices, ImmutableArray<PolicyToken> tokens)
    {
        if (prices.FirstOrDefault(price => !tokens.Any(token => token.Symbol == price.Symbol)) is { } unknown)
            return $"no token has the symbol {unknown.Symbol}, which a price names: declare it, and spell it as its 'token' line does";
        if (prices.DistinctBy(price => price.Symbol).Count() != prices.Length)
            return "a token has two prices";
        if (prices.DistinctBy(price => price.Worth.Symbol).Skip(1).Any())
            return "all prices are in one unit of money";
        return prices is [{ Worth.Symbol: var money }, ..] && tokens.Any(token => Token.AreAlike(token.Symbol, money))
            ? $"{money} is a token's symbol, so it can't be the unit of money: take a unit such as USD or EUR"
            : null;
    }

    public static string? Fault(PolicyRule rule, string? money) =>
        rule.Assets.Concat(rule.Fees.Concat(rule.FeeTotals.Select(total => total.Amount)).Select(fee => fee.Symbol)).Contains(money)
            ? $"{money} is money, which stands only behind 'each' and 'total'; a total in {money} counts fees too if the chain's coin has a price"
            : null;
}
