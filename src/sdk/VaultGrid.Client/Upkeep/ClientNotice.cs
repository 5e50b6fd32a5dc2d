using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>Something that a client did or found by itself, for a log.</summary>
/// <param name="Kind">Its subject.</param>
/// <param name="Text">One line, in lower case and without a full stop. It may quote a site's words.</param>
public sealed record ClientNotice(ClientNoticeKind Kind, string Text)
{
    /// <summary>True where somebody should look into it.</summary>
    public bool IsWarning => Kind is not (ClientNoticeKind.FileTaken or ClientNoticeKind.SiteServes);

    /// <summary>The warning of a certificate whose end is near or past; null before that.</summary>
    public static ClientNotice? OfEnding(RoleCertificate certificate, DateTimeOffset now)
    {
        var stage = ValidityPeriod.Of(certificate).StageAt(now);
        if (stage == ExpiryStage.Later)
            return null;
        var end = $"{(stage == ExpiryStage.Expired ? "expired" : "expires")} at {certificate.NotAfter:u}";
        var remedy =
            stage == ExpiryStage.Expired
                ? "get the renewed one from the grid's operator, and replace its file"
                : "get the renewed one with 'vaultgrid grid certificate', or from the grid's operator";
        return new ClientNotice(ClientNoticeKind.CertificateEnds, $"the certificate of {certificate.Identity} {end}: {remedy}");
    }
}

/// <summary>The subjects of notices.</summary>
public enum ClientNoticeKind
{
    /// <summary>A renewed certificate or a later Root was taken from its file.</summary>
    FileTaken,

    /// <summary>A file can't be read, or doesn't fit. What was read before stays in use.</summary>
    FileUnfit,

    /// <summary>The client's certificate ends soon, or has. Told once a day.</summary>
    CertificateEnds,

    /// <summary>A site gave no revocation lists, or none that verify. The known ones count until they are overdue.</summary>
    ListsNotRefreshed,

    /// <summary>A site was down, slow or wrong, and is asked last for a while.</summary>
    SiteAvoided,

    /// <summary>Such a site has served again.</summary>
    SiteServes,

    /// <summary>
    /// <see cref="VaultGridClientOptions.LearnedDirectory"/> can't be written, so the next run won't know of later revocations at first.
    /// </summary>
    ListsNotKept,
}
