using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

/// <summary>Tells approvers what a policy's own passkeys let their hosts do.</summary>
public static class PasskeyHosts
{
    /// <summary>Whose passkey it is, where it counts, and the code that its phone showed.</summary>
    public static string Describe(KeyPolicy policy, OwnPasskey passkey)
    {
        ArgumentNullException.ThrowIfNull(policy);
        ArgumentNullException.ThrowIfNull(passkey);
        return $"{policy.Named(passkey.Identity)} at {passkey.Origin}, code {passkey.Code}";
    }

    /// <summary>A warning for each host whose passkeys are enough for the quorum, or for a permit. Ports don't tell hosts apart.</summary>
    public static IEnumerable<string> Warnings(KeyPolicy policy)
    {
        ArgumentNullException.ThrowIfNull(policy);
        return policy
            .OwnPasskeys.GroupBy(passkey => new Uri(passkey.Origin).Host, passkey => passkey.Identity)
            .Select(people => WarningOf(policy, people.Key, [.. people]))
            .OfType<string>();
    }

    /// <summary>What to check before a passkey is added.</summary>
    internal static IEnumerable<string> Warnings(KeyPolicy before, KeyPolicy after) =>
        after
            .OwnPasskeys.Except(before.OwnPasskeys)
            .Select(added =>
                $"whoever controls {added.Origin} can then answer as {after.Named(added.Identity)}: "
                + $"approve only if that person has confirmed the code {added.Code} to you"
            );

    private static string? WarningOf(KeyPolicy policy, string host, HashSet<string> people)
    {
        if (people.Count >= policy.Quorum)
            return $"the passkeys at {host} make a quorum: whoever controls that host can have them approve any payment or policy";
        return policy.Rules?.Rules.FirstOrDefault(rule => !rule.Approvals.IsEmpty && rule.Approvals.All(IsMet)) is { } permit
            ? $"the passkeys at {host} are enough for '{permit}': whoever controls that host can have them approve what it permits"
            : null;

        bool IsMet(RuleQuorum quorum) =>
            policy.Rules!.Groups.First(group => group.Name == quorum.Group).Identities.Count(people.Contains) >= quorum.Count;
    }
}
