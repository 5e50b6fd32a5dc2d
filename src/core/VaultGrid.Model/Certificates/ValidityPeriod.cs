namespace VaultGrid.Model.Certificates;

/// <summary>The time for which something counts, and the one rule for when its end is announced and when it is renewed.</summary>
/// <param name="From">Its first moment.</param>
/// <param name="Until">Its last moment.</param>
public readonly record struct ValidityPeriod(DateTimeOffset From, DateTimeOffset Until)
{
    private static readonly TimeSpan LongestNotice = TimeSpan.FromDays(35);
    private static readonly TimeSpan QuietQuarter = TimeSpan.FromDays(95);
    private static readonly TimeSpan MinQuarterlyLifetime = TimeSpan.FromDays(110);

    /// <summary>35 days, or two fifths of the lifetime if that is less.</summary>
    /// <remarks>What lasts 110 days or more isn't announced in its first 95, so that whoever comes each quarter is never warned.</remarks>
    public TimeSpan Notice
    {
        get
        {
            var lifetime = Until - From;
            var ticks = lifetime < MinQuarterlyLifetime ? lifetime.Ticks / 5 * 2 : (lifetime - QuietQuarter).Ticks;
            return TimeSpan.FromTicks(Math.Clamp(ticks, 0, LongestNotice.Ticks));
        }
    }

    /// <summary>When the announcements begin.</summary>
    public DateTimeOffset SoonFrom => Until - Notice;

    /// <summary>When the routine begins to renew it at the latest: a whole notice before anybody is warned.</summary>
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

    /// <summary>When a routine begins to renew it that has to look so far ahead, because its next visit may be late.</summary>
    /// <remarks>Never in its first fifth, so that a routine that is repeated renews nothing twice.</remarks>
    public DateTimeOffset RenewalAhead(TimeSpan lead)
    {
        var (wanted, earliest) = (Until - lead, From + ((Until - From) / 5));
        var from = wanted < earliest ? earliest : wanted;
        return from < RenewalFrom ? from : RenewalFrom;
    }

    /// <summary>The stage at a moment.</summary>
    public ExpiryStage StageAt(DateTimeOffset now) =>
        now > Until ? ExpiryStage.Expired
        : now >= Until - (Notice / 4) ? ExpiryStage.Urgent
        : now >= SoonFrom ? ExpiryStage.Soon
        : ExpiryStage.Later;
}
