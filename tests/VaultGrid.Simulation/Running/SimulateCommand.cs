using System.CommandLine;
using System.Security.Cryptography;

namespace VaultGrid.Simulation;

/// <summary>The command line behind <c>make simulate</c>.</summary>
internal sealed class SimulateCommand : RootCommand
{
    private readonly Argument<string[]> _lives = new("lives") { Description = "SEED or SEED/STEP,STEP…; a single one tells its story" };
    private readonly Option<ushort?> _seeds = new("--seeds") { Description = "Run so many new seeds instead of the listed lives" };
    private readonly Option<int?> _from = new("--from") { Description = "The first of them; else it is drawn" };
    private readonly Option<ushort> _shrink = new("--shrink") { Description = "Shrink so many failures", DefaultValueFactory = _ => 1 };
    private readonly Option<ushort?> _workers = new("--workers") { Description = "Lives at a time; else one for each processor" };

    public SimulateCommand()
        : base("Runs lives of a grid under a simulated clock. Exit code 1: a life didn't end as expected. 2: a life can't be read.")
    {
        Add(_lives);
        foreach (var option in (Option[])[_seeds, _from, _shrink, _workers])
            Add(option);
        SetAction(RunAsync);
    }

    private async Task<int> RunAsync(ParseResult given)
    {
        List<ListedLife> lives;
        try
        {
            lives = [.. Choose(given)];
        }
        catch (FormatException unread)
        {
            await Console.Error.WriteLineAsync($"simulate: error: {unread.Message}");
            return 2;
        }

        var run = new Exploration(Console.Out, given.GetValue(_shrink));
        return await run.RunAsync(lives, Math.Max(1, given.GetValue(_workers) ?? Environment.ProcessorCount)) ? 0 : 1;
    }

    private IEnumerable<ListedLife> Choose(ParseResult given)
    {
        if (given.GetValue(_lives) is [_, ..] named)
            return named.Select(text => new ListedLife(Plan.Parse(text)));
        if (given.GetValue(_seeds) is not { } count)
            return ListedLife.All();
        long first = given.GetValue(_from) ?? RandomNumberGenerator.GetInt32(1_000_000_000);
        return Enumerable.Range(0, count).Select(place => new ListedLife(Plan.Parse($"{first + place}")));
    }
}
