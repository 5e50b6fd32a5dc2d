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
                    .Where(named => IsAlike(RuleNames.KeyOf(address), RuleNames.KeyOf(named.Address)))
                    .Take(1)
                    .Select(named =>
                        $"{address} looks like {named.Address} of the list '{named.List}' and is another address: compare every character"
                    )
            );
    }

    private static bool IsAlike(string one, string other)
    {
        var begin = one.StartsWith("0x", StringComparison.Ordinal) ? 2 : one.IndexOf('1', StringComparison.Ordinal) + 2;
        return one.Length == other.Length
            && one.Length > begin + (2 * Compared)
            && one[..(begin + Compared)] == other[..(begin + Compared)]
            && one[^Compared..] == other[^Compared..];
    }
}
