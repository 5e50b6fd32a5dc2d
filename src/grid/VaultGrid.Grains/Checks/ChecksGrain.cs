using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Concurrency;
using VaultGrid.Grains.Hosts;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Checks;

/// <summary>
/// Runs all checks side by side. It stores nothing, so it works without the database; after a restart, standstills and disks' growth are
/// measured anew.
/// </summary>
[Reentrant]
internal sealed partial class ChecksGrain(
    IWalletStore store,
    HostSurvey hosts,
    IOptions<GridGrainOptions> options,
    TimeProvider time,
    ILogger<ChecksGrain> logger
) : Grain, IChecksGrain
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    // The one list. Each check also needs a row in the doctor's list, and an alert.
    private static readonly Type[] Kinds =
    [
        typeof(BlockCheck),
        typeof(WalletCheck),
        typeof(OverduePaymentCheck),
        typeof(DepositCheck),
        typeof(OverdueSweepCheck),
        typeof(WebhookCheck),
        typeof(SiloCheck),
        typeof(JobCheck),
        typeof(DiskCheck),
    ];

    private readonly SharedCall<ChecksReport> _round = new();

    private IGridCheck[] Checks =>
        field ??= [.. Kinds.Select(kind => (IGridCheck)ActivatorUtilities.CreateInstance(ServiceProvider, kind))];

    public Task<ChecksReport> GetAsync(bool fresh, CancellationToken cancellationToken)
    {
        var freshness = fresh ? Freshness.StartedAfterNow : Freshness.NoOlderThan(options.Value.HealthEvery, time);
        return _round.RunAsync(() => RunRoundAsync(fresh), freshness);
    }

    private async Task<ChecksReport> RunRoundAsync(bool isFresh)
    {
        var round = new CheckRound(isFresh, store.AllAccountsAsync().ToListAsync().AsTask(), hosts.TakeAsync(CancellationToken.None));
        var found = await Task.WhenAll(Checks.Select(check => RunAsync(check, round)));
        return new ChecksReport([.. found.SelectMany(findings => findings)]) { Payments = round.Payments };
    }

    private async Task<List<CheckFinding>> RunAsync(IGridCheck check, CheckRound round)
    {
        List<CheckFinding> found;
        try
        {
            var findings = await check.RunAsync(round).WaitAsync(Patience, time);
            found = [.. findings.DefaultIfEmpty(Findings.Ok(CheckFinding.Grid, "nothing that this applies to"))];
        }
        catch (Exception fault) when (fault.MayPass())
        {
            found =
            [
                Findings.Unchecked(CheckFinding.Grid, "the database or a silo doesn't answer", "check the database, and the silos' logs"),
            ];
        }
        catch (Exception fault) when (fault is not OperationCanceledException)
        {
            // A fault of one check hides no other's findings.
            LogFault(logger, fault, check.Name);
            found = [Findings.Unchecked(CheckFinding.Grid, "the check has failed to run", "search the silos' logs for event 7371")];
        }

        return found.ConvertAll(finding => finding with { Check = check.Name });
    }

    [LoggerMessage(EventId = 7371, Level = LogLevel.Error, Message = "The check {Check} has failed to run")]
    private static partial void LogFault(ILogger logger, Exception exception, string check);
}
