namespace VaultGrid.Enclave;

/// <summary>
/// The formats of the sealed store: 1, the first; 2 knows wrap keys, alarms and threshold keys; 3 keeps what is newer in
/// <see cref="StoreSections"/>; 4 is the same, with <see cref="StoreSteps"/> beside it; 5 allows gaps in keys' policies
/// (<see cref="PolicyHistory"/>); 6 has membership records that name devices; 7 has several Roots; 8 has a
/// <see cref="SteadySection"/>; 9 has further kinds of <see cref="StoreStep"/>; 10 has sections for tallies and freezes. A store is
/// written in the oldest that can say what is in it: since the audit log is marked in it, format 3 from provisioning on.
/// </summary>
internal static class StoreFormat
{
    /// <summary>The newest that this program reads.</summary>
    public const uint Newest = 10;

    /// <summary>From which on both parts have sections.</summary>
    public const uint Sections = 3;

    /// <summary>
    /// The first format with a steps file. Older programs must refuse it: they would ignore the steps, and so roll the store back.
    /// </summary>
    public const uint Steps = 4;

    /// <summary>From which on a key's policies may have gaps.</summary>
    public const uint Gaps = 5;

    /// <summary>From which on membership records may be of version 2.</summary>
    public const uint Devices = 6;

    /// <summary>From which on the authorities may have several Roots.</summary>
    public const uint Roots = 7;

    /// <summary>From which on it is kept since when a shared key has had its holders.</summary>
    public const uint Steady = 8;

    /// <summary>From which on any new key, and the change of a section, may be a step beside the file.</summary>
    public const uint Changes = 9;

    /// <summary>From which on the versioned part has sections past <see cref="StoreSections.Versioned.Steady"/>.</summary>
    public const uint Tallies = 10;

    /// <summary>With fewer keys, a store is written as a whole about as quickly as a step.</summary>
    public const int ManyKeys = 16;

    /// <summary>The oldest that can say what is in a state.</summary>
    public static uint For(VaultState state)
    {
        if (state.Versioned.All.Any(section => section is { Number: > StoreSections.Versioned.Steady, IsEmpty: false }))
            return Tallies;
        if (state.Keys.Count >= ManyKeys)
            return Changes;
        if (state.Keys.All.Any(SteadySection.Has))
            return Steady;
        if (state.Authorities is { Roots.Length: > 1 })
            return Roots;
        if (state.NamesDevices)
            return Devices;
        if (state.Keys.All.Any(key => key.Policies.HasGaps))
            return Gaps;
        if (state.Keys.All.Any(key => key.Material is Share))
            return Steps;
        if (NeedsSections(state))
            return Sections;
        return state.WrapKeys.Length > 0 || !state.Alarms.IsEmpty || state.Keys.All.Any(key => key.Material is DealtShare) ? 2u : 1u;
    }

    /// <summary>
    /// True where <see cref="For"/> gives <see cref="Sections"/> or a later one. Every step asks, and once the audit log is marked the
    /// answer needs no walk over the keys.
    /// </summary>
    public static bool HasSections(VaultState state) => NeedsSections(state) || For(state) >= Sections;

    // Every section that formats 1 and 2 don't know is named here.
    private static bool NeedsSections(VaultState state) =>
        state.Audit != AuditMark.None || !state.Deleted.IsEmpty || !state.Versioned.IsEmpty || !state.Unversioned.IsEmpty;
}
