using VaultGrid.Client;

namespace VaultGrid.Cli.Running;

/// <summary>Which page of a listing.</summary>
/// <param name="counted">What the limit counts, for the help.</param>
internal sealed class PageOptions(string counted = "How many") : OptionGroup
{
    private readonly Option<int> _limit = Inputs.Optional("--limit N", $"{counted}, at most {PageQuery.LimitMax}", 50);

    public Option<string?> After { get; } = Inputs.Optional("--after MARK", "The mark that the page before gave");

    /// <summary>A query with the page that the command line asks for.</summary>
    public TQuery Read<TQuery>(Invocation run, TQuery query)
        where TQuery : PageQuery =>
        Paging.CheckLimit(run.Get(_limit)) is null
            ? query with
            {
                Limit = run.Get(_limit),
                After = run.Get(After),
            }
            : throw CommandEndedException.Usage($"--limit is 1 to {PageQuery.LimitMax}");

    public PageQuery Read(Invocation run) => Read(run, new PageQuery());

    public Report More(Report report, string? next) => next is null ? report : report.Line($"more: {After.Name} {next}");
}
