using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Authorities;

/// <summary>The newest certificate of a key that is not revoked.</summary>
/// <param name="Certificate">The certificate.</param>
/// <param name="Previous">The one that it renewed, while its holder may still have only that.</param>
/// <param name="Renewal">What the routine does with it now.</param>
public sealed record CurrentCertificate(RoleCertificate Certificate, RoleCertificate? Previous, Renewal Renewal);

/// <summary>What the routine does with a certificate.</summary>
public enum Renewal
{
    /// <summary>Nothing yet.</summary>
    NotDue,

    /// <summary>It renews it.</summary>
    Due,

    /// <summary>It was told to let it expire.</summary>
    Lapses,

    /// <summary>Its node has a later key, or a later certificate of its key was revoked as superseded.</summary>
    Superseded,

    /// <summary>It has expired. Only a person can say whether its holder is still there.</summary>
    Expired,

    /// <summary>It ends with its CA, so that a renewal would last no longer.</summary>
    EndsWithIssuer,
}
