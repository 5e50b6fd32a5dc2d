namespace VaultGrid.Client;

/// <summary>Cells of CSV (RFC 4180) that a spreadsheet shows, and never runs.</summary>
internal static class CsvCells
{
    // Amounts, addresses and hashes stand as they are, unless a grid answers something else in their place.
    public static string? Word(string? word) => word is null || word.All(c => char.IsAsciiLetterOrDigit(c) || c == '.') ? word : Text(word);

    // Spreadsheets make formulas, numbers and dates of what doesn't begin with a letter, quoted or not; some also begin a new cell at a
    // semicolon.
    public static string? Text(string? text) =>
        text is null ? null : $"\"{string.Join(';', text.Split(';').Select(Marked)).Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    private static string Marked(string text) => text.TrimStart(' ') is [var first, ..] && !char.IsLetter(first) ? "'" + text : text;
}
