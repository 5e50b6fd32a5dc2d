using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>A revocation list in a <see cref="StateStatement"/>.</summary>
/// <param name="Issuer">SHA-256 of its CA's key identifier. A role would not tell a CA from its successor.</param>
/// <param name="Number">The list's number.</param>
public readonly record struct StatedList(Hash256 Issuer, ulong Number)
{
    /// <summary>Names a list.</summary>
    public static StatedList Of(RevocationList list)
    {
        ArgumentNullException.ThrowIfNull(list);
        return new(Hash256.Sha256(list.Fields.AuthorityKeyId.Span), list.Number);
    }

    /// <summary>Names the lists of all CAs that haven't ended. The others are void.</summary>
    public static IEnumerable<StatedList> AllOf(TrustedAuthorities authorities)
    {
        ArgumentNullException.ThrowIfNull(authorities);
        var inForce = authorities.Authorities.Where(authority => authorities.EndedSince(authority) is null);
        return inForce.Select(authorities.ListOf).OfType<RevocationList>().Select(Of);
    }

    internal static void Write(WireWriter writer, StatedList list) => writer.Hash(list.Issuer).U64(list.Number);

    internal static StatedList Read(ref WireReader reader) => new(reader.Hash(), reader.U64());
}
