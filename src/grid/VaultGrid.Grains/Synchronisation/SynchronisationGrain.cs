using Microsoft.Extensions.Options;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Authorities;
using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Grains.SharedKeys;

namespace VaultGrid.Grains.Clusters;

/// <summary>
/// Runs synchronisations one at a time. A timer makes the regular checks; a reminder brings the timer back after a silo's death.
/// </summary>
internal sealed partial class SynchronisationGrain(
    AuthoritiesView authorities,
    IRequestHistory history,
    MemberList members,
    SharedKeyDesk shared,
    IOptions<GridGrainOptions> options,
    TimeProvider time,
    ClusterInstruments instruments,
    ILogger<SynchronisationGrain> logger
) : Grain, ISynchronisationGrain, IRemindable
{
    private const int ChecksBetweenIdlePulls = 2;
    private const string Watch = "watch";
    private const int SettledAtOnce = 500;
    private static readonly TimeSpan ReminderPeriod = TimeSpan.FromMinutes(1);

    private readonly StrayShares _strays = new();
    private readonly SharedCall _finding = new();
    private ClusterId _cluster;
    private IGrainTimer? _timer;
    private string _lastProblems = "";
    private bool _pulling;
    private long _checksUntilPull;
    private ulong _auditSize;
    private DateTimeOffset _settled = DateTimeOffset.MinValue;
    private DateTimeOffset _askedSites = DateTimeOffset.MinValue;

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _cluster = ClusterId.Parse(this.GetPrimaryKeyString());
        var period = options.Value.CheckEvery;
        _timer = this.RegisterGrainTimer(CheckAsync, new GrainTimerCreationOptions(period, period) { KeepAlive = true });
        return Task.CompletedTask;
    }

    public async Task WatchAsync(CancellationToken cancellationToken)
    {
        await this.RegisterOrUpdateReminder(Watch, ReminderPeriod, ReminderPeriod, cancellationToken);
        _timer!.Change(TimeSpan.Zero, options.Value.CheckEvery);
    }

    // Being activated is all that the reminder is for; and a period that was changed since takes effect.
    public Task ReceiveReminder(string reminderName, TickStatus status) =>
        GrainFactory.GetGrain<IKeyAuditGrain>(_cluster.ToString()).WatchAsync(CancellationToken.None);

    public async Task<SynchronisationReport> SynchroniseAsync(CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        var run = new ClusterSynchroniser(GrainFactory, authorities, history, members, _cluster);
        var report = await run.RunAsync(cancellationToken);
        await GrainFactory.GetGrain<IClusterGrain>(_cluster.ToString()).ReportAsync(run.Reports, cancellationToken);
        instruments.OnSynchronised(_cluster, report, time.GetElapsedTime(started));
        _ = _finding.RunAsync(() => FindStraysAsync(run.Reports), Freshness.InFlight);
        Tell(report);
        return report;
    }

    private async Task CheckAsync(CancellationToken cancellationToken)
    {
        try
        {
            await SynchroniseAsync(cancellationToken);
            await SettleAsync(cancellationToken);
            _ = PullAuditAsync();
        }
        catch (SiloUnavailableException)
        {
            // This silo is stopping, or another one that was asked: the reminder wakes the grain elsewhere.
        }
        catch (Exception exception) when (exception.MayPass())
        {
            // The next check comes anyway; until then nodes are served as the last one left them.
            LogFailed(logger, exception, _cluster);
        }
    }

    // Requests that nobody asks about expire too, and a deletion that a dying silo left behind goes on. The first round looks at
    // every open request, later ones only at those whose time is up.
    private async Task SettleAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (now.IsWithin(ReminderPeriod, _settled))
            return;
        var first = _settled == DateTimeOffset.MinValue;
        foreach (
            var request in await history.ListOpenAsync(_cluster, first ? DateTimeOffset.MaxValue : now, SettledAtOnce, cancellationToken)
        )
            _ = SettleAsync(request);
        _settled = now;
    }

    // Not waited for: a request that is being carried out may itself wait for a synchronisation.
    private async Task SettleAsync(RequestId request)
    {
        try
        {
            await GrainFactory.GetGrain<IApprovalRequestGrain>(request.ToString()).SettleAsync(CancellationToken.None);
        }
        catch (Exception exception) when (exception.MayPass())
        {
            LogFailed(logger, exception, _cluster);
        }
    }

    // Nor this: after a start every shared key is asked.
    private async Task FindStraysAsync(NodeReports reports)
    {
        try
        {
            await _strays.FindAsync(GrainFactory, reports, time.GetUtcNow(), CancellationToken.None);

            // Only other sites know of a key whose share here is lost, or was never made.
            if (shared.Sites.All.IsEmpty || time.GetUtcNow().IsWithin(shared.SiteOptions.CheckEvery, _askedSites))
                return;
            _askedSites = time.GetUtcNow();
            await new KeyDiscovery(shared, GrainFactory).FindAllAsync(null, CancellationToken.None);
        }
        catch (Exception exception) when (exception.MayPass())
        {
            if (exception is not SiloUnavailableException)
                LogFailed(logger, exception, _cluster);
        }
    }

    // Not waited for either: behind a busy cluster's log there may be much to take in.
    private async Task PullAuditAsync()
    {
        if (_pulling || _checksUntilPull-- > 0)
            return;
        _pulling = true;
        try
        {
            var log = await GrainFactory.GetGrain<IAuditLogGrain>(_cluster.ToString()).PullAsync(CancellationToken.None);
            _checksUntilPull = log.Size == _auditSize ? ChecksBetweenIdlePulls : 0;
            _auditSize = log.Size;
        }
        catch (SiloUnavailableException)
        {
            // This silo is stopping: what is left is taken in by the next.
        }
        catch (Exception exception) when (exception.MayPass() || exception is InvalidOperationException)
        {
            LogFailed(logger, exception, _cluster);
        }
        finally
        {
            _pulling = false;
        }
    }

    private void Tell(SynchronisationReport report)
    {
        foreach (var node in report.Nodes.Where(node => node.Records > 0 || node.KeysCopied.Length > 0))
            LogBrought(logger, node.Node, node.Records, node.KeysCopied.Length);

        // A node that stays down is told once, not at every check.
        var problems = string.Join(
            "; ",
            report.Nodes.Where(node => node.Refusal is not null).Select(node => $"{node.Node} {node.Refusal!.Code}")
        );
        if (problems != _lastProblems)
            LogOutOfStep(logger, _cluster, problems.Length == 0 ? "none any more" : problems);
        _lastProblems = problems;
    }
}
