using Microsoft.Extensions.Options;
using VaultGrid.Grains;
using VaultGrid.Grains.Sites;
using VaultGrid.Model.Certificates;
using VaultGrid.Relay;

namespace VaultGrid.Silo.Gateways;

/// <summary>
/// Fetches from each other site the newer revocation lists of its Cluster CAs, without which this site's enclaves would refuse its holders.
/// A cluster's CA is accepted only if this site's operators have published one for that cluster. Lists of common CAs are accepted only
/// from CAs that certify no others: a list of the Root or the Device CA could revoke a CA whose successor this site doesn't have yet.
/// </summary>
internal sealed partial class SiteRevocations(
    OtherSites sites,
    IRemoteGrids remotes,
    IGrainFactory grains,
    IOptions<GridGrainOptions> options,
    TimeProvider time,
    ILogger<SiteRevocations> logger
) : IJobSource
{
    // Room for over a thousand revoked devices. Every CA bundle carries every list, so operators must publish a longer one by hand.
    private const int LongestList = 64 << 10;

    public IEnumerable<PeriodicJob> Jobs => sites.All.Select(JobOf);

    /// <summary>Fetches one site's newer revocation lists, and publishes them in this grid.</summary>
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
        if (news.Lists.IsEmpty)
            return null;
        var published = await authorities.PublishAsync(new AuthoritiesBundle(news.ToBytes()), cancellationToken);
        return published.Refusal?.ToRefusal();
    }

    /// <summary>The acceptable part of a site's CAs and lists. A future-dated list must wait: it would advance this site's time.</summary>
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

    private PeriodicJob JobOf(OtherSite site)
    {
        RefusalCode? logged = null;
        return new($"site-revocations/{site.Name}", options.Value.Sites.CheckEvery, RunAsync);

        async Task RunAsync(CancellationToken cancellationToken)
        {
            var refusal = await FetchAsync(site, cancellationToken);
            if (refusal is not null && refusal.Code != logged)
                LogUnfetched(logger, site.Name, refusal.Code.Name());
            logged = refusal?.Code;
        }
    }

    [LoggerMessage(EventId = 4841, Level = LogLevel.Warning, Message = "The revocation lists of site {Site} were not taken: {Reason}")]
    private static partial void LogUnfetched(ILogger logger, string site, string reason);
}
