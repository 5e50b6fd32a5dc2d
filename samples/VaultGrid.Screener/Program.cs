using System.CommandLine;
using VaultGrid.Client;
using VaultGrid.ListScreener;
using VaultGrid.Model;
using VaultGrid.Samples;

var account = new Argument<string>("ACCOUNT")
{
    Description = "An account of the key whose payments and deposits are screened, or the key as CLUSTER/NAME",
};
var file = new Argument<string>("LIST") { Description = "A text file with the addresses to refuse; it is read again when it changes" };
var command = new RootCommand("Screens against a list in a file. The variables of the command line name the grid and the screener.")
{
    account,
    file,
};
command.SetAction(
    (given, stop) =>
        SampleProgram.RunAsync(
            async (grid, identity, _) =>
            {
                var list = new AddressList(given.GetRequiredValue(file));
                var screener = (await Screener.OpenAsync(grid, identity, given.GetRequiredValue(account), stop)).OrThrow();
                Console.WriteLine($"screening against {list.Count} addresses; Ctrl-C stops it");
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
static ScreeningAnswer Judge(ScreeningItem item, AddressList list)
{
    var listed = item.Sheet.Parties.Where(list.Has).ToList();
    var refusal =
        listed.Count > 0 ? $"on the list: {string.Join(", ", listed)}"
        : item.Sheet is { HasUnknownParty: true, Kind: not SheetKind.Deposit } ? "nobody can tell whom it pays"
        : null;
    Console.WriteLine($"{item.Status.Payment ?? item.Status.Deposit?.Id ?? $"{item.Status.RequestId}"}: {refusal ?? "cleared"}");
    return refusal is null ? ScreeningAnswer.Clear() : ScreeningAnswer.Refuse(refusal);
}
