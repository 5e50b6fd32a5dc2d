using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// Has an enclave take one step in the settlement of a stuck refresh or resharing. Ask all members, and again with what they said, until
/// they name an outcome: a version, which its ceremony then finishes, or none, which ends the request for good and frees its members.
/// </summary>
/// <remarks>The first call halts the request's ceremonies at a receiver. Refuses as <see cref="OpenCeremonyCall"/> does.</remarks>
/// <param name="Opening">What opens one of the ceremonies; with <paramref name="Chosen"/>, the one that made it.</param>
/// <param name="Said">The members' last answers.</param>
/// <param name="Chosen">The version that was agreed on, for a receiver that has no share of it yet.</param>
public sealed record SettleCeremonyCall(OpenCeremonyCall Opening, IReadOnlyList<SignedStatement> Said, KeyVersion? Chosen = null)
    : EnclaveCall<SettlementAnswer>
{
    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.SettleCeremony;

    /// <inheritdoc/>
    public override void Write(WireWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        Opening.Write(writer);
        writer.List(Said, SignedStatement.Write);
        SettlementAnswer.WriteVersion(writer, Chosen);
    }

    /// <inheritdoc/>
    public override SettlementAnswer ReadAnswer(ref WireReader reader) => SettlementAnswer.Read(ref reader);

    /// <summary>Reads the call's body.</summary>
    public static SettleCeremonyCall Read(ref WireReader reader) =>
        new(
            OpenCeremonyCall.Read(ref reader),
            reader.List(CeremonyPlan.MemberLimit * SettlementAnswer.MostWords(HolderSet.Limit), SignedStatement.Read),
            SettlementAnswer.ReadVersion(ref reader)
        );
}
