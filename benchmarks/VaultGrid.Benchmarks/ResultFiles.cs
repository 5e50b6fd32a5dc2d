using System.Globalization;
using System.Text;
using System.Text.Json;

namespace VaultGrid.Benchmarks;

/// <summary>A report as two files: latest.json for programs, latest.md for people.</summary>
internal sealed class ResultFiles(Report report, Referee referee)
{
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    public void Write(DirectoryInfo directory, Effort effort)
    {
        directory.Create();
        File.WriteAllText(Path.Combine(directory.FullName, "latest.json"), Json());
        File.WriteAllText(Path.Combine(directory.FullName, "latest.md"), Markdown(effort));
        Console.WriteLine(Path.Combine(directory.FullName, "latest.md"));
    }

    private string Json() =>
        JsonSerializer.Serialize(
            report.Rows.Select(row => new
            {
                name = row.Name,
                unit = row.Unit,
                value = Rounded(row.Value),
                peer = row.Peer,
                peerValue = Rounded(row.PeerValue),
                ratio = Rounded(row.Ratio),
            }),
            Indented
        ) + "\n";

    private static double? Rounded(double? value) =>
        value is { } number && double.IsFinite(number)
            ? double.Parse(number.ToString("G5", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture)
            : null;

    private string Markdown(Effort effort)
    {
        var text = new StringBuilder("# Benchmark results\n\n");
        text.Append(CultureInfo.InvariantCulture, $"{Conditions.Text}. Median of {effort.Rounds} rounds");
        text.Append(!effort.IsQuick ? ".\n" : "; a quick run, not to be quoted.\n");
        text.Append(referee.Summary());
        text.Append("What the rows mean: [README](../README.md).\n");
        Table(text, "At a glance", Glance.Rows.SelectMany(name => report.Rows.Where(row => row.Name == name)));
        Table(text, "All other rows", report.Rows.Where(row => !Glance.Rows.Contains(row.Name)));
        return text.ToString();
    }

    private static void Table(StringBuilder text, string title, IEnumerable<Row> rows)
    {
        text.Append(
            CultureInfo.InvariantCulture,
            $"\n## {title}\n\n| row | value | spread | peer | peer's value | ratio |\n|---|--:|--:|---|--:|--:|\n"
        );
        foreach (var row in rows)
        {
            text.Append(
                CultureInfo.InvariantCulture,
                $"| {row.Name} | {Report.Number(row.Value)} {row.Unit} | {row.Spread:P0} | {row.Peer} | "
            );
            text.Append(row.PeerValue is { } peer ? $"{Report.Number(peer)} {row.Unit} | {Report.Number(row.Ratio!.Value)} |\n" : "| |\n");
        }
    }
}
