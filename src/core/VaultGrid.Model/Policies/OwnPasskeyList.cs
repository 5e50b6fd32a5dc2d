using System.Collections.Immutable;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>The member <c>ownPasskeys</c> of a policy.</summary>
internal static class OwnPasskeyList
{
    public const string Member = "ownPasskeys";

    public static ImmutableArray<OwnPasskey> Ordered(IEnumerable<OwnPasskey> passkeys) =>
        [.. passkeys.OrderBy(passkey => passkey.ToString(), StringComparer.Ordinal)];

    public static ImmutableArray<OwnPasskey> Take(DocumentReader reader)
    {
        if (!reader.Has(Member))
            return [];
        var passkeys = reader.All<OwnPasskey>(Member, OwnPasskey.TryParse, PasskeyRules.Limit);
        if (passkeys.IsEmpty)
            reader.Fail($"member '{Member}' is left out where it is empty");
        return passkeys;
    }

    /// <summary>Why they can't stand in their policy; null where they can.</summary>
    public static string? Misfit(KeyPolicy policy)
    {
        var passkeys = policy.OwnPasskeys;
        if (passkeys.IsEmpty)
            return null;

        // Everybody's pins rest on the cluster's administrators, so no host may speak for them.
        if (policy.KeyId == KeyId.Provisioning)
            return "the provisioning policy takes no passkeys";
        if (!passkeys.SequenceEqual(Ordered(passkeys)))
            return "own passkeys stand in ordinal order";
        foreach (var (identity, count) in passkeys.CountBy(passkey => passkey.Identity))
        {
            if (policy.Admins.All(admin => admin.Identity != identity))
                return $"{identity} has a passkey and is not among the administrators";
            if (count > OwnPasskey.MaxPerAdmin)
                return $"{identity} has more than {OwnPasskey.MaxPerAdmin} own passkeys: remove one first";
        }

        // One touch must not count for two people.
        var certified = policy.Admins.Concat(policy.Passkeys?.Keys.Select(passkey => passkey.Holder) ?? []);
        var keys = certified.Select(holder => holder.Key).ToHashSet();
        return passkeys.All(passkey => keys.Add(passkey.Key.Hash)) ? null : "a passkey stands twice, or is an administrator's own key";
    }
}
