namespace VaultGrid.Client.Grains;

/// <content>What expires, and the certificates that the grid knows of.</content>
public sealed partial class GrainVaultGrid
{
    /// <inheritdoc/>
    public Task<Outcome<Page<ExpiryStatus>>> ListExpiriesAsync(PageQuery page, CancellationToken cancellationToken) =>
        ListExpiriesAsync(page, seesOwner: _ => true, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<CertificatesTaken>> ReportCertificatesAsync(CertificateReport report, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync<LearnedCertificates, CertificatesTaken>(
            () => Grid.LearnCertificatesAsync(new LearnCertificates([.. report.Certificates], report.AreInUse is true), cancellationToken),
            learned => new CertificatesTaken(learned.Waiting)
        );

    /// <inheritdoc/>
    public Task<Outcome<NewestCertificate>> GetCertificateAsync(Hash256 key, CancellationToken cancellationToken) =>
        GetCertificateAsync(key, owner: null, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<Page<RevokedAdmin>>> ListRevokedAdminsAsync(CancellationToken cancellationToken) =>
        GrainDoor.AskAsync<RevokedKeys, Page<RevokedAdmin>>(
            () => Grid.ListRevokedAdminsAsync(cancellationToken),
            all => new Page<RevokedAdmin>([.. all.Items.Select(revoked => new RevokedAdmin(revoked.Identity, revoked.Key))], null)
        );

    internal Task<Outcome<Page<ExpiryStatus>>> ListExpiriesAsync(
        PageQuery page,
        Predicate<string> seesOwner,
        CancellationToken cancellationToken
    ) =>
        GrainDoor.AskAsync<ExpiryReport, Page<ExpiryStatus>>(
            () => Grid.ListExpiriesAsync(cancellationToken),
            all => Mapping.ToPage(all.Items.Where(expiry => seesOwner(expiry.Owner)).Select(Mapping.ToStatus), page)
        );

    internal Task<Outcome<NewestCertificate>> GetCertificateAsync(Hash256 key, string? owner, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync<FetchedCertificate, NewestCertificate>(
            () => Grid.FetchCertificateAsync(key, owner, cancellationToken),
            fetched => new NewestCertificate(fetched.Certificate)
        );
}
