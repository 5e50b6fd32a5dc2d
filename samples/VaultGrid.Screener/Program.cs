using System.CommandLine;
using VaultGrid.Client;
using VaultGrid.Model;
using VaultGrid.Samples;

var account = new Argument<string>("ACCOUNT")
{
    Description = "An account of the key whose payments and deposits are screened, or the key as CLUSTER/NAME",
};
var file = new Argument<string>("LIST") { Description = "A text file with the addresses to refuse; it is read again when it changes" };
var maxAge = new Option<ushort>("--max-age")
{
    Description = "Clear nothing on a list that is more days old",
    DefaultValueFactory = _ => (ushort)new ListScreeningOptions().MaxAge.Days,
};
var command = new RootCommand("Screens against a list in a file. The variables of the command line name the grid and the screener.")
{
    account,
    file,
    maxAge,
};
command.SetAction(
    (given, stop) =>
        SampleProgram.RunAsync(
            async (grid, identity, _) =>
            {
                var options = new ListScreeningOptions { MaxAge = TimeSpan.FromDays(given.GetValue(maxAge)) };
                var keepsState = TryCreate(options.StateDirectory);
                var list = new ListScreening([given.GetRequiredValue(file)], options with { IsDryRun = !keepsState });
                var first = list.Current().OrThrow();
                foreach (var warning in first.Lists[0].Warnings)
                    await Console.Error.WriteLineAsync($"warning: {warning}");
                var screener = (await Screener.OpenAsync(grid, identity, given.GetRequiredValue(account), stop)).OrThrow();
                screener.JudgesEverySheet = true;
                screener.BookDirectory = keepsState ? Path.Combine(options.StateDirectory, "sweeps") : null;
                Console.WriteLine($"screening against {first.Count} addresses; Ctrl-C stops it");
                await screener
                    .RunAsync(
                        (item, _) => Task.FromResult(Judge(item, list)),
                        trouble => Console.Error.WriteLine($"warning: {trouble.Detail}"),
                        stop
                    )
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        )
);
return await command.Parse(args).InvokeAsync();

// This is where a provider is asked, or a travel-rule exchange takes place.
static ScreeningAnswer Judge(ScreeningItem item, ListScreening list)
{
    // An exception is no verdict: the case waits until the list is fit again.
    var lists = list.Current().OrThrow();
    var answer = lists.Judge(item.Sheet);

    // A key may have no reviewer, and a payment that waits can hold up those behind it.
    if (answer == ScreeningAnswer.Later && item.Sheet.Kind != SheetKind.Deposit)
        answer = ScreeningAnswer.Refuse($"nobody can tell whom it pays (list {lists.Name})");
    if (answer != ScreeningAnswer.Later)
        Console.WriteLine($"{item.Status.Payment ?? item.Status.Deposit?.Id ?? $"{item.Status.RequestId}"}: {answer}");
    return answer;
}

// A service's user may have no home.
static bool TryCreate(string directory)
{
    try
    {
        Directory.CreateDirectory(directory);
        return true;
    }
    catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
    {
        Console.Error.WriteLine($"warning: a restart forgets the list's size and the cleared sweeps; set XDG_STATE_HOME ({fault.Message})");
        return false;
    }
}
