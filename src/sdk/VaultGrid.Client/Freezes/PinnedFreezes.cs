namespace VaultGrid.Client;

/// <summary>The freezes in a client's pins. They outlive the grid, so that a restore doesn't undo one.</summary>
public static class PinnedFreezes
{
    /// <summary>All that the pins have. Some may have been lifted since.</summary>
    public static FreezeSet KnownFreezes(this PinSet pins) =>
        FreezeSet.Of((pins?.Freezes ?? []).Select(text => KeyFreeze.TryParse(text, out var freeze) ? freeze : null).OfType<KeyFreeze>());

    /// <summary>Adds the freezes that a key's administrators have signed, and drops those that its policy has lifted.</summary>
    /// <param name="pins">The pins.</param>
    /// <param name="key">The hash of the key's creation record.</param>
    /// <param name="policy">Its policy in force. One that isn't the pinned one changes nothing.</param>
    /// <param name="told">What the grid says.</param>
    public static PinSet FollowFreezes(this PinSet pins, Hash256 key, KeyPolicy policy, IEnumerable<FreezeStatus> told) =>
        pins.FollowFreezes(key, policy, new KeyFreezes([.. told]));

    /// <summary>The same, with the removals of payees.</summary>
    public static PinSet FollowFreezes(this PinSet pins, Hash256 key, KeyPolicy policy, KeyFreezes told)
    {
        ArgumentNullException.ThrowIfNull(pins);
        ArgumentNullException.ThrowIfNull(told);
        if (!pins.Clusters.Any(cluster => cluster.Find(key)?.Policy?.Hash == policy.Hash()))
            return pins;
        var signed = told.ToFreezes(key).Where(freeze => FreezeCheck.Under(policy, freeze).Refusal is null);
        return pins.WithFreezes(FreezeSet.Of([.. pins.KnownFreezes().All, .. signed]).WithoutLifted(key, policy));
    }

    internal static PinSet WithFreezes(this PinSet pins, FreezeSet freezes) =>
        pins with
        {
            Freezes = freezes.IsEmpty ? null : [.. freezes.All.Select(freeze => freeze.ToString())],
        };
}
