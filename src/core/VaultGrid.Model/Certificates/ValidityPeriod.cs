namespace VaultGrid.Model.Certificates;

/// <summary>The time for which something counts, and the one rule for when its end is announced and when it is renewed.</summary>
/// <param name="From">Its first moment.</param>
/// <param name="Until">Its last moment.</param>
public readonly record struct ValidityPeriod(DateTimeOffset From, DateTimeOffset Until)
{
    private static readonly TimeSpan LongestNotice = TimeSpan.FromDays(35);

    /// <summary>35 days, or two fifths of the lifetime if that is less.</summary>
    /// <remarks>The promise is 30 days or a third. The rest is for whoever looks only now and then.</remarks>
    public TimeSpan Notice => TimeSpan.FromTicks(Math.Clamp((Until - From).Ticks / 5 * 2, 0, LongestNotice.Ticks));

    /// <summary>When the announcements begin.</summary>
    public DateTimeOffset SoonFrom => Until - Notice;

    /// <summary>When the routine begins to renew it: a whole notice before anybody is warned.</summary>
    public DateTimeOffset RenewalFrom => SoonFrom - Notice;

    /// <summary>When the announcements end, also of what nobody has renewed.</summary>
    public DateTimeOffset ForgottenFrom => Until + Notice;

    /// <summary>A certificate's period.</summary>
    public static ValidityPeriod Of(RoleCertificate certificate)
    {
        ArgumentNullException.ThrowIfNull(certificate);
        return new(certificate.NotBefore, certificate.NotAfter);
    }

    /// <summary>The period until a revocation list is overdue.</summary>
    public static ValidityPeriod Of(RevocationList list)
    {
        ArgumentNullException.ThrowIfNull(list);
        return new(list.ThisUpdate, list.NextUpdate);
    }

    /// <summary>The stage at a moment.</summary>
    public ExpiryStage StageAt(DateTimeOffset now) =>
        now > Until ? ExpiryStage.Expired
        : now >= Until - (Notice / 4) ? ExpiryStage.Urgent
        : now >= SoonFrom ? ExpiryStage.Soon
        : ExpiryStage.Later;
}
