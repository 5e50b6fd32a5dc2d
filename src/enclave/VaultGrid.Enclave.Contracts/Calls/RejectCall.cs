using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Has an enclave refuse a request until it expires. A repetition changes nothing.</summary>
/// <remarks><c>state.conflict</c>: the enclave has carried the request out, or has voted in its ceremony.</remarks>
/// <param name="Request">The request's exact bytes.</param>
/// <param name="Rejections">As many as <see cref="RejectionCheck.Needed"/>, or more.</param>
public sealed record RejectCall(ReadOnlyMemory<byte> Request, IReadOnlyList<Rejection> Rejections) : EnclaveCall<Done>
{
    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.Reject;

    /// <inheritdoc/>
    public override void Write(WireWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.Bytes(Request.Span).List(Rejections, Rejection.Write);
    }

    /// <inheritdoc/>
    public override Done ReadAnswer(ref WireReader reader) => default;

    /// <summary>Reads the call's body.</summary>
    public static RejectCall Read(ref WireReader reader) =>
        new(reader.Memory(EnclaveLimits.Request), reader.List(Approval.Limit, Rejection.Read));
}
