namespace VaultGrid.Client;

/// <summary>Cells of CSV (RFC 4180) that a spreadsheet shows, and never runs.</summary>
internal static class CsvCells
{
    // Amounts, addresses and hashes stand as they are, unless a grid answers something else in their place.
    public static string? Word(string? word) => word is null || word.All(c => char.IsAsciiLetterOrDigit(c) || c == '.') ? word : Text(word);

    // Only digits follow a minus here, which a spreadsheet would else take for a formula.
    public static string? Number(string? number) => number is null || ExactAmount.IsDecimal(number) ? number : Word(number);

    // Spreadsheets run a formula whether it is quoted or not, and some begin a new cell at a semicolon.
    public static string? Text(string? text) =>
        text is null ? null : $"\"{string.Join(';', text.Split(';').Select(Marked)).Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    // East Asian spreadsheets take the full-width signs too, and a quote could hide one after a semicolon.
    private static string Marked(string text) =>
        text.TrimStart(' ') is [var first, ..]
        && ("=+-@＝＋－＠\"".Contains(first, StringComparison.Ordinal) || char.IsWhiteSpace(first) || char.IsControl(first))
            ? "'" + text
            : text;
}
