using System.CommandLine;
using System.Security.Cryptography;

namespace VaultGrid.Simulation;

/// <summary>The command line behind <c>make simulate</c>.</summary>
internal sealed class SimulateCommand : RootCommand
{
    private const int Misused = 2;
    private const int Interrupted = 130;
    private const int MaxCount = 100_000;

    private readonly Argument<string[]> _lives = new("lives")
    {
        Description = "SEED[+FEATURE…][/STEP,STEP…], else VAULTGRID_SEED; a single one tells its story",
    };
    private readonly Option<int?> _seeds = Number("--seeds", "Run so many new seeds instead of the listed lives", min: 1);
    private readonly Option<int?> _from = Number("--from", "The first of them; else it is drawn", min: 0, int.MaxValue - MaxCount);
    private readonly Option<int?> _shrink = Number("--shrink", "Shrink so many failures; else one", min: 0);
    private readonly Option<int?> _workers = Number("--workers", "Lives at a time; else one for each processor", min: 1);
    private readonly Option<bool> _former = new("--former") { Description = "Run former-failures.txt instead of the listed lives" };
    private readonly Option<string?> _hunt = new("--hunt") { Description = "Treat this known failure as a new one", HelpName = "promise" };
    private readonly Option<bool> _verbose = new("--verbose") { Description = "Name the marks and save the calls of every life" };

    public SimulateCommand()
        : base(
            "Runs lives of a grid under a simulated clock. Exit code 1: a life didn't end as expected. 2: wrong usage. 130: interrupted."
                + $"\n\nFeatures: {string.Join(", ", Setup.FeatureNames)}"
                + $"\n\nWork: {string.Join(", ", StepKinds.Work.Select(kind => kind.Name))}"
                + $"\n\nMishaps: {string.Join(", ", StepKinds.Mishaps.Select(kind => kind.Name))}"
        )
    {
        Add(_lives);
        foreach (var option in (Option[])[_seeds, _from, _former, _shrink, _workers, _hunt, _verbose])
            Add(option);
        SetAction(ExploreAsync);
    }

    public async Task<int> RunAsync(string[] arguments, TextWriter error)
    {
        var given = Parse(arguments);
        try
        {
            if (given.Errors is [var wrong, ..])
                throw new FormatException(wrong.Message);
            return await given.InvokeAsync(new InvocationConfiguration { EnableDefaultExceptionHandler = false });
        }
        catch (FormatException unread)
        {
            await error.WriteLineAsync($"simulate: error: {unread.Message}");
            return Misused;
        }
        catch (OperationCanceledException)
        {
            await error.WriteLineAsync("simulate: interrupted");
            return Interrupted;
        }
    }

    private static Option<int?> Number(string name, string description, int min, int max = MaxCount) =>
        new(name)
        {
            Description = description,
            CustomParser = given =>
            {
                if (!int.TryParse(given.Tokens[0].Value, out var number) || number < min || number > max)
                    given.AddError($"{name} takes a number from {min} to {max}");
                return number;
            },
        };

    private static Promise KnownFailure(string name) =>
        Enum.TryParse<Promise>(name, ignoreCase: true, out var promise) && ListedLife.Known.Contains(promise)
            ? promise
            : throw new FormatException($"--hunt takes a known failure: {string.Join(", ", ListedLife.Known)}");

    private async Task<int> ExploreAsync(ParseResult given, CancellationToken interruption)
    {
        List<ListedLife> lives = [.. Choose(given)];
        var seeds = given.GetValue(_seeds) is null ? "" : $", from seed {lives[0].Plan.Seed}";
        await Console.Error.WriteLineAsync($"lives to run: {lives.Count}{seeds}", CancellationToken.None);
        var run = new Exploration(Console.Out, given.GetValue(_shrink) ?? 1, interruption)
        {
            Hunted = given.GetValue(_hunt) is { } name ? KnownFailure(name) : null,
            TellsAll = given.GetValue(_verbose),
        };
        return await run.RunAsync(lives, given.GetValue(_workers) ?? Environment.ProcessorCount) ? 0 : 1;
    }

    private IEnumerable<ListedLife> Choose(ParseResult given)
    {
        var named = given.GetValue(_lives) ?? [];
        if (Array.Find(named, word => word.StartsWith("--", StringComparison.Ordinal)) is { } unknown)
            throw new FormatException($"there is no option {unknown}: see --help");
        if (given.GetValue(_former) && (named is not [] || given.GetValue(_seeds) is not null))
            throw new FormatException("--former takes neither lives nor --seeds");
        if (given.GetValue(_seeds) is { } count)
        {
            if (named is not [])
                throw new FormatException("name lives or give --seeds, not both");
            var first = given.GetValue(_from) ?? RandomNumberGenerator.GetInt32(1_000_000_000);
            return Enumerable.Range(first, count).Select(seed => new ListedLife(Plan.Draw(seed)));
        }

        if (given.GetValue(_from) is not null)
            throw new FormatException("--from needs --seeds");
        if (given.GetValue(_former))
            return ListedLife.FormerFailures();
        if (named is [] && Environment.GetEnvironmentVariable("VAULTGRID_SEED") is { Length: > 0 } chosen)
            named = [chosen];
        return named is [] ? ListedLife.All() : named.Select(text => new ListedLife(Plan.Parse(text)));
    }
}
