using Microsoft.Extensions.Hosting;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Hosting;

/// <summary>Takes newer revocation lists and a renewed certificate while the host runs: both run out.</summary>
internal sealed class GridRefresh(
    GridConnection connection,
    IOptions<VaultGridOptions> options,
    TimeProvider time,
    ILogger<VaultGridClient> logger
) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (connection.Keys.Verifier is null)
            Log.NoPins(logger);
        while (!stoppingToken.IsCancellationRequested)
        {
            var published = await connection.Unverified.GetAuthoritiesAsync(stoppingToken).ConfigureAwait(false);
            var taken = published
                .Then(file => AuthorityBundle.ParsePem(file.Pem))
                .Then(bundle => connection.Authorities.Take(bundle, time.GetUtcNow()));
            if (taken.Refusal is { } stale)
                Log.NotRefreshed(logger, "revocation lists", stale);

            await Task.Delay(options.Value.RefreshEvery, time, stoppingToken).ConfigureAwait(false);
            if (Renew() is { } unfit)
                Log.NotRefreshed(logger, "certificate", unfit);
        }
    }

    private Refusal? Renew()
    {
        if (!ClientFiles.OpenIdentity(options.Value).Is(out var found, out var refusal))
            return refusal;
        var isNew = !found.Certificate.Equals(connection.Identity.Certificate);
        refusal = isNew ? connection.Identity.Renew(found) : null;
        if (isNew && refusal is null)
            Log.Renewed(logger, found.Certificate.NotAfter);
        else
            found.Dispose();
        return refusal;
    }
}
