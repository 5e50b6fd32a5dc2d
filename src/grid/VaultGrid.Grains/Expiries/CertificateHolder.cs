using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Expiries;

/// <summary>The certificates of one key, and which of them its holder is known to have.</summary>
/// <param name="Newest">The one that lasts longest.</param>
internal sealed record CertificateHolder(RoleCertificate Newest)
{
    private static readonly TimeSpan RelapseLasts = TimeSpan.FromDays(2);

    /// <summary>An earlier one, while the holder may have only that.</summary>
    public RoleCertificate? Previous { get; init; }

    /// <summary>Since when the holder is known to have the newest.</summary>
    public DateTimeOffset? Confirmed { get; init; }

    /// <summary>When the earlier one was last used in spite of that, as by a second instance of a service.</summary>
    public DateTimeOffset? Relapsed { get; init; }

    /// <summary>True where this grid has ever heard from the holder.</summary>
    public bool WasSeen { get; init; }

    public static CertificateHolder Of(StoredHolder stored) =>
        new(RoleCertificate.Parse(stored.Newest.Span).Value)
        {
            Previous = stored.Previous.IsEmpty ? null : RoleCertificate.Parse(stored.Previous.Span).Value,
            Confirmed = stored.Confirmed,
            Relapsed = stored.Relapsed,
            WasSeen = stored.WasSeen,
        };

    public StoredHolder ToStored() => new(Newest.Der, Previous?.Der ?? default, Confirmed, Relapsed, WasSeen);

    /// <summary>After the CA has told of a certificate.</summary>
    public CertificateHolder Issued(RoleCertificate certificate) =>
        certificate.NotAfter > Newest.NotAfter ? new(certificate) { Previous = Previous ?? Newest, WasSeen = WasSeen } : this;

    /// <summary>After the holder has used one.</summary>
    public CertificateHolder Seen(RoleCertificate certificate, DateTimeOffset now)
    {
        if (certificate.NotAfter > Newest.NotAfter)
            return new(certificate) { Confirmed = now, WasSeen = true };
        if (certificate.NotAfter == Newest.NotAfter)
            return this with { Previous = Relapsed is null ? null : Previous, Confirmed = Confirmed ?? now, WasSeen = true };
        if (Confirmed is not { } confirmed)
            return this with { Previous = Previous ?? certificate, WasSeen = true };

        // The very call that fetched the new certificate was made with the old one, and is reported later.
        var isRelapse = now - confirmed > CertificateSightings.LongestDelay && now >= ValidityPeriod.Of(certificate).SoonFrom;
        return isRelapse ? this with { Previous = certificate, Relapsed = now } : this;
    }

    /// <summary>Without an earlier certificate that no longer counts, or is no longer used.</summary>
    public CertificateHolder Pruned(Predicate<RoleCertificate> isWatched, DateTimeOffset now) =>
        Previous is not null && (!isWatched(Previous) || now - Relapsed > RelapseLasts)
            ? this with
            {
                Previous = null,
                Relapsed = null,
            }
            : this;
}
