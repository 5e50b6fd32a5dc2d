namespace VaultGrid.Client;

/// <summary>
/// A cluster's administrators and members from the first on, in no order. A <see cref="GridVerifier"/> follows them from its pins.
/// </summary>
/// <param name="Policies">The administrators' policies that nodes were provisioned with, canonical bytes.</param>
/// <param name="Records">The approved changes of administrators and of members.</param>
public sealed record ClusterRecords(IReadOnlyList<ReadOnlyMemory<byte>> Policies, IReadOnlyList<ClusterRecord> Records);

/// <summary>An approved change of a cluster. It counts by its approvals.</summary>
/// <param name="Request">The request, canonical bytes.</param>
/// <param name="Approvals">Its approvals.</param>
/// <param name="Document">The policy or membership record that the request names by hash.</param>
public sealed record ClusterRecord(ReadOnlyMemory<byte> Request, IReadOnlyList<RequestApproval> Approvals, ReadOnlyMemory<byte> Document);
