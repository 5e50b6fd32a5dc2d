using System.CommandLine.Completions;
using System.Globalization;

namespace VaultGrid.Cli.Help;

/// <summary>The commands as completion, man pages and the manual's reference describe them.</summary>
internal static class CommandTree
{
    /// <summary>A command and all below it.</summary>
    public static IEnumerable<Command> Walk(this Command command) =>
        command.Subcommands.Where(below => !below.Hidden).SelectMany(Walk).Prepend(command);

    /// <summary>As it is typed: <c>vaultgrid ca init</c>.</summary>
    public static string FullName(this Command command) =>
        command.Parents.OfType<Command>().FirstOrDefault() is { } parent ? $"{parent.FullName()} {command.Name}" : "vaultgrid";

    public static string Synopsis(this Command command) => string.Join(' ', command.Arguments.Select(Usage).Prepend(command.FullName()));

    /// <summary>Its arguments and its own options.</summary>
    public static IEnumerable<(string Usage, string Meaning)> Parameters(this Command command) =>
        command
            .Arguments.Select(argument => (argument.Name, argument.Description ?? ""))
            .Concat(command.Options.Where(option => !option.Hidden).Select(option => (Usage(option), Meaning(option))));

    public static bool TakesValue(this Option option) => option.ValueType != typeof(bool) && option.Arity.MaximumNumberOfValues > 0;

    /// <summary>The values that an option or argument is limited to, if any.</summary>
    public static List<string> Choices(this Symbol symbol) =>
        [.. symbol.GetCompletions(CompletionContext.Empty).Select(item => item.Label)];

    private static string Usage(Argument argument)
    {
        var name = argument.Arity.MaximumNumberOfValues > 1 ? $"{argument.Name}..." : argument.Name;
        return argument.Arity.MinimumNumberOfValues == 0 ? $"[{name}]" : name;
    }

    private static string Usage(Option option) =>
        option.TakesValue()
            ? $"{option.Name} {(option.Choices() is [_, ..] choices ? string.Join('|', choices) : option.HelpName ?? option.Name.TrimStart('-').ToUpperInvariant())}"
            : option.Name;

    private static string Meaning(Option option)
    {
        if (option.Required)
            return $"{option.Description} (required)";
        var fallback = (option.TakesValue() && option.HasDefaultValue ? option.GetDefaultValue() : null) switch
        {
            System.Collections.IList values => string.Join(", ", values.Cast<object>()),
            var value => Convert.ToString(value, CultureInfo.InvariantCulture),
        };
        return string.IsNullOrEmpty(fallback) ? option.Description ?? "" : $"{option.Description} [default: {fallback}]";
    }
}
