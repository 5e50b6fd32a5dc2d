using System.Collections.Immutable;

namespace VaultGrid.Enclave;

/// <summary>
/// The witnesses that a step or a start needs, so that a rollback is detected (Enclave/SPEC.md, "Rollback"). The rule applies from the
/// first membership record with two or more nodes, if the store has no version guard. A membership change needs witnesses under both the
/// old and the new record.
/// </summary>
internal static class WitnessRule
{
    /// <summary>What a step waits for; empty where it takes effect at once.</summary>
    public static ImmutableArray<Quorum> ForStep(VaultState before, VaultState next)
    {
        var quorums = ImmutableArray.CreateBuilder<Quorum>(2);
        if (Writers(next.Membership, next) is { } now)
            quorums.Add(now);
        if (before.MembershipHash != next.MembershipHash && Writers(before.Membership, next) is { } then)
            quorums.Add(then);
        return quorums.ToImmutable();
    }

    /// <summary>
    /// The quorum that a start waits for; null if it needs none. The quorum is the larger of r and w, because the start's witnesses also
    /// record the version, which may be a step that was never witnessed.
    /// </summary>
    public static Quorum? ForStart(VaultState state) =>
        state.StoredPhase is EnclavePhase.Certified or EnclavePhase.Member && Applies(state.Membership, state)
            ? new Quorum(Others(state.Membership!, state), Math.Max(state.Membership!.ReadWitnesses, state.Membership.WriteWitnesses))
            : null;

    private static Quorum? Writers(MembershipRecord? record, VaultState state) =>
        Applies(record, state) ? new Quorum(Others(record!, state), record!.WriteWitnesses) : null;

    private static bool Applies(MembershipRecord? record, VaultState state) =>
        record is { Nodes.Length: >= 2 }
        && state.Identity is { } identity
        && (record.Devices is null ? record.Nodes.Contains(identity.Node.Index) : record.DeviceOf(identity.Node) == identity.KeyHash);

    private static ImmutableArray<uint> Others(MembershipRecord record, VaultState state) => record.Nodes.Remove(state.Node.Index);

    /// <summary>So many of these.</summary>
    internal sealed record Quorum(ImmutableArray<uint> Nodes, int Count)
    {
        /// <summary>True where enough of them are in a set.</summary>
        public bool IsReached(IReadOnlySet<uint> nodes) => Nodes.Count(nodes.Contains) >= Count;
    }
}
