namespace VaultGrid.Enclave;

/// <summary>
/// Keeps shares from a node that was shown only a replaced policy, and would sign under it. The policy that the plan names
/// (<see cref="CeremonyId"/>) must be in force at the sender, and the receiver must have that policy or a successor.
/// </summary>
internal static class PlannedPolicy
{
    /// <summary>True where a holder may give a share by this plan. The first policy has replaced none, so it needn't be named.</summary>
    public static bool IsInForce(CeremonyPlan plan, PolicyChain policies) =>
        policies.Current.Number == 1 || CeremonyId.Names(plan.Id, policies.CurrentHash);

    /// <summary>
    /// Refuses a share to a node that lacks the plan's policy; <c>state.stale</c>. A node that already holds a share passes, since another
    /// share gives it no new power.
    /// </summary>
    /// <param name="plan">The plan.</param>
    /// <param name="key">The key as it stands here; null where it is new.</param>
    /// <param name="policies">The policies under which the share would be used.</param>
    public static Outcome<Done> CheckReached(CeremonyPlan plan, VaultKey? key, PolicyChain policies) =>
        key?.Material is Share { State: ShareState.Held }
        || !CeremonyId.NamesAny(plan.Id)
        || policies.Hashes.Any(hash => CeremonyId.Names(plan.Id, hash))
            ? default(Done)
            : new Refusal(
                RefusalCode.StateStale,
                $"the ceremony is under another policy of '{policies.Current.KeyId}' than number {policies.Current.Number}; this enclave must be synchronised"
            );
}
