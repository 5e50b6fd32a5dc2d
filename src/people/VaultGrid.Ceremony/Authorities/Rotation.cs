using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Authorities;

/// <summary>The result of rotating a CA.</summary>
/// <param name="Successors">The CA's successor, and those of the CAs below it.</param>
/// <param name="Certificates">The new certificates of everybody under them.</param>
public sealed record Rotation(IReadOnlyList<Successor> Successors, IReadOnlyList<IssuedCertificate> Certificates)
{
    /// <summary>True where the CA got no new key now, because an earlier rotation of it is not finished.</summary>
    public bool IsRepeated { get; init; }
}

/// <summary>A CA that takes the place of another.</summary>
/// <param name="Certificate">Its certificate.</param>
/// <param name="Folder">The name of its folder in the CAs' directory.</param>
/// <param name="HasLeftToken">True where its key is in a file and its predecessor's was on a token.</param>
public sealed record Successor(RoleCertificate Certificate, string Folder, bool HasLeftToken);
