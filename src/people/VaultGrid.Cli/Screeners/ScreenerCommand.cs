using VaultGrid.Client;

namespace VaultGrid.Cli.Screeners;

internal sealed class ScreenerCommand()
    : LeafCommand(
        "screener",
        "Screen payments and deposits against sanctions lists in files",
        "vaultgrid screener exchange 1/sol --list SDN.XML --list own.txt\nvaultgrid screener --check --list SDN.XML"
    )
{
    private readonly Argument<string[]> _keys = Inputs.Argument<string[]>(
        "KEY",
        "The keys to screen, each as CLUSTER/NAME or by one of its accounts",
        ArgumentArity.ZeroOrMore
    );
    private readonly Option<string[]> _lists = Inputs.Required<string[]>(
        "--list FILE",
        "OFAC's XML or CSV, or any text with addresses; repeat for more. A file is read again when it changes"
    );
    private readonly Option<TimeSpan?> _maxAge = Inputs.Span("--max-age", "Clear nothing on a file that is older [default: 7d]");
    private readonly Option<string?> _state = Inputs.Optional(
        "--state DIR",
        "Where the lists' sizes and the cleared sweeps are kept [default: ~/.local/state/vaultgrid/screener]"
    );
    private readonly Option<bool> _check = Inputs.Flag("--check", "Only say whether the lists are fit; calls no grid, and writes nothing");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var options = OptionsOf(run);
        if (!options.IsDryRun && run.Get(_keys) is [])
            throw CommandEndedException.Usage("no key is named", "name a key or an account, or give --check");
        var paths = run.Get(_lists);
        var screening = new ListScreening(paths, options);
        var lists = screening.Current().OrEnd();
        var log = new ScreenerLog(run.Screen, paths);
        if (options.IsDryRun)
            return log.ReportOf(lists);

        try
        {
            await new ScreenerRun(run, screening, log).ServeAsync(run.Get(_keys), options.StateDirectory);
        }
        catch (OperationCanceledException) when (run.Cancellation.IsCancellationRequested)
        {
            run.Screen.Progress("stopped");
        }

        return Report.ShownAlready;
    }

    private ListScreeningOptions OptionsOf(Invocation run)
    {
        var usual = new ListScreeningOptions();
        return new ListScreeningOptions
        {
            MaxAge = run.Get(_maxAge) ?? usual.MaxAge,
            StateDirectory = run.Get(_state) ?? usual.StateDirectory,
            IsDryRun = run.Get(_check),
            Time = run.Time,
        };
    }
}
