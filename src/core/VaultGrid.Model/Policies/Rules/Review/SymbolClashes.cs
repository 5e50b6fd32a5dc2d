using System.Collections.Immutable;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Rules;

/// <summary>Finds symbols that would stand for two assets of one chain: in rules, in the wallet and before approvers' eyes.</summary>
internal static class SymbolClashes
{
    /// <summary>The clashes of a policy's tokens with each other, with well-known tokens and with their chains' coins.</summary>
    public static IEnumerable<string> Of(ImmutableArray<PolicyToken> tokens) =>
        tokens.Select(token => ClashOf(token, tokens)).OfType<string>();

    private static string? ClashOf(PolicyToken token, ImmutableArray<PolicyToken> tokens)
    {
        var chain = RuleNames.ChainKeyOf(token.Chain);
        var neighbours = tokens.Where(other => other != token && RuleNames.ChainKeyOf(other.Chain) == chain).ToList();
        if (neighbours.Find(other => other.Contract == token.Contract && other.Symbol != token.Symbol) is { } twin)
            return $"'{token}' and '{twin}' name one coin, since enclaves can't tell their networks apart: keep one of them";

        return OtherMeaning(token, neighbours) is { } meaning
            ? $"the symbol of '{token}' already means {meaning}: give this one a symbol of its own, such as {token.Symbol}.e"
            : null;
    }

    private static string? OtherMeaning(PolicyToken token, List<PolicyToken> neighbours)
    {
        bool IsAlike(string? symbol) => symbol is not null && Token.AreAlike(symbol, token.Symbol);

        if (neighbours.Find(other => other.Contract != token.Contract && IsAlike(other.Symbol)) is { } declared)
            return $"'{declared}'";
        if (token.Contract != Effect.Coin && IsAlike(ChainFamilies.Find(token.Chain)?.WellKnownCoin(token.Chain)))
            return "the chain's own coin";
        var known = ChainFamilies
            .Find(token.Chain)
            ?.WellKnownTokens.FirstOrDefault(other =>
                other.ChainName == token.Chain && other.Contract != token.Contract && IsAlike(other.Symbol)
            );
        return known is null ? null : $"the well-known token {known.Contract}";
    }
}
