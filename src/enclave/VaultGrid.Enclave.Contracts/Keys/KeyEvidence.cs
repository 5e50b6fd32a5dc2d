using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Everything public about a key that travels with every copy: how it was born, and its policies since.</summary>
/// <param name="Birth">The approved birth; its document is the birth record.</param>
/// <param name="FirstPolicy">The policy that the birth record names, canonical bytes.</param>
/// <param name="Changes">
/// Later policies as approved records, in order: those that <see cref="PolicyHistory"/> keeps. The last is in force.
/// </param>
public sealed record KeyEvidence(ApprovedRecord Birth, ReadOnlyMemory<byte> FirstPolicy, IReadOnlyList<ApprovedRecord> Changes)
{
    /// <summary>The hash of the key's birth record.</summary>
    public Hash256 Key => Hash256.Of("birth-record", Birth.Document.Span);

    /// <summary>The last policy, canonical bytes.</summary>
    public ReadOnlyMemory<byte> Policy => Changes is [.., var last] ? last.Document : FirstPolicy;

    /// <summary>The hash of the last policy.</summary>
    public Hash256 PolicyHash => Hash256.Of("policy", Policy.Span);

    /// <summary>
    /// True where it leads from this key's birth to this policy, and every record is signed by the witness it names. No CA is asked: the
    /// caller has both hashes from somebody it believes.
    /// </summary>
    public bool Fits(Hash256 key, Hash256 policy, CertificateCache certificates) =>
        // The key hash binds the creation record, and that the request and the first policy.
        Key == key
        && BirthRecord.Parse(Birth.Document.Span).Is(out var birth, out _)
        && Hash256.Sha256(Birth.Request.Span) == birth.Request
        && Hash256.Of("policy", FirstPolicy.Span) == birth.Policy
        && PolicyHash == policy
        && Changes.Prepend(Birth).All(record => IsSigned(record, certificates));

    private static bool IsSigned(ApprovedRecord record, CertificateCache certificates) =>
        certificates.Parse(record.Witness.Span).Is(out var witness, out _)
        && witness.Key.VerifiesStatement(
            ApprovedRecord.Statement(record.Request.Span, record.Document.Span, record.Time),
            record.Signature.Span
        );

    /// <summary>Writes it in VaultGrid's binary encoding.</summary>
    public static void Write(WireWriter writer, KeyEvidence evidence)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(evidence);
        ApprovedRecord.Write(writer, evidence.Birth);
        writer.Bytes(evidence.FirstPolicy.Span).List(evidence.Changes, ApprovedRecord.Write);
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static KeyEvidence Read(ref WireReader reader) =>
        new(
            ApprovedRecord.Read(ref reader),
            reader.Bytes(EnclaveLimits.Document).ToArray(),
            reader.List(EnclaveLimits.Records, ApprovedRecord.Read)
        );
}
