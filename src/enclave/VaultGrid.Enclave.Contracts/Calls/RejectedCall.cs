using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Asks for the hashes of the requests whose rejections an enclave keeps.</summary>
public sealed record RejectedCall : EnclaveCall<IReadOnlyList<Hash256>>
{
    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.Rejected;

    /// <inheritdoc/>
    public override void Write(WireWriter writer) { }

    /// <inheritdoc/>
    public override IReadOnlyList<Hash256> ReadAnswer(ref WireReader reader) =>
        reader.List(EnclaveLimits.Frame / Hash256.Length, (ref WireReader from) => from.Hash());

    /// <summary>Reads the call's body, which is empty.</summary>
    public static RejectedCall Read(ref WireReader reader) => new();
}
