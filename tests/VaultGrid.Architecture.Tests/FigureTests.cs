using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace VaultGrid.Architecture.Tests;

/// <summary>Measured figures come from the committed run of the benchmarks, and are rounded to two digits.</summary>
public sealed partial class FigureTests
{
    private static readonly string Sizing = File.ReadAllText(Repository.PathOf("docs/reference/sizing.md"));

    [Theory]
    [InlineData("docs/reference/sizing.md")]
    [InlineData("docs/start/sources.md")]
    public void Each_figure_of_a_table_is_that_of_its_row(string page)
    {
        // As git has it: whoever runs the benchmarks on their own machine overwrites the file.
        using var results = JsonDocument.Parse(TrackedFiles.Staged("benchmarks/results/latest.json"));
        var measured = results.RootElement.EnumerateArray().ToLookup(row => row.GetProperty("name").GetString());
        var rows = MeasuredRow().Matches(File.ReadAllText(Repository.PathOf(page)));

        Assert.NotEmpty(rows);
        Assert.All(rows, row => Assert.Equal(Rounded(measured[row.Groups["row"].Value].Single()), row.Groups["figure"].Value));
    }

    [Theory]
    [InlineData("docs/reference/sizing.md")]
    [InlineData("README.md")]
    public void Page_has_no_figure_without_a_row(string page)
    {
        var prose = Code().Replace(File.ReadAllText(Repository.PathOf(page)), "");
        var quoted = Figure().Matches(prose).Select(figure => figure.Value).ToList();

        Assert.NotEmpty(quoted);
        Assert.Empty(quoted.Except(MeasuredRow().Matches(Sizing).Select(row => row.Groups["figure"].Value)));
    }

    private static string Rounded(JsonElement row)
    {
        var twoDigits = row.GetProperty("value").GetDouble().ToString("G2", CultureInfo.InvariantCulture);
        var number = double.Parse(twoDigits, CultureInfo.InvariantCulture).ToString("#,0.###", CultureInfo.InvariantCulture);
        var unit = row.GetProperty("unit").GetString() switch
        {
            "1/s" => "per second",
            "1/min" => "per minute",
            var other => other,
        };
        return $"{number} {unit}";
    }

    [GeneratedRegex(@"^\|.+\| (?<figure>\d[^|]*) \| `(?<row>[^`]+)` \|$", RegexOptions.Multiline)]
    private static partial Regex MeasuredRow();

    [GeneratedRegex(@"\d[\d,.]* (ms|per second|MiB/s|MiB)\b")]
    private static partial Regex Figure();

    [GeneratedRegex("`[^`\n]+`")]
    private static partial Regex Code();
}
