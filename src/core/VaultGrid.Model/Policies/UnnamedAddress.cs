using System.Globalization;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

/// <summary>
/// A payee or a token that has lost the name under which approvers saw it. A request that concerns it no longer means what they read.
/// </summary>
/// <param name="Address">The address, as rules match it.</param>
/// <param name="LastPolicy">The number of the last policy that had the name.</param>
internal readonly record struct UnnamedAddress(string Address, ulong LastPolicy)
{
    /// <summary>Those that a change takes out of the address book, or whose name, symbol or decimals it takes away.</summary>
    public static IEnumerable<UnnamedAddress> Between(KeyPolicy before, KeyPolicy after)
    {
        // Any other list that rules use is no name, and the rules judge what leaving it means.
        var payees = (before.Rules?.Addresses ?? [])
            .Except(after.Rules?.Addresses ?? [])
            .Where(named => named.List == ListedPayee.Book || !ListedPayee.IsNamedByRule(before.Rules, named.List))
            .Select(named => named.Address);

        // The built-in tokens play no part: enclaves of all releases must come to the same list.
        var tokens = TokensOf(before).Except(TokensOf(after)).Select(token => token.Contract);
        return payees.Concat(tokens).Select(address => new UnnamedAddress(RuleNames.MatchKeyOf(address), before.Number));
    }

    public static bool TryParse(string text, out UnnamedAddress unnamed)
    {
        unnamed = default;
        if (text.Split(' ') is not [{ Length: > 0 } address, var last] || !Decimals.TryParse(last, out ulong number))
            return false;
        unnamed = new UnnamedAddress(address, number);
        return true;
    }

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Address} {LastPolicy}");

    private static IEnumerable<Effects.Token> TokensOf(KeyPolicy policy)
    {
        var ruled = (policy.Rules?.Tokens ?? []).Select(token => token.Token).OfType<Effects.Token>();
        return ruled.Concat(policy.TokenNames).DistinctBy(token => (token.ChainName, token.Contract));
    }
}
