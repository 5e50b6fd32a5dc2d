using System.Text.RegularExpressions;

namespace VaultGrid.Cli.Tests.Pages;

/// <summary>Compares the output that a page shows with what was printed.</summary>
internal static class ShownOutput
{
    /// <summary>The first shown line that wasn't printed in its turn; null where all were.</summary>
    public static string? Missing(string shown, string printed)
    {
        var lines = Lines(printed);
        var next = 0;
        foreach (var line in Lines(shown).Where(line => line != "…"))
        {
            var pattern = new Regex($"^{string.Join(".*", line.Split('…').Select(Regex.Escape))}$");
            next = lines.FindIndex(next, pattern.IsMatch) + 1;
            if (next == 0)
                return line;
        }

        return null;
    }

    private static List<string> Lines(string text) =>
        [
            .. text.Split('\n')
                .Select(line => string.Join(' ', line.Split([' ', '\t', '\r'], StringSplitOptions.RemoveEmptyEntries)))
                .Where(line => line.Length > 0),
        ];
}
