using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// A receiver's statement that it has sealed its share of a version, in the refreshes or resharings of one request. Signed with its D key.
/// </summary>
/// <param name="Key">The hash of the key's birth record.</param>
/// <param name="Version">The hash of the version that is replaced.</param>
/// <param name="Request">The hash of the request; zeros for refreshes that are due.</param>
/// <param name="Sealed">The hash of the version that its share is sealed of; zeros where an enclave of 0.3.0 has withdrawn.</param>
public sealed record CeremonyStanding(Hash256 Key, Hash256 Version, Hash256 Request, Hash256 Sealed)
{
    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/ceremony-standing\0"u8;

    /// <summary>True where it has withdrawn.</summary>
    public bool IsWithdrawn => Sealed == default;

    /// <summary>Of a version that a ceremony makes; zeros for none.</summary>
    public static CeremonyStanding Of(CeremonyPlan plan, Hash256 version)
    {
        ArgumentNullException.ThrowIfNull(plan);
        return new CeremonyStanding(plan.Key, plan.Version, plan.Request, version);
    }

    /// <summary>True where it is about the request of a ceremony.</summary>
    public bool IsAbout(CeremonyPlan plan) => this == Of(plan, Sealed);

    /// <summary>The statement in canonical encoding.</summary>
    public byte[] ToBytes() => new WireWriter().Fixed(Tag).Hash(Key).Hash(Version).Hash(Request).Hash(Sealed).ToArray();

    /// <summary>Reads what <see cref="ToBytes"/> wrote.</summary>
    public static Outcome<CeremonyStanding> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var standing = new CeremonyStanding(reader.Hash(), reader.Hash(), reader.Hash(), reader.Hash());
        return reader.End("where a receiver stands", out var refusal) ? standing : refusal;
    }
}
