using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Asks a holder of a shared key for its proof in a <see cref="PolicyVoucher"/>. Anybody may have one.</summary>
/// <remarks>
/// Refuses: <c>key.unknown</c>; a version or policy that isn't in force here, or no share (<c>state.conflict</c>); gathered proofs that
/// don't count (<c>session.mismatch</c>).
/// </remarks>
/// <param name="Key">The hash of the key's birth record.</param>
/// <param name="Version">The hash of the version in force.</param>
/// <param name="Policy">The hash of the policy in force.</param>
public sealed record VouchCall(Hash256 Key, Hash256 Version, Hash256 Policy) : EnclaveCall<ReadOnlyMemory<byte>>
{
    /// <summary>A voucher that the holder is to verify first, since silos can't; null for none.</summary>
    public PolicyVoucher? Gathered { get; init; }

    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.Vouch;

    /// <inheritdoc/>
    public override void Write(WireWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        PolicyVoucher.WriteLast(writer.Hash(Key).Hash(Version).Hash(Policy), Gathered);
    }

    /// <inheritdoc/>
    public override ReadOnlyMemory<byte> ReadAnswer(ref WireReader reader) => reader.Memory(PolicyVoucher.ProofLimit);

    /// <summary>Reads the call's body.</summary>
    public static VouchCall Read(ref WireReader reader) =>
        new(reader.Hash(), reader.Hash(), reader.Hash()) { Gathered = PolicyVoucher.ReadLast(ref reader) };
}
