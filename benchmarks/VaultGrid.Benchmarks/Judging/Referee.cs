namespace VaultGrid.Benchmarks;

/// <summary>Decides which measurements count: none that others disturbed, and none with a row that beats its limit.</summary>
/// <param name="tolerated">The part of all processors that others may use. Null lets everything count, for a quick run.</param>
/// <param name="watch">Runs some work, and returns the part that others used meanwhile.</param>
internal sealed class Referee(double? tolerated, Func<Func<Task>, Task<double>> watch)
{
    public const int UsualPercent = 10;

    private const int Attempts = 3;
    private const int Looks = 15;

    private static readonly TimeSpan Look = TimeSpan.FromSeconds(2);

    private readonly List<string> _notes = [];
    private double _busiest;

    /// <summary>True if something failed or never counted.</summary>
    public bool HasDropped { get; private set; }

    /// <summary>Waits half a minute at most for others to leave the processors alone.</summary>
    public async Task RequireIdleAsync(CancellationToken cancellationToken)
    {
        if (tolerated is null)
            return;
        for (var look = 1; ; look++)
        {
            var others = await watch(() => Task.Delay(Look, cancellationToken));
            if (others <= tolerated)
                return;
            if (look == Looks)
                throw new BenchmarkException($"the machine is busy: others use {others:P0} of the processors, and may use {tolerated:P0}");
        }
    }

    /// <summary>Measures until an attempt counts; null if none did, or if one failed.</summary>
    public async Task<T?> MeasureAsync<T>(
        string name,
        Func<Task<T>> measure,
        Func<T, IEnumerable<Row>> rowsOf,
        CancellationToken cancellationToken
    )
        where T : class
    {
        try
        {
            for (var attempt = 1; ; attempt++)
            {
                T? result = null;
                var others = await watch(async () => result = await measure());
                if (Objection(others, rowsOf(result!)) is not { } objection)
                {
                    _busiest = Math.Max(_busiest, others);
                    return result;
                }

                if (attempt == Attempts)
                    throw new BenchmarkException(objection);
                Note($"Repeating {name}: {objection}.");
                await RequireIdleAsync(cancellationToken);
            }
        }
        catch (BenchmarkException failure)
        {
            Drop(name, failure.Message);
            return null;
        }
    }

    public void Drop(string name, string reason)
    {
        HasDropped = true;
        Note($"Dropped {name}: {reason}.");
    }

    public void Note(string sentence)
    {
        _notes.Add(sentence);
        Progress.Say(sentence);
    }

    /// <summary>What a reader of the results must know, a sentence to a line.</summary>
    public string Summary() => string.Join('\n', [$"Others used at most {_busiest:P0} of the processors.", .. _notes, ""]);

    private string? Objection(double others, IEnumerable<Row> rows)
    {
        if (tolerated is null)
            return null;
        if (others > tolerated)
            return $"others used {others:P0} of the processors";
        return rows.FirstOrDefault(row => row.BeatsLimit) is { } beating ? $"a row beat its limit: {beating}" : null;
    }
}
