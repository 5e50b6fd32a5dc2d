using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Has an enclave of version 0.2.0 or 0.3.0 withdraw from all refreshes or resharings of one request.</summary>
/// <param name="Opening">What opens one of the ceremonies.</param>
/// <param name="Said">What its receivers have answered to this call so far.</param>
[Obsolete("A holder that had withdrawn alone could block the others: use SettleCeremonyCall.")]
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
