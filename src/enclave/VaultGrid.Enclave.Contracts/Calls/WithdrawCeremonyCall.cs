using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// Has an enclave withdraw from all refreshes or resharings of one request, so that the version in force can get another successor: for
/// where a coordinator has divided the holders among ceremonies of which none can end. The answer says where it stands. Ask all members,
/// and again with what they said, until a quorum of the receivers has withdrawn; shown that, whoever was bound is free.
/// </summary>
/// <remarks>
/// An enclave that has voted stays, and so does one that has sealed its share as long as a quorum may stand by the same version: the
/// ceremony can end then, and anybody may carry it on. Refuses: a request that is none of its own (as <see cref="OpenCeremonyCall"/>), an
/// old holder that has dealt its share and isn't shown that a quorum has withdrawn (<c>state.conflict</c>). Who has withdrawn from a
/// request takes part in no ceremony of it, ever: another has to be approved.
/// </remarks>
/// <param name="Opening">What opens one of the ceremonies.</param>
/// <param name="Said">What its receivers have answered to this call so far.</param>
public sealed record WithdrawCeremonyCall(OpenCeremonyCall Opening, IReadOnlyList<SignedStatement> Said) : EnclaveCall<SignedStatement>
{
    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.WithdrawCeremony;

    /// <inheritdoc/>
    public override void Write(WireWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        Opening.Write(writer);
        writer.List(Said, SignedStatement.Write);
    }

    /// <inheritdoc/>
    public override SignedStatement ReadAnswer(ref WireReader reader) => SignedStatement.Read(ref reader);

    /// <summary>Reads the call's body.</summary>
    public static WithdrawCeremonyCall Read(ref WireReader reader) =>
        new(OpenCeremonyCall.Read(ref reader), reader.List(CeremonyPlan.MemberLimit, SignedStatement.Read));
}
