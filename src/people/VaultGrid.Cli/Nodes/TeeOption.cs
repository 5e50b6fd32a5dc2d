using VaultGrid.Model.Tee;

namespace VaultGrid.Cli.Nodes;

/// <summary>A demand on the command line, clause by clause.</summary>
internal sealed class TeeOption(string description) : OptionGroup
{
    public Option<string[]> Option { get; } =
        new("--tee")
        {
            Description = description,
            HelpName = "CLAUSE",
            AllowMultipleArgumentsPerToken = true,
        };

    /// <summary>The demand; null if the option isn't given.</summary>
    public TeeDemand? Read(Invocation run)
    {
        if (!run.IsGiven(Option))
            return null;
        return TeeDemand.Of(run.Get(Option)).Is(out var demand, out var refusal)
            ? demand
            : throw CommandEndedException.Usage($"--tee: {refusal.Detail}");
    }

    /// <summary>Adds a demand in words, with its warnings.</summary>
    public static Report Show(Report report, string label, TeeDemand demand)
    {
        foreach (var words in demand.Words)
            report.Field(label, words);
        foreach (var warning in demand.Warnings)
            report.Field("warning", warning);
        return report;
    }
}
