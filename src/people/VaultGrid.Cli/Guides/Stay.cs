namespace VaultGrid.Cli.Guides;

/// <summary>
/// A participant's sitting with <c>--stay</c>: one turn after another, each like a run of its own with all its checks. Only what was typed
/// is kept between them, and only in memory.
/// </summary>
internal sealed class Stay(Invocation run, GuideOptions options, Func<Turn, Task> takeTurn)
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan RetryEvery = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxIdle = TimeSpan.FromHours(1);

    private readonly Dictionary<string, string> _matched = [];
    private string? _shown;

    // By the wall clock, which also counts the time that a laptop sleeps.
    private DateTimeOffset _lastWork = run.Now;

    private string Folder => run.Get(options.Folder);

    // On a stick that has gone to somebody else. At the start, a missing folder is a mistake.
    private bool IsAway => _shown is not null && !File.Exists(Path.Combine(Folder, Places.SharedFolder.DescriptionFile));

    public async Task<Report> RunAsync()
    {
        _ = run.Need(options.As, "it says who stays");
        while (run.Now - _lastWork < MaxIdle)
        {
            try
            {
                if (IsAway)
                    ShowAway();
                else if (await TakeTurnAsync() is { } last)
                    return last;
            }
            catch (Exception fault) when (fault is CommandEndedException or IOException && IsAway)
            {
                ShowAway();
            }

            await AwaitChangeAsync();
        }

        throw new CommandEndedException(
            ExitCode.Refused,
            "cancelled",
            "you had no turn for an hour, so your key is locked again",
            "run this again"
        );
    }

    /// <summary>Null while the sitting goes on.</summary>
    private async Task<Report?> TakeTurnAsync()
    {
        using var again = new Invocation(run);
        var turn = new Turn(again, options, _matched);
        await takeTurn(turn);
        if (turn.HasWorked)
            _lastWork = run.Now;

        var state = $"{turn.Said.Json["next"]} {turn.Said.Json["waiting"]}";
        var isNews = turn.HasWorked || state != _shown;
        _shown = state;
        if (isNews)
            Show(turn.Said);
        if (turn.Sequel is { } sequel)
            return await again.CallAsync(sequel);
        if (!turn.HasPartLeft)
            return Report.ShownAlready;
        if (isNews)
            run.Screen.Progress("staying for your next turn; Ctrl-C leaves");
        return null;
    }

    private void Show(Report said)
    {
        if (run.Screen.Json)
            run.Screen.ShowLine(said.Json, "");
        else
            run.Screen.Show(said);
    }

    private void ShowAway()
    {
        var away = $"waiting for {Folder} to come back";
        if (_shown != away)
            run.Screen.Progress(away);
        _shown = away;
    }

    // Every write to the folder is a rename, which changes the folder's time.
    private async Task AwaitChangeAsync()
    {
        var started = run.Time.GetTimestamp();
        var before = Directory.GetLastWriteTimeUtc(Folder);
        do
        {
            await Task.Delay(LookEvery, run.Time, run.Cancellation);
        } while (Directory.GetLastWriteTimeUtc(Folder) == before && run.Time.GetElapsedTime(started) < RetryEvery);
    }
}
