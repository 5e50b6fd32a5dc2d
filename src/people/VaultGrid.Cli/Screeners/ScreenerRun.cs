using VaultGrid.Cli.Grids;
using VaultGrid.Client;

namespace VaultGrid.Cli.Screeners;

/// <summary>The life of a screener, from its connection to a signal.</summary>
internal sealed class ScreenerRun(Invocation run, ListScreening screening, ScreenerLog log)
{
    private static readonly TimeSpan RefreshEvery = TimeSpan.FromSeconds(30);

    public async Task ServeAsync(IEnumerable<string> keys, string stateDirectory)
    {
        using var door = GridDoor.Open(run);
        var screeners = new List<Screener>();
        foreach (var key in keys.Distinct())
        {
            var screener = await Screener.OpenAsync(door.Grid, door.Identity, key, run.Cancellation).OrEnd();
            screener.JudgesEverySheet = true;
            screener.BookDirectory = Path.Combine(stateDirectory, "sweeps");
            screeners.Add(screener);
        }

        log.OnLists(screening.Current());
        ServiceManager.Notify("READY=1"u8, run.Screen.Progress);

        // One that fails ends all: a process that lives on for some of its keys would not be restarted.
        using var end = CancellationTokenSource.CreateLinkedTokenSource(run.Cancellation);
        Task[] loops = [RefreshAsync(door, end.Token), .. screeners.Select(one => one.RunAsync(JudgeAsync, log.OnTrouble, end.Token))];
        await Task.WhenAny(loops);
        await end.CancelAsync();
        await Task.WhenAll(loops);
    }

    private Task<ScreeningAnswer> JudgeAsync(ScreeningItem item, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var current = screening.Current();
        log.OnLists(current);
        var answer = current.Is(out var lists, out _) ? lists.Judge(item.Sheet) : ScreeningAnswer.Later;
        if (answer != ScreeningAnswer.Later)
            log.OnVerdict(item.Status, answer);
        return Task.FromResult(answer);
    }

    // Also while nothing waits, so that a bad list is told of before it holds up a payment.
    private async Task RefreshAsync(GridDoor door, CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(RefreshEvery, run.Time, cancellationToken);
            log.OnLists(screening.Current());
            await door.RefreshAsync(run);
        }
    }
}
