using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Microsoft.Extensions.Options;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Sites;

/// <summary>Keeps the result of this silo's last ping of each other site, so that status and metrics never wait for a site.</summary>
public sealed partial class SiteWatch
{
    // Why each site's last ping failed: null if the site answered, and no entry before its first ping.
    private readonly ConcurrentDictionary<string, string?> _problems = [];
    private readonly OtherSites _sites;
    private readonly IGrainFactory _grains;
    private readonly GridGrainOptions _options;
    private readonly TimeProvider _time;
    private readonly ILogger<SiteWatch> _logger;

    public SiteWatch(
        OtherSites sites,
        IGrainFactory grains,
        IOptions<GridGrainOptions> options,
        IMeterFactory meters,
        TimeProvider time,
        ILogger<SiteWatch> logger
    )
    {
        (_sites, _grains, _options, _time, _logger) = (sites, grains, options.Value, time, logger);
        meters
            .Create("VaultGrid.Bridges")
            .CreateObservableGauge(
                "vaultgrid.site.reachable",
                () => _problems.Select(site => new Measurement<int>(site.Value is null ? 1 : 0, [new("site", site.Key)])),
                description: "1 if another site answered this silo's last ping, else 0."
            );
    }

    public ImmutableArray<SiteReport> Reports => [.. _sites.All.Select(ReportOf)];

    /// <summary>Pings one site now.</summary>
    public async Task CheckAsync(OtherSite site, CancellationToken cancellationToken)
    {
        var before = _problems.GetValueOrDefault(site.Name);
        var problem = _problems[site.Name] = await PingAsync(site, cancellationToken);
        if (before is null && problem is not null)
            LogUnreachable(_logger, site.Name, problem);
        else if (before is not null && problem is null)
            LogReachable(_logger, site.Name);
    }

    private SiteReport ReportOf(OtherSite site)
    {
        var state =
            !_problems.TryGetValue(site.Name, out var problem) ? "unknown"
            : problem is null ? "reachable"
            : "unreachable";
        return new SiteReport(site.Name, site.Clusters, state, problem);
    }

    private async Task<string?> PingAsync(OtherSite site, CancellationToken stoppingToken)
    {
        // A site behind an air-gap channel gets no timeout: it is slow even when healthy.
        var patience = site.Address is null ? Timeout.InfiniteTimeSpan : _options.SharedKeys.StepTimeout;
        using var timeout = new CancellationTokenSource(patience, _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, stoppingToken);
        try
        {
            var enclave = _sites.Enclave(_grains, new NodeId(site.Clusters[0], 1));
            return (await enclave.AskAsync(new PingCall(), either.Token)).Refusal?.Detail;
        }
        catch (OperationCanceledException) when (!stoppingToken.IsCancellationRequested)
        {
            return $"site '{site.Name}' did not answer in time";
        }
    }

    [LoggerMessage(EventId = 4851, Level = LogLevel.Warning, Message = "Site {Site} is unreachable: {Problem}")]
    private static partial void LogUnreachable(ILogger logger, string site, string problem);

    [LoggerMessage(EventId = 4852, Level = LogLevel.Information, Message = "Site {Site} is reachable again")]
    private static partial void LogReachable(ILogger logger, string site);
}
