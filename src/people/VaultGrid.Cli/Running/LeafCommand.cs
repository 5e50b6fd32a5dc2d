using System.CommandLine.Parsing;
using System.Diagnostics.CodeAnalysis;

namespace VaultGrid.Cli.Running;

/// <summary>
/// A command that does something. Every one has an example, one answer, and ends in one of the ways of <see cref="ExitCode"/>.
/// Its arguments and options are those in its fields (<see cref="DeclaredInputs"/>).
/// </summary>
[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.AllFields)]
internal abstract class LeafCommand : Command
{
    protected LeafCommand(string name, string description, string example)
        : base(name, description)
    {
        Example = example;
        SetAction(RunGuardedAsync);

        // The initializers of all derived classes have run by now; their constructors have not.
        foreach (var symbol in DeclaredInputs.Of(this, GetType()))
            Append(symbol);

        // A mistyped option must not pass for a file's name.
        Validators.Add(result =>
        {
            foreach (
                var token in result
                    .Children.OfType<ArgumentResult>()
                    .SelectMany(child => child.Tokens)
                    .Where(token => token.Value.StartsWith("--", StringComparison.Ordinal))
            )
                result.AddError($"'{token.Value}' is not an option of this command");

            // An unset variable in a script must not pass for a file or a directory.
            foreach (var given in result.Children.Where(child => IsPath(child) && child.Tokens.Any(token => token.Value.Length == 0)))
                result.AddError($"the name for {NameOf(given)} is empty");
        });
    }

    /// <summary>A command line that works, without the program's name; shown by <c>--help</c>.</summary>
    public string Example { get; }

    /// <summary>Runs as a part of another command, which gets the answer or the end.</summary>
    public async Task<Report> RunForAsync(Invocation caller, ParseResult parsed)
    {
        using var run = new Invocation(parsed, caller);
        return await RunAsync(run);
    }

    protected abstract Task<Report> RunAsync(Invocation run);

    /// <summary>Leaves out what this command doesn't take of a group, or in this form. It then reads as not given.</summary>
    protected void Omit(params IEnumerable<Symbol> symbols)
    {
        foreach (var symbol in symbols)
            _ = symbol is Option option ? Options.Remove(option) : Arguments.Remove((Argument)symbol);
    }

    /// <summary>Moves arguments or options behind the others, where the order of the fields can't say so.</summary>
    protected void ListLast(params IEnumerable<Symbol> symbols)
    {
        foreach (var symbol in symbols)
        {
            Omit(symbol);
            Append(symbol);
        }
    }

    private static string NameOf(SymbolResult given) =>
        given is OptionResult option ? option.Option.Name : ((ArgumentResult)given).Argument.Name;

    private static bool IsPath(SymbolResult given) =>
        given is OptionResult { Option.HelpName: "FILE" or "DIR" } or ArgumentResult { Argument.Name: "FILE" or "DIR" };

    private void Append(Symbol symbol)
    {
        if (symbol is Option option)
            Options.Add(option);
        else
            Arguments.Add((Argument)symbol);
    }

    private async Task<int> RunGuardedAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        using var run = new Invocation(parsed, cancellationToken);
        try
        {
            var report = await RunAsync(run);
            if (report != Report.ShownAlready)
                run.Screen.Show(report);
            return (int)report.Exit;
        }
        catch (Exception fault) when (Translate(fault, cancellationToken) is { } ended)
        {
            run.Screen.Error(ended);
            return (int)ended.Exit;
        }
    }

    // The last line of defence: whatever happens, a person sees one sentence and never a stack trace.
    internal static CommandEndedException Translate(Exception fault, CancellationToken cancellationToken) =>
        fault switch
        {
            CommandEndedException ended => ended,
            OperationCanceledException when cancellationToken.IsCancellationRequested => new(
                ExitCode.Refused,
                "cancelled",
                "stopped before it was done"
            ),
            OperationCanceledException or TimeoutException or HttpRequestException => new(
                ExitCode.Unreachable,
                RefusalCode.GridUnavailable.Name(),
                "the grid can't be reached",
                Hints.For(RefusalCode.GridUnavailable.Name())
            ),
            UnauthorizedAccessException or IOException => CommandEndedException.Usage(FileFault(fault)),
            _ => new(
                ExitCode.Refused,
                "fault",
                $"an internal fault ({fault.GetType().Name})",
                "this is a defect of vaultgrid: please report what you ran"
            ),
        };

    private static string FileFault(Exception fault) =>
        fault.Message.TrimEnd('.') is var text && text.Length > 0
            ? char.ToLowerInvariant(text[0]) + text[1..]
            : "a file can't be read or written";
}
