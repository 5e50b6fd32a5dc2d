using System.Text;
using System.Text.Unicode;
using Microsoft.VisualBasic.FileIO;

namespace VaultGrid.Cli.Wallets;

/// <summary>A row of a CSV file, with the line that it begins in.</summary>
internal sealed record SheetRow(long Line, string[] Cells)
{
    private const int WesternCodePage = 1252;

    /// <summary>A cell's text; empty where the row or the file has no such column.</summary>
    public string this[int? column] => column is { } at && at < Cells.Length ? Cells[at] : "";

    /// <summary>The text of a file as spreadsheets save it: UTF-8, UTF-16, or else Excel's default on western Windows.</summary>
    public static Outcome<string> TextOf(byte[] file)
    {
        if (file is [(byte)'P', (byte)'K', 3, 4, ..] or [0xD0, 0xCF, 0x11, 0xE0, ..])
            return new Refusal(RefusalCode.InputMalformed, "this is a workbook: save its sheet as CSV");
        var utf8 = SavedText.ToUtf8(file);
        return (Utf8.IsValid(utf8) ? Encoding.UTF8 : CodePagesEncodingProvider.Instance.GetEncoding(WesternCodePage)!).GetString(utf8);
    }

    /// <summary>The rows that have any text. One whose quotes don't match has no cells.</summary>
    public static IEnumerable<SheetRow> Split(string text, char separator)
    {
        using var parser = new TextFieldParser(new StringReader(text)) { Delimiters = [separator.ToString()] };
        var lines = text.Split(["\r\n", "\r", "\n"], StringSplitOptions.None);
        while (!parser.EndOfData)
        {
            // The parser names the next line, and then skips those that are blank.
            var line = Array.FindIndex(lines, (int)parser.LineNumber - 1, one => !string.IsNullOrWhiteSpace(one)) + 1;
            var row = new SheetRow(line, NextCells(parser));
            if (row.Cells.Length == 0 || row.Cells.Any(cell => cell.Length > 0))
                yield return row;
        }
    }

    public Refusal Fault(string cause) => new(RefusalCode.InputMalformed, $"line {Line}: {cause}");

    private static string[] NextCells(TextFieldParser parser)
    {
        try
        {
            return [.. parser.ReadFields()!.Select(Unmarked)];
        }
        catch (MalformedLineException)
        {
            return [];
        }
    }

    // People write ="0x12…" or '0x12… to keep a spreadsheet from making a number of a cell.
    private static string Unmarked(string cell) =>
        PastedText.Trim(cell) switch
        {
            ['=', '"', .. var text, '"'] => text,
            ['\'', .. var text] => text,
            var text => text,
        };
}
