using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Asks for a <see cref="StateStatement"/>, signed by the device key.</summary>
/// <param name="Query">The client's question.</param>
public sealed record StateCall(StateQuery Query) : EnclaveCall<SignedStatement>
{
    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.State;

    /// <inheritdoc/>
    public override void Write(WireWriter writer) => StateQuery.Write(writer, Query);

    /// <inheritdoc/>
    public override SignedStatement ReadAnswer(ref WireReader reader) => SignedStatement.Read(ref reader);

    /// <summary>Reads the call's body.</summary>
    public static StateCall Read(ref WireReader reader) => new(StateQuery.Read(ref reader));
}
