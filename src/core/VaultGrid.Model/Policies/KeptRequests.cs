using System.Collections.Immutable;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>
/// Which signing requests of earlier policies stay open under a policy. The policy itself says so, so that a holder needs no history for
/// it, whenever it has joined and whichever changes it has skipped.
/// </summary>
/// <param name="Policies">The hashes of the policies just before it, the oldest first. The last is its predecessor.</param>
/// <param name="Unnamed">The addresses that have lost a name since the first of them, in ordinal order of address.</param>
internal sealed record KeptRequests(ImmutableArray<Hash256> Policies, ImmutableArray<UnnamedAddress> Unnamed)
{
    /// <summary>How many changes a request outlives. It lasts a week at most, and each hash takes 69 bytes of the policy.</summary>
    public const int MaxPolicies = 128;

    public const string PoliciesMember = "keeps";
    public const string UnnamedMember = "unnamed";

    private const int MaxUnnamed = 2048;

    public static readonly KeptRequests None = new([], []);

    public bool IsEmpty => Policies.IsEmpty;

    /// <summary>All that a successor may keep: what the policy in force has ended never comes back.</summary>
    public static KeptRequests After(KeyPolicy inForce, KeyPolicy next)
    {
        var unnamed = UnnamedAddress.Between(inForce, next).Concat(inForce.Kept.Unnamed).DistinctBy(one => one.Address);
        return new([.. inForce.Kept.Policies, inForce.Hash()], [.. unnamed.OrderBy(one => one.Address, StringComparer.Ordinal)]);
    }

    /// <summary>True where a policy keeps no more than it may, and lists every name that was lost meanwhile.</summary>
    public static bool Follow(KeyPolicy inForce, KeyPolicy next)
    {
        if (next.Kept.IsEmpty)
            return true;
        var due = After(inForce, next).Newest(next.Kept.Policies.Length, next.Number);
        return due.Policies.SequenceEqual(next.Kept.Policies) && due.Unnamed.SequenceEqual(next.Kept.Unnamed);
    }

    public static KeptRequests Take(DocumentReader reader)
    {
        if (reader.Version < KeyPolicy.VersionWithOwnPasskeys || !reader.Has(PoliciesMember))
            return None;
        var policies = reader.All<Hash256>(PoliciesMember, Hash256.TryParse, MaxPolicies);
        if (policies.IsEmpty || policies[^1] != reader.HashOrNone("predecessor") || (ulong)policies.Length >= reader.Number("number"))
            reader.Fail($"member '{PoliciesMember}' lists earlier policies, and ends with the predecessor");
        return new(policies, reader.All<UnnamedAddress>(UnnamedMember, UnnamedAddress.TryParse, MaxUnnamed));
    }

    public void AddTo(CanonicalWriter writer)
    {
        if (!IsEmpty)
            writer.AddAll(PoliciesMember, Policies).AddAll(UnnamedMember, Unnamed);
    }

    /// <summary>Only the last <paramref name="count"/> policies before the one of this <paramref name="number"/>.</summary>
    public KeptRequests Newest(int count, ulong number) =>
        new([.. Policies.TakeLast(count)], Unnamed.RemoveAll(one => one.LastPolicy + (ulong)count < number));

    /// <summary>An address in a reading that has lost a name since the policy of this number; null where there is none.</summary>
    public string? FindUnnamed(SigningReading reading, ulong since)
    {
        var lost = Unnamed.Where(one => one.LastPolicy >= since).Select(one => one.Address).ToHashSet(StringComparer.Ordinal);
        return reading
            .Effects.SelectMany(effect => new[] { effect.Beneficiary, effect.Asset, effect.Contract })
            .FirstOrDefault(address => address is not null && lost.Contains(Rules.RuleNames.MatchKeyOf(address)));
    }
}
