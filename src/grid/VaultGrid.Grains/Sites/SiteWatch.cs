using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Sites;

/// <summary>Pings the other sites from this silo, so that the grid's status and metrics tell of them without waiting for one.</summary>
internal sealed partial class SiteWatch(
    OtherSites sites,
    IGrainFactory grains,
    IOptions<GridGrainOptions> options,
    IMeterFactory meters,
    TimeProvider time,
    ILogger<SiteWatch> logger
) : BackgroundService
{
    // A site has an entry once it was asked; the entry is null if it answered.
    private readonly ConcurrentDictionary<string, string?> _problems = [];

    public ImmutableArray<SiteReport> Reports => [.. sites.All.Select(ReportOf)];

    /// <summary>Pings one site now.</summary>
    public async Task CheckAsync(OtherSite site, CancellationToken cancellationToken)
    {
        var before = _problems.GetValueOrDefault(site.Name);
        var problem = _problems[site.Name] = await PingAsync(site, cancellationToken);
        if (before is null && problem is not null)
            LogUnreachable(logger, site.Name, problem);
        else if (before is not null && problem is null)
            LogReachable(logger, site.Name);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        meters
            .Create("VaultGrid.Bridges")
            .CreateObservableGauge(
                "vaultgrid.site.reachable",
                () => _problems.Select(site => new Measurement<int>(site.Value is null ? 1 : 0, [new("site", site.Key)])),
                description: "1 if another site answered this silo's last ping, else 0."
            );
        return Task.WhenAll(sites.All.Select(site => FollowAsync(site, stoppingToken)));
    }

    private SiteReport ReportOf(OtherSite site)
    {
        var state =
            !_problems.TryGetValue(site.Name, out var problem) ? "unknown"
            : problem is null ? "reachable"
            : "unreachable";
        return new SiteReport(site.Name, site.Clusters, state, problem);
    }

    private async Task FollowAsync(OtherSite site, CancellationToken stoppingToken)
    {
        // Every call over a channel is dear.
        using var timer = new PeriodicTimer(site.Address is null ? options.Value.Sites.CheckEvery : options.Value.CheckEvery, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
            await CheckAsync(site, stoppingToken);
    }

    private async Task<string?> PingAsync(OtherSite site, CancellationToken stoppingToken)
    {
        // A channel is slow without being faulty.
        var patience = site.Address is null ? Timeout.InfiniteTimeSpan : options.Value.SharedKeys.StepTimeout;
        using var timeout = new CancellationTokenSource(patience, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, stoppingToken);
        try
        {
            var enclave = sites.Enclave(grains, new NodeId(site.Clusters[0], 1));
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
