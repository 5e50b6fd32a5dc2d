namespace VaultGrid.Dpk;

/// <summary>What the CAs and the chain say of a certificate, each by itself.</summary>
/// <param name="Id">The entry that was read.</param>
/// <param name="ByAuthorities">Why the certificate doesn't chain; null where it does.</param>
/// <param name="ByRegistry">Why the registry doesn't vouch for its key; null where it does.</param>
public sealed record CertificateVerdict(DeviceId Id, Refusal? ByAuthorities, Refusal? ByRegistry)
{
    /// <summary>True only where both accept.</summary>
    public bool IsAccepted => ByAuthorities is null && ByRegistry is null;
}
