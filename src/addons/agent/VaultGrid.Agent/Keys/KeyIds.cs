using VaultGrid.Model.Wire;

namespace VaultGrid.Agent;

/// <summary>
/// The ids of key pairs (docs/reference/formats.md, "KMS blob"). Every agent computes the same, and nobody can choose one.
/// </summary>
internal static class KeyIds
{
    /// <summary>A reference to a key with all its pairs.</summary>
    public static KeyReference WholeOf(KeyReference reference) =>
        reference is KeyReference.OfDomain domain ? domain with { Master = 0 } : reference;

    /// <summary>Tells a key from all others, also from an earlier one of its name.</summary>
    public static string IdentityOf(KeyDescription key) => key.Birth?.ToString() ?? WholeOf(key.Reference).ToString();

    public static Guid Of(KeyDescription key, KeyPlace place)
    {
        var body = new WireWriter().Text(key.Custody.Name()).Text(IdentityOf(key)).Text(place.ToString());
        var id = Hash256.Of("agent-key-id", body.Written).ToArray()[..16];

        // Version 8 and the variant of RFC 9562, for clients that check.
        id[6] = (byte)((id[6] & 0x0f) | 0x80);
        id[8] = (byte)((id[8] & 0x3f) | 0x80);
        return new Guid(id, bigEndian: true);
    }

    /// <summary>The id that a Domain has from its creation. It names no version, and stays with one master key.</summary>
    public static Guid OfDomain(KeyDescription domain) => Of(domain, new KeyPlace(DerivationPath.Master));

    /// <summary>The usual pair of a key that has this id; null if none has.</summary>
    public static KeyPlace? PlaceWith(Guid id, KeyDescription key) => KeyPlace.UsualOf(key).FirstOrDefault(place => Of(key, place) == id);
}
