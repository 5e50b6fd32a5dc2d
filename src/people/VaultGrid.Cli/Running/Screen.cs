using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Spectre.Console;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Running;

/// <summary>
/// Where a command's words go: results alone on stdout (one JSON document with <c>--json</c>); errors, hints and progress on stderr,
/// lower-case and without a full stop. Tables get lines only on a terminal, so that pipes stay plain.
/// </summary>
internal sealed class Screen(TextWriter output, TextWriter error, bool json, bool terminal)
{
    private static readonly JsonSerializerOptions Indented = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public bool Json { get; } = json;

    /// <summary>True where somebody watches stderr.</summary>
    public bool ShowsProgress { get; } = !Console.IsErrorRedirected;

    /// <summary>For a command that another runs: its notes and advice are for somebody who typed it.</summary>
    public bool WarnsOnly { get; set; }

    /// <summary>What was given to the command and must not appear in an error.</summary>
    public GivenSecrets Secrets { get; init; } = new([]);

    public void Show(Report report)
    {
        if (Json)
        {
            output.WriteLine(report.Json.ToJsonString(Indented));
            return;
        }

        var width = report.Parts.OfType<Report.Part.Field>().Select(field => field.Label.Length).DefaultIfEmpty().Max();
        foreach (var part in report.Parts)
        {
            switch (part)
            {
                case Report.Part.Line line:
                    output.WriteLine(Shown.Plain(line.Text));
                    break;
                case Report.Part.Field field:
                    output.WriteLine($"{(field.Label + ":").PadRight(width + 1)} {Shown.Plain(field.Value)}");
                    break;
                case Report.Part.Table table:
                    ShowTable(table);
                    break;
            }
        }
    }

    /// <summary>One item of an answer without end. Its JSON is one line, so that a pipe can take it at once.</summary>
    public void ShowLine(JsonNode item, string text)
    {
        output.WriteLine(Json ? item.ToJsonString() : Shown.Plain(text));
        output.Flush();
    }

    public void Progress(string text)
    {
        if (!WarnsOnly || text.StartsWith("warning: ", StringComparison.Ordinal))
            error.WriteLine($"vaultgrid: {Shown.Plain(text)}");
    }

    public void Error(CommandEndedException ended)
    {
        var isMisuse = ended.Exit == ExitCode.Usage;
        var (detail, hint) = (Secrets.Hide(ended.Message, isMisuse), ended.Hint is null ? null : Secrets.Hide(ended.Hint, isMisuse));
        error.WriteLine($"vaultgrid: error: {Shown.Named(detail)}");
        if (hint is not null)
            error.WriteLine($"vaultgrid: hint: {Shown.Plain(hint)}");
        if (!Json)
            return;
        var problem = new JsonObject { ["code"] = ended.Code, ["detail"] = detail };
        if (ended.Refusal?.Reason is { } reason)
            problem["reason"] = JsonSerializer.SerializeToNode(reason, VaultGridJson.Answers.RefusalReason);
        if (hint is not null)
            problem["hint"] = hint;
        output.WriteLine(new JsonObject { ["error"] = problem }.ToJsonString(Indented));
    }

    private void ShowTable(Report.Part.Table table)
    {
        var rows = table.Rows.Prepend(table.Headings).Select(row => row.Select(Shown.Plain).ToList()).ToList();
        var widths = Enumerable.Range(0, table.Headings.Count).Select(i => rows.Max(row => row[i].Length)).ToList();

        // A hash that is cut off is of no use: what doesn't fit between lines is shown without them.
        if (terminal && widths.Sum(width => width + 3) + 1 <= AnsiConsole.Profile.Width)
        {
            var drawn = new Table().Border(TableBorder.Rounded);
            foreach (var heading in rows[0])
                drawn.AddColumn(new TableColumn(Markup.Escape(heading)).NoWrap());
            foreach (var row in rows.Skip(1))
                drawn.AddRow([.. row.Select(Markup.Escape)]);
            AnsiConsole.Write(drawn);
            return;
        }

        foreach (var row in rows)
            output.WriteLine(string.Join("  ", row.Select((cell, i) => cell.PadRight(widths[i]))).TrimEnd());
    }
}
