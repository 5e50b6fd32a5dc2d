using System.Text.RegularExpressions;

namespace VaultGrid.Cli.Running;

/// <summary>The messages of System.CommandLine as one line in this program's style, without the names of .NET types.</summary>
internal static partial class ParserWords
{
    public static string Plain(string message)
    {
        message = Choices().Replace(message, match => $"is not one of {string.Join(", ", Words(match.Groups[1].Value))}");
        message = WrongType().Replace(message, match => $"{match.Groups[1]}{PlaceOf(match)} is not {Expected(match.Groups[3].Value)}");
        return char.ToLowerInvariant(message[0]) + message[1..].TrimEnd('.');
    }

    private static IEnumerable<string> Words(string list) =>
        list.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Select(word => word.Trim('\''));

    private static string PlaceOf(Match match) => match.Groups[2].Success ? $" for {match.Groups[2]}" : "";

    private static string Expected(string type) =>
        type switch
        {
            _ when type.Contains("Boolean", StringComparison.Ordinal) => "true or false",
            _ when type.Contains("Int", StringComparison.Ordinal) || type.Contains("Byte", StringComparison.Ordinal) =>
                "a whole number in its range",
            _ when type.Contains("Double", StringComparison.Ordinal) || type.Contains("Decimal", StringComparison.Ordinal) =>
                "a number such as 1.5",
            _ when type.Contains("Date", StringComparison.Ordinal) => "a time such as 2026-01-31T00:00:00Z",
            _ => "a value that it takes",
        };

    [GeneratedRegex(@"not recognized\. Must be one of:(.*)$", RegexOptions.Singleline)]
    private static partial Regex Choices();

    [GeneratedRegex(
        @"^Cannot parse argument ('.*?')(?: for (?:option|command) '([^']*)')? as expected type '([^']*)'.*$",
        RegexOptions.Singleline
    )]
    private static partial Regex WrongType();
}
