using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Asks for the <see cref="HoldingStatement"/> about a shared key, signed by the device key.</summary>
/// <remarks>Refuses <c>key.unknown</c>, also for a key that isn't shared.</remarks>
/// <param name="Key">The key hash.</param>
public sealed record DescribeHoldingCall(Hash256 Key) : EnclaveCall<SignedStatement>
{
    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.DescribeHolding;

    /// <inheritdoc/>
    public override void Write(WireWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.Hash(Key);
    }

    /// <inheritdoc/>
    public override SignedStatement ReadAnswer(ref WireReader reader) => SignedStatement.Read(ref reader);

    /// <summary>Reads the call's body.</summary>
    public static DescribeHoldingCall Read(ref WireReader reader) => new(reader.Hash());
}
