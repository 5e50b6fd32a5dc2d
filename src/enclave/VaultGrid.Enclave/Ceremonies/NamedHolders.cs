namespace VaultGrid.Enclave;

/// <summary>
/// Checks that shares go to devices that administrators named: in the request, in the membership record, or as holders of the version
/// before (Enclave/SPEC.md, "Named enclaves").
/// </summary>
internal static class NamedHolders
{
    /// <summary>Checks the receivers of a ceremony that is about to begin.</summary>
    /// <param name="holders">The receivers, in the order of the request's nodes.</param>
    /// <param name="requested">The devices that the request names, if any.</param>
    /// <param name="before">The holders of the version in force; none for a new key.</param>
    /// <param name="state">The membership.</param>
    public static Outcome<Done> OfPlan(
        IEnumerable<KeyHolder> holders,
        NamedDevices? requested,
        IReadOnlyList<KeyHolder> before,
        VaultState state
    ) => Check([.. holders], requested, before, state.Admits, state);

    /// <summary>The same for a version that others made, whose holders may have been replaced since.</summary>
    public static Outcome<Done> OfVersion(KeyVersion version, NamedDevices? requested, IReadOnlyList<KeyHolder> before, VaultState state) =>
        Check(version.Holders, requested, before, state.Devices.Contains, state);

    private static Outcome<Done> Check(
        IReadOnlyList<KeyHolder> holders,
        NamedDevices? requested,
        IReadOnlyList<KeyHolder> before,
        Func<KeyHolder, bool> isNamedHere,
        VaultState state
    )
    {
        if (requested is not null && !requested.Keys.SequenceEqual(holders.Select(holder => holder.Device)))
            return new Refusal(RefusalCode.SessionMismatch, "the new holders have other device keys than the request names");
        if (!state.NamesDevices)
            return default(Done);
        foreach (var holder in holders)
        {
            var isOwn = holder.Node.Cluster == state.Node.Cluster;
            if (isOwn && !isNamedHere(holder))
                return CertificateGate.NotNamed(holder, state);
            if (!isOwn && requested is null && !before.Contains(holder))
                return new Refusal(
                    RefusalCode.RequestMalformed,
                    $"cluster {state.Node.Cluster} is pinned, so the request must name the device key of {holder.Node} in 'devices'"
                );
        }

        return default(Done);
    }
}
