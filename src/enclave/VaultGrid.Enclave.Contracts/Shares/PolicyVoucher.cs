using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// Proofs by holders of a shared key, made with their shares, that a policy was in force at each of them. With f + 1 of them an enclave
/// takes that policy without the changes that led to it: whoever could forge them has the key already.
/// </summary>
/// <param name="Version">The version whose shares made the proofs. It needn't be in force any more.</param>
/// <param name="Policy">The policy's hash.</param>
/// <param name="Proofs">Each holder's answer to <see cref="VouchCall"/>, in order of the shares; empty where it gave none.</param>
public sealed record PolicyVoucher(KeyVersion Version, Hash256 Policy, IReadOnlyList<ReadOnlyMemory<byte>> Proofs)
{
    /// <summary>The longest proof, in bytes.</summary>
    public const int ProofLimit = 128;

    /// <summary>The hash that a holder signs with its share.</summary>
    /// <param name="version">The hash of the version.</param>
    /// <param name="policy">The hash of the policy.</param>
    public static Hash256 Statement(Hash256 version, Hash256 policy) =>
        Hash256.Of("policy-voucher", new WireWriter().Hash(version).Hash(policy).Written);

    /// <summary>Writes it at the end of a message. Null writes nothing, so that older enclaves read the message.</summary>
    public static void WriteLast(WireWriter writer, PolicyVoucher? voucher)
    {
        ArgumentNullException.ThrowIfNull(writer);
        voucher?.Write(writer);
    }

    /// <summary>Reads what <see cref="WriteLast"/> wrote. Nothing is verified.</summary>
    public static PolicyVoucher? ReadLast(ref WireReader reader) => reader.AtEnd ? null : Read(ref reader);

    /// <summary>The same where there must be one.</summary>
    public static PolicyVoucher Read(ref WireReader reader) =>
        new(
            KeyVersion.ReadEnclosed(ref reader),
            reader.Hash(),
            reader.List(HolderSet.Limit, (ref WireReader from) => from.Memory(ProofLimit))
        );

    private void Write(WireWriter writer) => writer.Bytes(Version.ToBytes()).Hash(Policy).List(Proofs, (to, proof) => to.Bytes(proof.Span));
}
