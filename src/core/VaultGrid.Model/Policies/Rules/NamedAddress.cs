using System.Diagnostics.CodeAnalysis;

namespace VaultGrid.Model.Rules;

/// <summary>One address or site of a list that rules name: <c>clients 0x5290…F51d</c>.</summary>
/// <param name="List">The list's name.</param>
/// <param name="Address">The whole address, or the domain of a sign-in.</param>
public readonly record struct NamedAddress(string List, string Address)
{
    /// <summary>Reads the text form; the address in any spelling that is right.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, out NamedAddress named)
    {
        named = default;
        if (text?.Split(' ') is not [var list, var address] || !RuleNames.IsName(list))
            return false;
        if ((RuleSite.Spell(address) ?? RuleNames.Address(address)) is not { } spelled)
            return false;
        named = new NamedAddress(list, spelled);
        return true;
    }

    /// <summary>Reads a list's name and an address or site as people write them; <c>policy.malformed</c> names the cause.</summary>
    public static Outcome<NamedAddress> Understand(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (RuleText.WordsOf(text) is not [var list, var address])
            return Malformed("a list line is a name and one whole address: list clients 0x52908400098527886E0F7030069857D2E4169EE7");
        if (!RuleNames.IsName(list))
            return Malformed("a list's name is a lower-case letter, then up to 23 lower-case letters, digits and hyphens, and not 'self'");
        return RuleNames.UnderstandAddress(address).Is(out var spelled, out var refusal)
            ? new NamedAddress(list, spelled)
            : Malformed(refusal.Detail);
    }

    /// <summary>True where rules take both for one address, in whatever lists.</summary>
    public bool HasAddressOf(NamedAddress other) => RuleNames.MatchKeyOf(Address) == RuleNames.MatchKeyOf(other.Address);

    /// <summary>True where both addresses are of one family of chains.</summary>
    public bool HasFamilyOf(NamedAddress other) => FamilyOf(Address) == FamilyOf(other.Address);

    /// <inheritdoc/>
    public override string ToString() => $"{List} {Address}";

    private static ChainFamily? FamilyOf(string address) => ChainFamilies.All.FirstOrDefault(one => one.SpellingOf(address) is not null);

    private static Refusal Malformed(string why) => new(RefusalCode.PolicyMalformed, why);
}
