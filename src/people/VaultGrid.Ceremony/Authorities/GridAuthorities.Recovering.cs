using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Authorities;

/// <content>A directory that came from a backup learns what its CAs have signed since.</content>
public sealed partial class GridAuthorities
{
    /// <summary>
    /// The CAs that are in force but not in this directory, as one that was added after its backup. Nobody can write their next list.
    /// </summary>
    public IReadOnlyList<CertificateIdentity> MissingAuthorities =>
        [
            .. from issued in Issued.GroupBy(issued => issued.Identity, (_, all) => all.Last())
            where issued.Identity.Role.IsAuthority() && issued.RevokedSince is null
            where !Generations(issued.Identity).Exists(folder => folder.Certificate.Serial == issued.Serial)
            select issued.Identity,
        ];

    /// <summary>
    /// Takes CA certificates, list numbers and revocations from a bundle into the ledgers. Without them the next lists would reuse numbers
    /// or forget revocations, and no enclave would take those.
    /// Only lists of a CA here count, unless it has been replaced and revoked, and nothing is ever taken back.
    /// <c>certificate.untrusted</c>: the bundle has no such list.
    /// </summary>
    /// <returns>The CAs that learned something.</returns>
    public Outcome<IReadOnlyList<CertificateIdentity>> CatchUp(AuthorityBundle published)
    {
        ArgumentNullException.ThrowIfNull(published);
        var own = new List<(AuthorityFolder Folder, RevocationList List)>();
        foreach (var der in published.Lists)
        {
            if (!RevocationList.Parse(der.Span).Is(out var list, out var refusal))
                return refusal;
            if (Folders.FirstOrDefault(folder => list.IsIssuedBy(folder.Certificate)) is { } issuer && WritesLists(issuer))
                own.Add((issuer, list));
        }

        if (own.Count == 0)
            return new Refusal(RefusalCode.CertificateUntrusted, "the bundle has no revocation list of these CAs");
        foreach (var der in published.Certificates)
        {
            if (!RoleCertificate.Parse(der.Span).Is(out var authority, out var refusal))
                return refusal;
            if (authority.Role != CertificateRole.Root)
                Recall(authority);
        }

        var behind = new List<CertificateIdentity>();
        foreach (var (folder, list) in own)
        {
            var ledger = folder.Ledger.CaughtUpWith(list);
            if (ledger != folder.Ledger)
            {
                folder.Record(ledger);
                behind.Add(folder.Certificate.Identity);
            }

            if (list.Number > (folder.List?.Number ?? 0))
                folder.Publish(list);
        }

        return behind;
    }

    // A certificate that was issued after the backup proves itself by the signature of the newest CA.
    private void Recall(RoleCertificate certificate)
    {
        if (
            IssuerOf(certificate.Identity) is not { } folder
            || folder.Ledger.HasIssued(certificate.Serial)
            || !certificate.IsIssuedBy(folder.Certificate)
        )
            return;
        folder.Record(new LedgerEntry.Issued(certificate.Serial, certificate.NotAfter, certificate.Key.Fingerprint, certificate.Identity));
        folder.Keep(certificate);
    }
}
