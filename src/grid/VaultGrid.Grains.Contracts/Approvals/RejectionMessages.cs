namespace VaultGrid.Grains;

/// <summary>An administrator's rejection of a request.</summary>
/// <param name="Certificate">Their certificate, DER.</param>
/// <param name="Signature">Over the <see cref="RejectionStatement"/>.</param>
/// <param name="Reason">Why.</param>
/// <param name="Submission">The request, where it may not have been filed.</param>
[GenerateSerializer, Immutable, Alias("vg.approval.reject.v1")]
public sealed record RejectRequest(
    [property: Id(0)] ReadOnlyMemory<byte> Certificate,
    [property: Id(1)] ReadOnlyMemory<byte> Signature,
    [property: Id(2)] string Reason,
    [property: Id(3)] SubmitRequest? Submission
);

/// <summary>A rejection that the grid has verified.</summary>
/// <param name="By">The administrator's identity.</param>
/// <param name="Reason">Why.</param>
/// <param name="Time">When the grid got it.</param>
/// <param name="Certificate">Their certificate, DER.</param>
/// <param name="Signature">Over the <see cref="RejectionStatement"/>.</param>
[GenerateSerializer, Immutable, Alias("vg.approval.rejection.v1")]
public sealed record RejectionReport(
    [property: Id(0)] string By,
    [property: Id(1)] string Reason,
    [property: Id(2)] DateTimeOffset Time,
    [property: Id(3)] ReadOnlyMemory<byte> Certificate,
    [property: Id(4)] ReadOnlyMemory<byte> Signature
);

/// <summary>A rejected request that a cluster's enclaves must know of.</summary>
/// <param name="Request">Its id. Its row has the rejections.</param>
/// <param name="Hash">Its hash.</param>
/// <param name="Policy">The policy that it names. Only nodes with that policy in force need it.</param>
/// <param name="Expires">When it can be forgotten.</param>
[GenerateSerializer, Immutable, Alias("vg.approval.rejected.v1")]
public sealed record RejectedRequest(
    [property: Id(0)] RequestId Request,
    [property: Id(1)] Hash256 Hash,
    [property: Id(2)] Hash256 Policy,
    [property: Id(3)] DateTimeOffset Expires
);

/// <summary>A cluster's rejected requests.</summary>
/// <param name="Requests">Oldest first.</param>
[GenerateSerializer, Immutable, Alias("vg.approval.rejected-list.v1")]
public sealed record RejectedList([property: Id(0)] ImmutableArray<RejectedRequest> Requests);
