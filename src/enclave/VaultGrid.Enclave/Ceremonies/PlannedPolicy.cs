namespace VaultGrid.Enclave;

/// <summary>
/// Keeps a share from a node that was shown a replaced policy: who gives it has the policy in force that the plan names
/// (<see cref="CeremonyId"/>), and who gets it has that policy or a successor.
/// </summary>
internal static class PlannedPolicy
{
    /// <summary>True where a holder may give a share by this plan. The first policy has replaced none, so it needn't be named.</summary>
    public static bool IsInForce(CeremonyPlan plan, PolicyChain policies) =>
        policies.Current.Number == 1 || CeremonyId.Names(plan.Id, policies.CurrentHash);

    /// <summary>Whether a node may get a share by this plan; <c>state.stale</c>. One that holds a share gains nothing by it.</summary>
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
