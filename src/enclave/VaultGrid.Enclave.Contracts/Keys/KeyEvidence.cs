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

    /// <summary>Those of its policies that can be read, in order.</summary>
    public IEnumerable<KeyPolicy> ReadPolicies() =>
        Changes
            .Select(change => change.Document)
            .Prepend(FirstPolicy)
            .Select(document => KeyPolicy.Parse(document.Span).Is(out var policy, out _) ? policy : null)
            .OfType<KeyPolicy>();

    /// <summary>True where no change of policy was left out.</summary>
    public bool IsWhole() => NumberOf(Policy) == (ulong)Changes.Count + 1;

    /// <summary>True where the last policy took effect under other CAs than these, which needn't know its administrators.</summary>
    public bool IsForeignTo(TrustedAuthorities authorities)
    {
        ArgumentNullException.ThrowIfNull(authorities);
        var newest = Changes is [.., var last] ? last : Birth;
        return RoleCertificate.Parse(newest.Witness.Span).Is(out var witness, out _) && authorities.IssuerOf(witness) is null;
    }

    /// <summary>The evidence as it was under a policy; null where it doesn't have that policy.</summary>
    public KeyEvidence? UpTo(Hash256 policy) =>
        Enumerable
            .Range(0, Changes.Count + 1)
            .Select(count => this with { Changes = [.. Changes.Take(count)] })
            .FirstOrDefault(start => start.PolicyHash == policy);

    /// <summary>The evidence with those of some changes that have higher numbers than its last policy. Nothing is verified.</summary>
    public KeyEvidence WithLater(IEnumerable<ApprovedRecord> changes)
    {
        var last = NumberOf(Policy);
        return this with { Changes = [.. Changes, .. changes.Where(change => NumberOf(change.Document) > last)] };
    }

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

    private static ulong? NumberOf(ReadOnlyMemory<byte> policy) =>
        KeyPolicy.Parse(policy.Span).Is(out var read, out _) ? read.Number : null;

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
