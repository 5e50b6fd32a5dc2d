using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Has an enclave store a freeze. It is answered once a rollback would be noticed. A repetition changes nothing.</summary>
/// <param name="Freeze">The freeze.</param>
public sealed record FreezeCall(KeyFreeze Freeze) : EnclaveCall<Done>
{
    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.Freeze;

    /// <inheritdoc/>
    public override void Write(WireWriter writer) => KeyFreeze.Write(writer, Freeze);

    /// <inheritdoc/>
    public override Done ReadAnswer(ref WireReader reader) => default;

    /// <summary>Reads the call's body.</summary>
    public static FreezeCall Read(ref WireReader reader) => new(KeyFreeze.Read(ref reader));
}
