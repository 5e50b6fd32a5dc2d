using System.Text;
using System.Text.RegularExpressions;
using VaultGrid.Cli.Tests.Pages;

namespace VaultGrid.Cli.Tests.Commands;

/// <summary>What <see cref="PageTests"/> can't run is at least a command line that the program understands.</summary>
public sealed partial class DocumentedExampleTests
{
    [Fact]
    public void Every_example_that_does_not_run_is_understood() =>
        Assert.All(
            Page.All.SelectMany(page => page.Blocks())
                .Where(block => block.Has("skip"))
                .SelectMany(block => Command().Matches(block.Text.Replace("\\\n", " ", StringComparison.Ordinal))),
            example => Assert.Empty(CommandLine.Root().Parse(Words(example.Groups["line"].Value)).Errors)
        );

    [Fact]
    public void No_example_stands_in_an_indented_block() =>
        Assert.Empty(Page.All.Where(page => page.Prose.Contains("\n    vaultgrid", StringComparison.Ordinal)).Select(page => page.Name));

    /// <summary>The words of a command as a shell has them, with something in the place of variables and of what is left out.</summary>
    private static List<string> Words(string line)
    {
        var (words, word, quote) = (new List<string>(), (StringBuilder?)null, '\0');
        foreach (var letter in Plain(line) + ' ')
        {
            if (quote != '\0')
            {
                if (letter == quote)
                    quote = '\0';
                else
                    word!.Append(letter);
                continue;
            }

            if (letter is ';' or '|' or '&' or '>' or ')' || (letter == '#' && word is null))
                break;
            if (letter is '\'' or '"')
                (quote, word) = (letter, word ?? new StringBuilder());
            else if (letter != ' ')
                word = (word ?? new StringBuilder()).Append(letter);
            else if (word is not null)
            {
                words.Add(word.ToString());
                word = null;
            }
        }

        if (word is not null)
            words.Add(word.ToString());
        return words;
    }

    private static string Plain(string line) =>
        Variable()
            .Replace(line, variable => variable.Value is "$chain" or "$domain" ? "3f0c1b2a-9a67-4c58-8e7f-1d2c3b4a5968" : "1")
            .Replace("0x…", $"0x{new string('4', 64)}", StringComparison.Ordinal)
            .Replace(" … ", " ", StringComparison.Ordinal);

    [GeneratedRegex(@"(?:^ *|do |; |\| |\()vaultgrid (?<line>[a-z][^\n]+)", RegexOptions.Multiline)]
    private static partial Regex Command();

    [GeneratedRegex(@"\$\w+")]
    private static partial Regex Variable();
}
