namespace VaultGrid.Client;

/// <summary>Certificates of people, clients and relays, whose ends the grid is to announce.</summary>
/// <param name="Certificates">At most 200, DER. Any that the grid's CAs didn't issue, or have revoked, are passed over.</param>
public sealed record CertificateReport(IReadOnlyList<ReadOnlyMemory<byte>> Certificates)
{
    /// <summary>True where their holders have them, so that the certificates before them need no longer be announced.</summary>
    public bool? AreInUse { get; init; }
}

/// <summary>The answer to a <see cref="CertificateReport"/>.</summary>
/// <param name="Waiting">The hashes of those of its keys whose holders are not known to have the renewed certificate.</param>
public sealed record CertificatesTaken(IReadOnlyList<Hash256> Waiting);

/// <summary>The newest certificate of a key. Verify it under your own Root before you use it.</summary>
/// <param name="Certificate">DER.</param>
public sealed record NewestCertificate(ReadOnlyMemory<byte> Certificate);
