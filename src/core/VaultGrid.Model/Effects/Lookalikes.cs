using VaultGrid.Model.Rules;

namespace VaultGrid.Model.Effects;

/// <summary>
/// Addresses that look like a known one and are another's: strangers send nothing from such an address, so that it stands in a history, and
/// wait until somebody copies it from there.
/// </summary>
public static class Lookalikes
{
    // What people compare, and what wallets show.
    private const int Compared = 4;

    // Many sites begin with the same four characters, such as "www.", so one more is compared.
    private const int SitePrefix = 1;

    /// <summary>Warnings about those who benefit.</summary>
    /// <param name="reading">What a signature lets happen.</param>
    /// <param name="known">The addresses that a policy lists.</param>
    public static IEnumerable<string> Of(SigningReading reading, IReadOnlyCollection<NamedAddress> known)
    {
        ArgumentNullException.ThrowIfNull(reading);
        ArgumentNullException.ThrowIfNull(known);
        var keys = known.Select(named => RuleNames.KeyOf(named.Address)).ToHashSet(StringComparer.Ordinal);
        return reading
            .Effects.Select(effect => effect.Beneficiary)
            .OfType<string>()
            .Distinct()
            .Where(address => !keys.Contains(RuleNames.KeyOf(address)))
            .SelectMany(address =>
                known
                    .Where(named => IsAlike(RuleNames.KeyOf(address), named.Address))
                    .Take(1)
                    .Select(named =>
                        $"{address} looks like {named.Address} of the list '{named.List}' and is another address: compare every character"
                    )
            );
    }

    private static bool IsAlike(string key, string known)
    {
        var other = RuleNames.KeyOf(known);
        if (TruncatedAddresses.IsCutFrom(key, other) || TruncatedAddresses.IsCutFrom(other, key))
            return true;

        // Addresses in Base58 have two lengths.
        if (
            Math.Abs(key.Length - other.Length) > 1
            || Math.Min(key.Length, other.Length) < Compared
            || key[^Compared..] != other[^Compared..]
        )
            return false;
        var begin = ChainFamilies.All.FirstOrDefault(family => family.SpellingOf(known) is not null)?.PrefixLengthOf(other) ?? SitePrefix;
        return Math.Min(key.Length, other.Length) > begin + (2 * Compared) && key[..(begin + Compared)] == other[..(begin + Compared)];
    }
}
