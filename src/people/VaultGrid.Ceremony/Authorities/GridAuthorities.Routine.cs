using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Authorities;

/// <content>What the routine goes by (docs/operate/routine.md).</content>
public sealed partial class GridAuthorities
{
    /// <summary>
    /// The CAs that are not revoked, and whose keys are at hand or on a token. The others are another site's, or in a safe.
    /// </summary>
    public IReadOnlyList<RoleCertificate> AuthoritiesAtHand =>
        [.. Authorities.Where(ca => Folder(ca.Identity) is { HasKey: true } folder && EndedSince(folder) is null)];

    /// <summary>False for a directory that was made without lifetimes for its lists, and was never given any.</summary>
    public bool HasListLifetimes => AuthoritiesAtHand.All(ca => Folder(ca.Identity)!.ListLifetime is not null);

    /// <summary>The longest time until the next visit: after it, the first of the lists that are signed here is overdue.</summary>
    public TimeSpan MaxVisitInterval =>
        AuthoritiesAtHand
            .Where(ca => ca.Role != CertificateRole.Root)
            .Select(ca => _options.ListLifetime ?? Folder(ca.Identity)!.ListLifetime ?? _options.ListValidity)
            .DefaultIfEmpty()
            .Min();

    /// <summary>True where a certificate's end could be announced before the next visit.</summary>
    public bool IsDue(RoleCertificate certificate) => IsDue(certificate, MaxVisitInterval);

    /// <summary>
    /// The certificates of all holders under <see cref="AuthoritiesAtHand"/>. Those that were meant to end are left out after a while.
    /// </summary>
    public IReadOnlyList<CurrentCertificate> Current() =>
        [.. AuthoritiesAtHand.SelectMany(CurrentUnder).OrderBy(current => current.Certificate.Identity.Uri, StringComparer.Ordinal)];

    /// <summary>
    /// One certificate of each administrator's key that has none left, by which a grid can tell who can't approve any more.
    /// </summary>
    public IReadOnlyList<RoleCertificate> RevokedAdmins() =>
        [
            .. AuthoritiesAtHand
                .Where(authority => authority.Role == CertificateRole.AdminCa)
                .SelectMany(IssuedUnder)
                .Where(each => each.Role == CertificateRole.Admin)
                .GroupBy(each => each.Key)
                .Where(ofKey => ofKey.All(each => RevocationOf(each) is not null))
                .Select(ofKey => ofKey.Last()),
        ];

    /// <summary>Keeps the routine from renewing one of <see cref="Current"/>. <see cref="Renew"/> still can, which undoes this.</summary>
    public void LetLapse(CurrentCertificate current)
    {
        ArgumentNullException.ThrowIfNull(current);
        IssuerOf(current.Certificate)!.LetLapse(current.Certificate.Serial);
    }

    private List<RoleCertificate> IssuedUnder(RoleCertificate authority)
    {
        var issued =
            from folder in Generations(authority.Identity)
            where EndedSince(folder) is null
            from entry in folder.Ledger.Issued
            where !entry.Identity.Role.IsAuthority()
            orderby entry.NotAfter
            select folder.Kept(entry.Serial);

        // A crash may have left an entry without its certificate.
        return [.. issued.OfType<RoleCertificate>()];
    }

    private List<CurrentCertificate> CurrentUnder(RoleCertificate authority)
    {
        var all = IssuedUnder(authority);
        var visitInterval = MaxVisitInterval;
        var counting = all.FindAll(each => RevocationOf(each) is null);
        return
        [
            .. counting
                .GroupBy(each => each.Key, (_, ofKey) => CurrentOf(ofKey.Last(), ofKey.SkipLast(1).LastOrDefault()))
                .Where(current => current.Renewal == Renewal.Expired || Now < ValidityPeriod.Of(current.Certificate).ForgottenFrom),
        ];

        CurrentCertificate CurrentOf(RoleCertificate newest, RoleCertificate? previous) =>
            new(
                newest,
                previous is not null && MayStillHold(previous, newest) ? previous : null,
                RenewalOf(newest, authority, visitInterval, IsSuperseded(newest))
            );

        // After a late renewal its holder has as long to fetch it as after an expiry.
        bool MayStillHold(RoleCertificate previous, RoleCertificate newest) =>
            ValidityPeriod.Of(previous) is var period && (Now < period.ForgottenFrom || Now < newest.NotBefore + period.Notice);

        // People and clients may have several keys. A node has one.
        bool IsSuperseded(RoleCertificate newest) =>
            !newest.Equals(all.FindLast(each => each.Key.Equals(newest.Key)))
            || (newest.Identity.Node is not null && !newest.Equals(counting.FindLast(each => each.Identity == newest.Identity)));
    }

    private bool IsDue(RoleCertificate certificate, TimeSpan visitInterval)
    {
        var period = ValidityPeriod.Of(certificate);
        return Now >= period.RenewalAhead(visitInterval + period.Notice);
    }

    private Renewal RenewalOf(RoleCertificate certificate, RoleCertificate authority, TimeSpan visitInterval, bool isSuperseded) =>
        !IsDue(certificate, visitInterval) ? Renewal.NotDue
        : IssuerOf(certificate)!.Lapses(certificate.Serial) ? Renewal.Lapses
        : isSuperseded ? Renewal.Superseded
        : Now > certificate.NotAfter ? Renewal.Expired
        : certificate.NotAfter >= authority.NotAfter ? Renewal.EndsWithIssuer
        : Renewal.Due;
}
