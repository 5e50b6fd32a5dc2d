using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Asks for the freezes that are in force in an enclave, of all its keys.</summary>
public sealed record FreezesCall : EnclaveCall<FreezeSet>
{
    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.Freezes;

    /// <inheritdoc/>
    public override void Write(WireWriter writer) { }

    /// <inheritdoc/>
    public override FreezeSet ReadAnswer(ref WireReader reader) => FreezeSet.Read(ref reader);

    /// <summary>Reads the call's body, which is empty.</summary>
    public static FreezesCall Read(ref WireReader reader) => new();
}
