using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Selects the policy changes that a key's evidence keeps, so that its size does not grow with their number.</summary>
/// <remarks>
/// Kept are the newest changes, and each <em>handover</em> (of administrators, their own passkeys or their quorum) with the change before
/// it. Every gap is followed by two consecutive changes: the first shows under which policy the second was approved.
/// Only those who have the key can vouch for what follows a gap: the sender of a copy, or f + 1 holders of a shared key
/// (<see cref="PolicyVoucher"/>). A node that has a copy already skips changes only between two handovers. The oldest are dropped too.
/// </remarks>
public static class PolicyHistory
{
    /// <summary>Bytes of the newest changes that are kept. The last two are kept whatever their size.</summary>
    public const int RecentBytes = 64 * 1024;

    /// <summary>Bytes of older handovers that are kept.</summary>
    public const int HandoverBytes = 1024 * 1024;

    /// <summary>True where the same approvals replace either policy.</summary>
    public static bool HaveSameQuorum(KeyPolicy one, KeyPolicy other)
    {
        ArgumentNullException.ThrowIfNull(one);
        ArgumentNullException.ThrowIfNull(other);
        return one.Quorum == other.Quorum && one.Admins.SequenceEqual(other.Admins) && one.OwnPasskeys.SequenceEqual(other.OwnPasskeys);
    }

    /// <summary>The encoded size of a record, in bytes.</summary>
    public static int SizeOf(ApprovedRecord record)
    {
        var writer = new WireWriter();
        ApprovedRecord.Write(writer, record);
        return writer.Written.Length;
    }

    /// <summary>The indexes of the changes to keep, ascending.</summary>
    /// <param name="changes">The changes, in order; at least one.</param>
    /// <param name="policies">The key's first policy, then the policy of each change.</param>
    public static IReadOnlyList<int> Select(IReadOnlyList<ApprovedRecord> changes, IReadOnlyList<KeyPolicy> policies)
    {
        ArgumentNullException.ThrowIfNull(changes);
        ArgumentNullException.ThrowIfNull(policies);
        bool FollowsDirectly(int change) => policies[change + 1].Number == policies[change].Number + 1;
        bool IsHandover(int change) => !HaveSameQuorum(policies[change + 1], policies[change]);

        var firstRecent = changes.Count - 1;
        var bytes = SizeOf(changes[firstRecent]);
        while (firstRecent > 0 && FollowsDirectly(firstRecent))
        {
            bytes += SizeOf(changes[firstRecent - 1]);
            if (bytes > RecentBytes && firstRecent < changes.Count - 1)
                break;
            firstRecent--;
        }

        var older = Enumerable.Range(0, firstRecent).Where(change => IsHandover(change) || IsHandover(change + 1)).ToList();
        var recent = Enumerable.Range(firstRecent, changes.Count - firstRecent);
        var excess = older.Sum(change => SizeOf(changes[change])) - HandoverBytes;
        var dropped = 0;
        while (dropped < older.Count && excess > 0)
            excess -= SizeOf(changes[older[dropped++]]);

        // The gap that dropping leaves needs its two consecutive changes as well.
        List<int> kept = [.. older.Skip(dropped), .. recent];
        ulong NumberAt(int place) => policies[kept[place] + 1].Number;
        while (NumberAt(0) > 2 && NumberAt(1) != NumberAt(0) + 1)
            kept.RemoveAt(0);
        return kept;
    }

    /// <summary>
    /// The evidence with only the changes that <see cref="Select"/> keeps; the same where that is all of them, or its policies make no
    /// history. Nothing is verified.
    /// </summary>
    public static KeyEvidence Trim(KeyEvidence evidence)
    {
        ArgumentNullException.ThrowIfNull(evidence);
        var changes = evidence.Changes;
        if (changes.Count < 3 || changes.Sum(SizeOf) <= RecentBytes)
            return evidence;
        List<KeyPolicy> policies = [.. evidence.ReadPolicies()];
        if (policies.Count != changes.Count + 1 || policies[^1].Number != policies[^2].Number + 1)
            return evidence;
        return evidence with { Changes = [.. Select(changes, policies).Select(index => changes[index])] };
    }
}
