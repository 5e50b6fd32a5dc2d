using Microsoft.Extensions.Options;
using VaultGrid.Grains;
using VaultGrid.Grains.Sites;
using VaultGrid.Model.Certificates;
using VaultGrid.Relay;

namespace VaultGrid.Silo.Gateways;

/// <summary>
/// Fetches from each other site the newer revocation lists of its Cluster CAs, without which this site's enclaves would refuse its holders.
/// It takes no CA of a cluster that this site's operators haven't published. Of the common CAs that this site knows it takes the lists of
/// those that certify no CAs: a list of the Root or the Device CA could end a CA whose successor this site doesn't have yet.
/// </summary>
internal sealed partial class SiteRevocations(
    OtherSites sites,
    IRemoteGrids remotes,
    IGrainFactory grains,
    IOptions<GridGrainOptions> options,
    TimeProvider time,
    ILogger<SiteRevocations> logger
) : BackgroundService
{
    // Over a thousand revoked devices. Every list travels with each bundle, so a longer one is left to this site's operators.
    private const int LongestList = 64 << 10;

    /// <summary>Fetches and publishes one site's.</summary>
    public async Task<Refusal?> FetchAsync(OtherSite site, CancellationToken cancellationToken)
    {
        var authorities = grains.GetGrain<IAuthoritiesGrain>(IGridGrain.Key);
        var stored = (await authorities.GetAsync(cancellationToken)).ToOutcome();
        if (!stored.Then(set => TrustedAuthorities.Restore(set.Bundle.Span)).Is(out var known, out var refusal))
            return refusal;
        var told = await remotes.Of(site.Clusters[0])!.GetAuthoritiesAsync(cancellationToken);
        if (!told.Then(file => AuthorityBundle.ParsePem(file.Pem)).Is(out var offered, out refusal))
            return refusal;

        var news = NewsIn(offered, site, known, time.GetUtcNow());
        return news.Lists.IsEmpty
            ? null
            : (await authorities.PublishAsync(new AuthoritiesBundle(news.ToBytes()), cancellationToken)).Refusal?.ToRefusal();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(sites.All.Select(site => FollowAsync(site, stoppingToken)));

    /// <summary>What is taken of a site's bundle. A list that is dated ahead waits: it would move this site's time.</summary>
    internal static AuthorityBundle NewsIn(AuthorityBundle offered, OtherSite site, TrustedAuthorities known, DateTimeOffset now)
    {
        var issuers = offered
            .Certificates.Select(der => RoleCertificate.Parse(der.Span).Is(out var certificate, out _) ? certificate : null)
            .OfType<RoleCertificate>()
            .Where(issuer => site.Clusters.Any(cluster => issuer.Identity == CertificateIdentity.ClusterAuthority(cluster)))
            .Where(issuer => known.Authorities.Any(published => published.Identity == issuer.Identity))
            .ToList();
        var signers = issuers.Concat(known.Authorities.Where(IsCommon)).ToList();
        var lists = offered.Lists.RemoveAll(der =>
            der.Length > LongestList
            || !RevocationList.Parse(der.Span).Is(out var list, out _)
            || list.ThisUpdate > now
            || !signers.Exists(issuer => list.IsIssuedBy(issuer) && !(known.ListOf(issuer)?.Number >= list.Number))
        );
        return new AuthorityBundle([.. issuers.Select(issuer => issuer.Der)], lists);

        static bool IsCommon(RoleCertificate authority) =>
            authority.Role is CertificateRole.AdminCa or CertificateRole.OperatorCa or CertificateRole.RelayCa;
    }

    private async Task FollowAsync(OtherSite site, CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(options.Value.Sites.CheckEvery, time);
        RefusalCode? logged = null;
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                var code = (await FetchAsync(site, stoppingToken))?.Code;
                if (code is { } failed && code != logged)
                    LogUnfetched(logger, site.Name, failed.Name());
                logged = code;
            }
            catch (Exception exception) when (exception.MayPass())
            {
                LogUnfetched(logger, site.Name, exception.Message);
            }
        }
    }

    [LoggerMessage(EventId = 4841, Level = LogLevel.Warning, Message = "The revocation lists of site {Site} were not taken: {Reason}")]
    private static partial void LogUnfetched(ILogger logger, string site, string reason);
}
