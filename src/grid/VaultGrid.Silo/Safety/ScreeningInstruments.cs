using System.Diagnostics.Metrics;
using VaultGrid.Grains;
using VaultGrid.Grains.Screenings;

namespace VaultGrid.Silo.Safety;

/// <summary>Measures how long each key's cases have waited. That also shows a screener that runs and decides nothing.</summary>
internal sealed class ScreeningInstruments
{
    private const int PageSize = 100;

    private readonly IScreeningStore _store;
    private readonly TimeProvider _time;
    private List<(string Key, ScreeningBacklog Backlog)> _backlogs = [];

    public ScreeningInstruments(IMeterFactory meters, IScreeningStore store, TimeProvider time)
    {
        _store = store;
        _time = time;
        var meter = meters.Create("VaultGrid.Screening");
        meter.CreateObservableGauge(
            "vaultgrid.screening.oldest",
            () => Each(backlog => backlog.Oldest),
            "s",
            "The age of a key's oldest case that waits."
        );
        meter.CreateObservableGauge(
            "vaultgrid.screening.silence",
            () => Each(backlog => backlog.Unanswered),
            "s",
            "The age of a key's oldest case that its screener could decide, and has not passed over."
        );
    }

    /// <summary>Reads the cases of the keys that have a name; nobody can decide those of a deleted key.</summary>
    public async Task LookAsync(ILookup<Hash256, string> names, CancellationToken cancellationToken)
    {
        var backlogs = new List<(string, ScreeningBacklog)>();
        foreach (var key in (await _store.ListWaitingKeysAsync(cancellationToken)).Where(names.Contains))
            backlogs.Add((names[key].First(), await BacklogAsync(key, cancellationToken)));
        _backlogs = backlogs;
    }

    private static BacklogCase ViewOf(ScreeningCase one) =>
        new(one.Sheet, one.Screening.Asked, one.Screening.Screeners, one.Screening.Verdicts.Select(verdict => verdict.By));

    private async Task<ScreeningBacklog> BacklogAsync(Hash256 key, CancellationToken cancellationToken)
    {
        var now = _time.GetUtcNow();
        var backlog = new ScreeningBacklog();
        for (var after = ""; ; )
        {
            var page = await _store.ListAsync(key, ScreeningState.Waiting, after, PageSize, now, cancellationToken);
            foreach (var waiting in page.TakeWhile(_ => backlog.Unanswered is null))
            {
                if (backlog.SeemsUnanswered(ViewOf(waiting)))
                    backlog.NoteCleared((await ClearedBehindAsync(waiting)).Select(ViewOf));
                backlog.Add(ViewOf(waiting), now);
            }

            if (backlog.Unanswered is not null || page.Count < PageSize)
                return backlog;
            after = page[^1].Place();
        }

        Task<IReadOnlyList<ScreeningCase>> ClearedBehindAsync(ScreeningCase waiting) =>
            _store.ListAsync(key, ScreeningState.Cleared, waiting.Place(), ScreeningBacklog.LookAhead, now, cancellationToken);
    }

    // The metrics are there on a grid without screeners too.
    private IEnumerable<Measurement<long>> Each(Func<ScreeningBacklog, TimeSpan?> age) =>
        _backlogs
            .GroupBy(one => one.Key, one => (long)age(one.Backlog).GetValueOrDefault().TotalSeconds)
            .Select(ages => new Measurement<long>(ages.Max(), new KeyValuePair<string, object?>("key", ages.Key)))
            .DefaultIfEmpty(new Measurement<long>(0));
}
