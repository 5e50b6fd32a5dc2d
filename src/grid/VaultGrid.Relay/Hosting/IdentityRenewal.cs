namespace VaultGrid.Relay;

/// <summary>
/// Takes a renewed certificate of the relay from its files while it runs. Files that don't fit each other, half-written perhaps, change
/// nothing.
/// </summary>
internal sealed partial class IdentityRenewal(RelayOptions options, RelayTls tls, TimeProvider time, ILogger<IdentityRenewal> logger)
{
    private string? _told;
    private string? _warned;

    /// <summary>Looks whether another certificate lies there than the one in use.</summary>
    public void Look()
    {
        var fault = Fault();

        // Each reason once, not at every refresh.
        if (fault is not null && fault != _told)
            Refused(logger, fault, tls.Identity.Certificate.NotAfter);
        if (tls.Identity.Warning is { } warning && warning != _warned)
            Unprotected(logger, warning);
        (_told, _warned) = (fault, tls.Identity.Warning);
    }

    private string? Fault()
    {
        try
        {
            if (IdentityFiles.Certificate(options).Equals(tls.Identity.Certificate))
                return null;
            var renewed = IdentityFiles.Open(options, tls.Authorities, time);
            if (tls.Identity.Renew(renewed) is { } refusal)
            {
                renewed.Dispose();
                return refusal.ToString();
            }

            Took(logger, tls.Identity.Certificate, tls.Identity.Certificate.NotAfter);
            return null;
        }
        catch (RelayStartException failure)
        {
            return failure.Message;
        }
    }

    [LoggerMessage(
        EventId = 5205,
        Level = LogLevel.Information,
        Message = "Took the renewed certificate {Certificate}, valid to {NotAfter:u}"
    )]
    private static partial void Took(ILogger logger, RoleCertificate certificate, DateTimeOffset notAfter);

    [LoggerMessage(
        EventId = 5206,
        Level = LogLevel.Warning,
        Message = "The certificate in the relay's files is not taken: {Reason}; the one in use is valid to {NotAfter:u}"
    )]
    private static partial void Refused(ILogger logger, string reason, DateTimeOffset notAfter);

    [LoggerMessage(EventId = 5219, Level = LogLevel.Warning, Message = "The relay's key is taken, but {Warning}")]
    private static partial void Unprotected(ILogger logger, string warning);
}
