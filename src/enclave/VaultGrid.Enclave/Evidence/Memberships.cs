namespace VaultGrid.Enclave;

/// <summary>
/// How membership records follow each other, and when they make this enclave a member (Enclave/SPEC.md, "Named enclaves").
/// </summary>
/// <param name="requiresName">True if a record of version 1 doesn't make it one.</param>
internal sealed class Memberships(bool requiresName)
{
    /// <summary>Reads the next record and checks that it is the one that the request names and follows the one in force.</summary>
    public static Outcome<MembershipRecord> Next(VaultState state, ChangeMembershipRequest request, ReadOnlySpan<byte> document)
    {
        Hash256? inForce = state.Membership is null ? null : state.MembershipHash;
        if (request.Replaces != inForce)
            return new Refusal(
                RefusalCode.StateConflict,
                $"the request replaces another membership than number {state.Membership?.Number ?? 0}"
            );
        if (!Documents.Check(Documents.MembershipHash(document), request.Membership, "membership record").Is(out _, out var refusal))
            return refusal;
        if (!MembershipRecord.Parse(document).Is(out var next, out refusal))
            return refusal;
        if (next.Cluster != state.Node.Cluster)
            return new Refusal(
                RefusalCode.RequestCluster,
                $"the membership record is of cluster {next.Cluster}, this enclave of {state.Node.Cluster}"
            );

        // A silo may have held this node at an old record of version 1, under which any certified key could feed it a false key.
        if (IsFirstNamedLate(next, state) && state.Keys.Count > 0)
            return new Refusal(
                RefusalCode.StateConflict,
                $"node {state.Node} took keys before any record named its device key: replace it with an empty enclave"
            );
        return next.CheckFollows(state.Membership);
    }

    /// <summary>The state under the next record.</summary>
    public static VaultState Take(VaultState state, MembershipRecord membership, ApprovedRecord record) =>
        state.Under(membership) with
        {
            Memberships = state.Memberships.Add(record),
        };

    /// <summary>Makes a certified enclave a member if the record in force admits it.</summary>
    public VaultState Admit(VaultState state) =>
        state is { StoredPhase: EnclavePhase.Certified, IsMember: true } && (state.NamesDevices || !requiresName)
            ? state with
            {
                StoredPhase = EnclavePhase.Member,
            }
            : state;

    /// <summary>True for a new enclave that can't tell a member from a stranger yet.</summary>
    public bool AwaitsDevices(VaultState state) =>
        state.Membership is null || (requiresName && state is { StoredPhase: EnclavePhase.Certified, NamesDevices: false });

    /// <summary>True if a record is dated before a cluster that began with version 1 was pinned.</summary>
    public static bool IsBeforeNaming(ApprovedRecord record, VaultState state)
    {
        var naming = state.Memberships.First(each => MembershipRecord.Parse(each.Document.Span).Value.Devices is not null);
        return !ReferenceEquals(naming, state.Memberships[0]) && record.Time <= naming.Time + RoleCertificate.ClockDifference;
    }

    private static bool IsFirstNamedLate(MembershipRecord next, VaultState state) =>
        state.NamesDevices && !state.Devices.Contains(state.Self) && next.DeviceOf(state.Node) == state.Self.Device;
}
