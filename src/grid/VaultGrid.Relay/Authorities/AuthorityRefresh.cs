namespace VaultGrid.Relay;

/// <summary>
/// Keeps the authorities fresh, from the grid and from the file that the operator may replace, and the relay's own certificate; and thereby
/// knows whether the grid answers. It also tells the grid which certificates are in use.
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
) : BackgroundService
{
    private static readonly TimeSpan SoonAgain = TimeSpan.FromSeconds(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            var refusal = await RefreshAsync(stoppingToken);
            if (refusal is null)
                readiness.GridAnswered(time.GetUtcNow());
            else
                readiness.GridFailed(refusal);

            // Whoever can't serve yet, for want of newer lists perhaps, has them as soon as the grid does.
            var wait = readiness.Check() is null || options.AuthorityRefresh < SoonAgain ? options.AuthorityRefresh : SoonAgain;
            await Task.Delay(wait, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<Refusal?> RefreshAsync(CancellationToken cancellationToken)
    {
        ReadFile();
        renewal.Look();
        if (readiness.Unconnected is { } waiting)
            return waiting;
        try
        {
            var self = new Caller(tls.Identity.Certificate.Identity, Relay: null);
            if ((await provider.For(self).GetAuthoritiesAsync(cancellationToken)).Is(out var file, out var refusal))
            {
                // An air gap has room for few messages.
                if (!RelayAddons.IsBehindAirGap(provider))
                    _ = ReportSightingsAsync(provider.For(self), cancellationToken);
                return intake.Take(file);
            }

            // A new grid has none, and gets its first ones through a relay that is ready.
            return refusal.Code == RefusalCode.ResourceUnknown ? null : refusal;
        }
        catch (Exception failure) when (failure is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            Broken(logger, failure);
            return new Refusal(RefusalCode.GridUnavailable, "the grid could not be asked for its authorities");
        }
    }

    // Not waited for, so that it holds up no list. What doesn't arrive is told with the next refresh.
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

    // A file that is gone or damaged keeps nothing out that the grid has.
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
