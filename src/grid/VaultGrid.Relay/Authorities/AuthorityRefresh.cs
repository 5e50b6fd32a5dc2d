namespace VaultGrid.Relay;

/// <summary>
/// Reloads the CAs and revocation lists from the grid and from disk, and the relay's own certificate from disk. The grid's answer decides
/// the relay's readiness. Also reports to the grid which certificates are in use.
/// </summary>
internal sealed partial class AuthorityRefresh(
    RelayOptions options,
    RelayTls tls,
    IVaultGridProvider provider,
    AuthorityIntake intake,
    IdentityRenewal renewal,
    CertificateSightings sightings,
    Readiness readiness,
    TimeProvider time,
    ILogger<AuthorityRefresh> logger
) : IJobSource
{
    // An unready relay may only lack newer revocation lists, so it retries every second.
    public IEnumerable<PeriodicJob> Jobs =>
        [
            new("authority-refresh", options.AuthorityRefresh, RefreshAsync)
            {
                FirstDelay = TimeSpan.Zero,
                RetryDelay = TimeSpan.FromSeconds(1),
                NeedsRetry = () => readiness.Check() is not null,
            },
        ];

    private async Task RefreshAsync(CancellationToken cancellationToken)
    {
        ReadFile();
        renewal.Look();
        try
        {
            var refusal = await FetchAsync(cancellationToken);
            if (refusal is null)
                readiness.GridAnswered(time.GetUtcNow());
            else
                readiness.GridFailed(refusal);
        }
        catch
        {
            readiness.GridFailed(new Refusal(RefusalCode.GridUnavailable, "the grid could not be asked for its authorities"));
            throw;
        }
    }

    private async Task<Refusal?> FetchAsync(CancellationToken cancellationToken)
    {
        if (readiness.Unconnected is { } waiting)
            return waiting;
        var grid = provider.For(new Caller(tls.Identity.Certificate.Identity, Relay: null));
        var authorities = await grid.GetAuthoritiesAsync(cancellationToken);

        // A new grid has no CAs yet, and needs a ready relay to receive them.
        if (!authorities.Is(out var file, out var refusal))
            return refusal.Code == RefusalCode.ResourceUnknown ? null : refusal;

        // Certificates are not reported across an air gap, which has room for few messages.
        if (!RelayAddons.IsBehindAirGap(provider))
            _ = ReportSightingsAsync(grid, cancellationToken);
        return intake.Take(file);
    }

    // The refresh doesn't await this report, which must not delay revocation lists. The next refresh repeats a failed report.
    private async Task ReportSightingsAsync(IVaultGrid grid, CancellationToken cancellationToken)
    {
        sightings.Note(tls.Identity.Certificate, time.GetUtcNow());
        try
        {
            while (sightings.Unreported(time.GetUtcNow()) is { Count: > 0 } seen)
            {
                var report = new CertificateReport([.. seen.Select(each => each.Der)]) { AreInUse = true };
                var taken = await grid.ReportCertificatesAsync(report, cancellationToken);
                if (taken.Refusal?.Code.IsRetriable() is true)
                    return;
                sightings.Reported(seen);
            }
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            Unreported(logger, failure);
        }
    }

    // A missing or damaged file is only logged, so that the grid's revocation lists are still fetched.
    private void ReadFile()
    {
        try
        {
            intake.TakeRoots(IdentityFiles.Read(options.RootFile));
            intake.Take(new AuthorityFile(IdentityFiles.Read(options.AuthoritiesFile)));
        }
        catch (RelayStartException failure)
        {
            Broken(logger, failure);
        }
    }

    [LoggerMessage(EventId = 5203, Level = LogLevel.Warning, Message = "The authorities could not be refreshed")]
    private static partial void Broken(ILogger logger, Exception failure);

    [LoggerMessage(EventId = 5240, Level = LogLevel.Warning, Message = "The grid could not be told which certificates are in use")]
    private static partial void Unreported(ILogger logger, Exception failure);
}
