using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Asks about the machine that the enclave runs on; answered in every phase.</summary>
public sealed record DescribeHostCall : EnclaveCall<HostFacts>
{
    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.DescribeHost;

    /// <inheritdoc/>
    public override void Write(WireWriter writer) { }

    /// <inheritdoc/>
    public override HostFacts ReadAnswer(ref WireReader reader) => HostFacts.Read(ref reader);

    /// <summary>Reads the call's body.</summary>
    public static DescribeHostCall Read(ref WireReader reader) => new();
}
