using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Rules;

/// <summary>The spelling of what rules name: lists and groups, symbols, chains, addresses.</summary>
internal static class RuleNames
{
    /// <summary>The account that signs.</summary>
    public const string Self = "self";

    private const int LongestName = 24;
    private const string EveryChain = ":*";

    /// <summary>
    /// True for the name of a list or group: a lower-case letter, then letters, digits and hyphens. Shorter than any address.
    /// </summary>
    public static bool IsName(string text) =>
        text.Length is > 0 and <= LongestName
        && char.IsAsciiLetterLower(text[0])
        && text != Self
        && text.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '-');

    /// <summary>True where a payee is given as a path of the key itself.</summary>
    public static bool IsPath(string text) => text.StartsWith("m/", StringComparison.Ordinal);

    /// <summary>True for an asset's symbol. It has a letter, so that nobody takes it for an amount.</summary>
    public static bool IsSymbol(string text) => Effects.Token.IsSymbol(text) && text.Any(char.IsAsciiLetter);

    /// <summary>True for one chain as <see cref="Effects.Effect.Chain"/> names it.</summary>
    public static bool IsChain(string text) => ChainFamilies.Find(text) is { } family && family.IsChain(text);

    /// <summary>A chain as it is matched. Rules don't tell networks apart where signatures don't.</summary>
    public static string ChainKeyOf(string chain) => ChainFamilies.Find(chain)?.ChainKeyOf(chain) ?? chain;

    /// <summary>True for <c>eip155:*</c>: what counts on every chain of a family.</summary>
    public static bool IsEveryChain(string chain) => chain.EndsWith(EveryChain, StringComparison.Ordinal);

    /// <summary>True where two chains are of one family.</summary>
    public static bool AreOfOneFamily(string one, string other) => ChainFamilies.Find(one) is { } family && family.Has(other);

    /// <summary>The one spelling of an address in policies, or null where it is no family's.</summary>
    public static string? Address(string text) =>
        ChainFamilies.All.Select(family => family.SpellingOf(text)).OfType<string>().FirstOrDefault();

    /// <summary>What two spellings of one address have in common.</summary>
    public static string KeyOf(string address) => ChainFamilies.All.Aggregate(address, (key, family) => family.KeyOf(key));

    /// <summary>An address as it is matched, on all chains with one <see cref="ChainKeyOf"/>.</summary>
    public static string MatchKeyOf(string address) => ChainFamilies.All.Aggregate(KeyOf(address), (key, family) => family.MatchKeyOf(key));

    /// <summary>An address as it stands among a call's arguments; null for a site, and in a family without calls.</summary>
    public static UInt256? WordOf(string address) =>
        ChainFamilies.All.Select(family => family.WordOf(address)).FirstOrDefault(word => word is not null);

    /// <summary>The one spelling of an address or a site that a person wrote; or why it is neither.</summary>
    public static Outcome<string> UnderstandAddress(string text)
    {
        if (RuleSite.Spell(text) is { } site)
            return site;
        return text.Contains("://", StringComparison.Ordinal) || text.StartsWith("*.", StringComparison.Ordinal)
            ? new Refusal(RefusalCode.InputMalformed, "a site is one whole domain, without scheme and path, such as app.example.com")
            : ChainFamilies.ReadAddress(text);
    }
}
