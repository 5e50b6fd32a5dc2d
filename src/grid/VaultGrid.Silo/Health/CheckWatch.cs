using System.Diagnostics.Metrics;
using Microsoft.Extensions.Options;
using VaultGrid.Grains;
using VaultGrid.Relay;

namespace VaultGrid.Silo.Health;

/// <summary>Turns the grid's checks into metrics. While the checks don't answer, their last findings give way to "unchecked".</summary>
internal sealed class CheckWatch : IJobSource
{
    private const int MostSubjects = 100;

    private static readonly PaymentState[] OpenStates = [.. Enum.GetValues<PaymentState>().Where(state => state < PaymentState.Final)];
    private static readonly ChecksReport Unknown = new([new(CheckLevel.Unchecked, CheckFinding.Grid, "", null) { Check = "all" }]);

    private readonly IGrainFactory _grains;
    private readonly TimeSpan _interval;
    private volatile ChecksReport _report = Unknown;

    public CheckWatch(IGrainFactory grains, IMeterFactory meters, IOptions<GridGrainOptions> options, TimeProvider time)
    {
        (_grains, _interval) = (grains, options.Value.HealthEvery);
        var meter = meters.Create("VaultGrid.Checks");
        meter.CreateObservableGauge(
            "vaultgrid.check.status",
            MeasureChecks,
            description: "What a check found of a subject: 0 ok, 1 unchecked, 2 warning, 3 failed."
        );
        meter.CreateObservableGauge(
            "vaultgrid.payments.open",
            () => MeasurePayments(open => open.Count),
            "{payment}",
            "The payments that have not ended."
        );
        meter.CreateObservableGauge(
            "vaultgrid.payments.oldest",
            () => MeasurePayments(open => (long)(time.GetUtcNow() - open.Oldest).TotalSeconds),
            "s",
            "The time since the oldest payment in a state was ordered."
        );
    }

    public IEnumerable<PeriodicJob> Jobs => [new("checks", _interval, UpdateAsync)];

    private static Measurement<int> Measure(string check, string subject, CheckLevel level) =>
        new((int)level, new KeyValuePair<string, object?>("check", check), new KeyValuePair<string, object?>("subject", subject));

    private async Task UpdateAsync(CancellationToken cancellationToken)
    {
        var report = Unknown;
        try
        {
            report = await _grains.GetGrain<IChecksGrain>(IGridGrain.Key).GetAsync(fresh: false, cancellationToken);
        }
        finally
        {
            _report = report;
        }
    }

    // A series for each subject that isn't ok, the worst first; a check without any has one for the grid.
    private IEnumerable<Measurement<int>> MeasureChecks() =>
        _report
            .Findings.GroupBy(finding => finding.Check)
            .SelectMany(check =>
                check
                    .Where(finding => finding.Status != CheckLevel.Ok)
                    .OrderByDescending(finding => finding.Status)
                    .DistinctBy(finding => finding.Subject)
                    .Take(MostSubjects)
                    .Select(finding => Measure(check.Key, finding.Subject, finding.Status))
                    .DefaultIfEmpty(Measure(check.Key, CheckFinding.Grid, CheckLevel.Ok))
            );

    private IEnumerable<Measurement<long>> MeasurePayments(Func<OpenPayments, long> measure) =>
        from state in OpenStates
        let value = _report.Payments.Where(open => open.State == state).Sum(measure)
        select new Measurement<long>(value, new KeyValuePair<string, object?>("state", state.Name()));
}
