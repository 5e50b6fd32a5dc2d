using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// The document beside a request to back a key up (<see cref="PerformCall.Document"/>): the certificates of the administrators of its
/// policy, then the recovery keys. The request names that policy and those keys by hash.
/// </summary>
public static class AdministratorList
{
    /// <summary>Writes it.</summary>
    /// <param name="certificates">The certificates, DER, in the order of the policy; then each recovery key's SubjectPublicKeyInfo.</param>
    public static byte[] Write(IReadOnlyList<ReadOnlyMemory<byte>> certificates)
    {
        ArgumentNullException.ThrowIfNull(certificates);
        return new WireWriter().List(certificates, (writer, certificate) => writer.Bytes(certificate.Span)).ToArray();
    }

    /// <summary>Reads what <see cref="Write"/> wrote. Nothing is verified.</summary>
    public static Outcome<ReadOnlyMemory<byte>[]> Read(ReadOnlySpan<byte> document)
    {
        var reader = new WireReader(document);
        var certificates = reader.List(2 * KeyPolicy.AdminLimit, (ref WireReader from) => from.Memory(EnclaveLimits.Certificate));
        return reader.End("the administrators' certificates", out var refusal) ? certificates.ToArray() : refusal;
    }
}
