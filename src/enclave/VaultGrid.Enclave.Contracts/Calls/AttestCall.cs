using VaultGrid.Model.Tee;
using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Asks an enclave what it is: an <see cref="Attestation"/>, signed by its D key, with a quote where it rests on a TPM.</summary>
/// <param name="Nonce">16 to 64 fresh random bytes.</param>
public sealed record AttestCall(ReadOnlyMemory<byte> Nonce) : EnclaveCall<SignedStatement>
{
    /// <summary>Files that an enclave in a TEE passes on with its evidence. Without any, nothing is written.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> Collateral { get; init; } = [];

    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.Attest;

    /// <inheritdoc/>
    public override void Write(WireWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.Bytes(Nonce.Span);
        if (Collateral.Count > 0)
            TeeProof.WriteFiles(writer, Collateral);
    }

    /// <inheritdoc/>
    public override SignedStatement ReadAnswer(ref WireReader reader) => SignedStatement.Read(ref reader);

    /// <summary>Reads the call's body.</summary>
    public static AttestCall Read(ref WireReader reader)
    {
        var call = new AttestCall(AuditHeadCall.Read(ref reader).Nonce);
        if (reader.AtEnd || reader.Failed)
            return call;
        call = call with { Collateral = TeeProof.ReadFiles(ref reader) };
        if (call.Collateral.Count == 0)
            reader.Fail("an empty list of collateral is written out");
        return call;
    }
}
