using System.CommandLine;

namespace VaultGrid.Benchmarks;

/// <summary>The command line of the benchmarks. The exit code is 0 only if all that was asked for was measured, and counted.</summary>
internal static class BenchmarkCommand
{
    private static readonly Option<DirectoryInfo?> Output = new("--output")
    {
        Description = $"where results go: {Destination.Record} for a whole run, {Destination.Trials} for any other",
        HelpName = "DIR",
    };
    private static readonly Option<bool> Quick = new("--quick")
    {
        Description = "fewer and shorter rounds: to see that everything runs, not to quote",
    };
    private static readonly Option<bool> AtGlance = new("--glance")
    {
        Description = "only the rows of 'At a glance' and their peers, in three rounds",
    };
    private static readonly Option<bool> Full = new("--full")
    {
        Description = "also what takes many minutes: 1,000 keys of each scheme generated",
    };
    private static readonly Option<bool> Resume = new("--resume")
    {
        Description = "finish a whole run of this build: measure only what it lacks",
    };
    private static readonly Option<string[]> Only = Several("--only", "GROUP", $"only some of {string.Join(", ", Suite.Groups)}")
        .AcceptOnlyFromAmong([.. Suite.Groups]);
    private static readonly Option<bool> List = new("--list") { Description = "name the groups that would be measured, and end" };
    private static readonly Option<string[]> Compare = Several(
            "--compare",
            null,
            "these workloads, in turn with their peers and other versions"
        )
        .AcceptOnlyFromAmong([.. Workload.All.Select(workload => workload.Name)]);
    private static readonly Option<string[]> Against = Several("--against", "VERSION", "the commits or built checkouts to compare with");
    private static readonly Option<int?> Rounds = AtLeast(2, "--rounds", "how many rounds count (5)");
    private static readonly Option<int?> Tolerate = AtLeast(
        1,
        "--tolerate",
        $"how many percent of the processors others may use ({Referee.UsualPercent})"
    );
    private static readonly Option<int?> Soak = AtLeast(
        100,
        "--soak",
        $"how many requests 'soak' makes ({SoakRows.Usual}), and payments '{Suite.PaymentSoak}' ({PayoutRows.UsualSoak})"
    );
    private static readonly Option<string?> Rows = new("--rows")
    {
        Description = "where a process that measures a part leaves its rows",
        Hidden = true,
    };

    public static RootCommand Root()
    {
        var root = new RootCommand("Measures VaultGrid against raw cryptography and other versions, in one run on one machine.")
        {
            Output,
            AtGlance,
            Quick,
            Full,
            Only,
            List,
            Soak,
            Resume,
            Compare,
            Against,
            Rounds,
            Tolerate,
            Rows,
        };
        root.SetAction(RunAsync);
        return root;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        try
        {
            var compares = Given(parsed, Compare, Against).Any();
            if (parsed.GetValue(List))
                Console.WriteLine(string.Join(' ', compares ? [] : GroupsOf(parsed)));
            else if (compares)
                await CompareAsync(parsed, cancellationToken);
            else
                await MeasureAsync(parsed, cancellationToken);
            return 0;
        }
        catch (Exception failure) when (failure is LocalGridException or BenchmarkException)
        {
            await Console.Error.WriteLineAsync($"benchmarks: error: {failure.Message}", CancellationToken.None);
            return 1;
        }
    }

    private static async Task MeasureAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var effort = EffortOf(parsed);
        var groups = GroupsOf(parsed);
        if (parsed.GetValue(Rows) is { } file)
        {
            var report = new Report();
            await Suite.RunAsync(report, effort, groups, parsed.GetValue(Soak), cancellationToken);
            PartProcess.Leave(report.Rows, file);
            return;
        }

        var run = new SuiteRun(effort, RefereeOf(parsed), [.. Given(parsed, AtGlance, Quick, Full, Soak, Rounds)], cancellationToken)
        {
            IsWhole = !Given(parsed, AtGlance, Quick, Only, Soak, Rounds, Tolerate).Any(),
            Resumes = parsed.GetValue(Resume),
        };
        await run.RunAsync(groups, parsed.GetValue(Output));
    }

    private static async Task CompareAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        if (Given(parsed, Only, AtGlance, Full, Soak, Resume).FirstOrDefault() is { } misplaced)
            throw new BenchmarkException($"{misplaced} is for groups; choose a comparison's workloads with --compare");

        var names = parsed.GetValue(Compare) ?? [];
        var dropped = new List<string>();
        foreach (var workload in Workload.All.Where(workload => names.Length == 0 || names.Contains(workload.Name)))
        {
            var referee = RefereeOf(parsed);
            var run = new ComparisonRun(workload, EffortOf(parsed), referee, cancellationToken);
            await run.RunAsync(parsed.GetValue(Against) ?? [], parsed.GetValue(Output));
            if (referee.HasDropped)
                dropped.Add(workload.Name);
        }

        if (dropped.Count > 0)
            throw new BenchmarkException($"not all rounds counted for {string.Join(", ", dropped)}");
    }

    private static string[] GroupsOf(ParseResult parsed)
    {
        var groups = parsed.GetValue(Only) is { Length: > 0 } some ? some : Suite.Groups.Except([Suite.PaymentSoak]);
        return [.. parsed.GetValue(AtGlance) ? groups.Intersect(Glance.Groups) : groups];
    }

    private static Effort EffortOf(ParseResult parsed)
    {
        var effort = Effort.Of(parsed.GetValue(Quick), parsed.GetValue(Full));
        if (parsed.GetValue(AtGlance))
            effort = effort.ForGlance();
        return effort with { Rounds = parsed.GetValue(Rounds) ?? effort.Rounds };
    }

    private static Referee RefereeOf(ParseResult parsed) =>
        new(parsed.GetValue(Quick) ? null : (parsed.GetValue(Tolerate) ?? Referee.UsualPercent) / 100.0, MachineTime.WatchAsync);

    // Those of the options that the command line has, with their values.
    private static IEnumerable<string> Given(ParseResult parsed, params Option[] options) =>
        options.SelectMany(option =>
            parsed.GetResult(option) is { Implicit: false } given ? given.Tokens.Select(token => token.Value).Prepend(option.Name) : []
        );

    private static Option<string[]> Several(string name, string? value, string description) =>
        new(name)
        {
            Description = description,
            HelpName = value,
            AllowMultipleArgumentsPerToken = true,
            Arity = ArgumentArity.OneOrMore,
        };

    private static Option<int?> AtLeast(int least, string name, string description)
    {
        var option = new Option<int?>(name) { Description = description };
        option.Validators.Add(given =>
        {
            if (given.Tokens is [var token] && int.TryParse(token.Value, out var value) && value < least)
                given.AddError($"{name} is at least {least}");
        });
        return option;
    }
}
