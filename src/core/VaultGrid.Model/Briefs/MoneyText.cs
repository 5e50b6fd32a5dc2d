using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

/// <summary>What effects are worth at a policy's prices, for approvers.</summary>
public static class MoneyText
{
    private const int ShownDecimals = 2;
    private const ulong Cent = 10_000_000_000_000_000;

    /// <summary>
    /// Such as <c>1500 USD at the policy's prices (ETH: 3000 USD of 2026-12-29)</c>, rounded up to cents; null where the policy has no
    /// prices, or nothing is paid or allowed.
    /// </summary>
    public static string? Of(IEnumerable<Effect> effects, PolicyRules? rules)
    {
        ArgumentNullException.ThrowIfNull(effects);
        if (rules?.Lookups is not { Money: { } money } lookups)
            return null;
        var moved = effects
            .Where(effect => effect is { Kind: EffectKind.Transfer or EffectKind.Allowance, Asset: not null })
            .Select(effect => (effect.Amount, Symbol: lookups.SymbolOf(effect.Chain, effect.Asset!)))
            .ToLookup(one => one.Symbol is not null && lookups.PriceOf(one.Symbol) is not null);
        if (!moved[true].Any())
            return moved[false].Any() ? "not known: the policy has no price for it" : null;

        var sum = BriefText.Sum(moved[true].Select(one => one.Amount is { } amount ? lookups.In(money, one.Symbol, amount) : null));
        var prices = moved[true].Select(one => lookups.PriceOf(one.Symbol!)!).Distinct();
        var told = string.Join(", ", prices.Select(price => $"{price.Symbol}: {price.Worth} of {price.DayText}"));
        return $"{InCents(sum)} {money} at the policy's prices ({told}){(moved[false].Any() ? ", and assets without a price" : "")}";
    }

    private static string InCents(UInt256? value) =>
        value is { } known && known.TryAdd(Cent - 1, out var above)
            ? WrittenAmount.Format(above.Divide(Cent, out _), ShownDecimals)
            : "unlimited";
}
