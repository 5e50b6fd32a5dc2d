using System.Text.RegularExpressions;

namespace VaultGrid.Cli.Wallets;

/// <summary>
/// A column of amounts as spreadsheets show them. One file has one decimal mark. <c>1,234</c> alone could be two amounts a thousand times
/// apart, so it is taken only where the other rows or the user say which.
/// </summary>
internal static partial class SheetAmounts
{
    /// <summary>The amounts with a decimal point and without thousands marks.</summary>
    /// <param name="rows">The rows.</param>
    /// <param name="column">The column with the amounts.</param>
    /// <param name="given">The decimal mark, where the user names it.</param>
    public static Outcome<List<string>> Normalise(IReadOnlyList<SheetRow> rows, int column, char? given)
    {
        var cells = new List<Cell>();
        foreach (var row in rows)
        {
            var cell = new Cell(row, row[column], With(row[column], '.'), With(row[column], ','));
            if (cell is { WithPoint: null, WithComma: null })
                return row.Fault(WhyNoAmount(cell.Text));
            cells.Add(cell);
        }

        var telling = cells.Find(cell => cell.WithPoint is null || cell.WithComma is null);
        var isPoint = given is null ? telling is not { WithPoint: null } : given == '.';
        var (mark, other) = isPoint ? ("point", ',') : ("comma", '.');

        // A decimal mark elsewhere doesn't prove that the other mark groups thousands: somebody may have typed this one row.
        var isGrouped = cells.Exists(cell => !cell.IsAmbiguous && cell.Text.Contains(other, StringComparison.Ordinal));
        foreach (var cell in cells)
        {
            if ((isPoint ? cell.WithPoint : cell.WithComma) is null)
            {
                var source = given is null ? $"line {telling!.Row.Line} has" : "--decimal names";
                return cell.Row.Fault($"'{cell.Text}' is no amount with the decimal {mark} that {source}");
            }

            var isProven = telling is not null && (isGrouped || !cell.Text.Contains(other, StringComparison.Ordinal));
            if (cell.IsAmbiguous && given is null && !isProven)
                return cell.Row.Fault(
                    $"'{cell.Text}' is {cell.WithPoint} with --decimal point, and {cell.WithComma} with --decimal comma: give one of them"
                );
        }

        return cells.ConvertAll(cell => (isPoint ? cell.WithPoint : cell.WithComma)!);
    }

    /// <summary>True for a number like <c>1.23457E+11</c>, which a spreadsheet has cut to a few digits.</summary>
    public static bool IsScientific(string text) => Scientific().IsMatch(text);

    private static string? With(string text, char mark)
    {
        var match = (mark == '.' ? WithPoint() : WithComma()).Match(text);
        if (!match.Success)
            return null;
        var whole = string.Concat(match.Groups["whole"].Value.Where(char.IsAsciiDigit)).PadLeft(1, '0');
        var fraction = match.Groups["fraction"].Value.TrimEnd('0');
        return fraction.Length == 0 ? whole : $"{whole}.{fraction}";
    }

    private static string WhyNoAmount(string text)
    {
        if (text.Length == 0)
            return "the amount is missing";
        return IsScientific(text)
            ? $"the amount '{text}' is in scientific notation, and may have lost digits: format the column as text, and enter it again"
            : $"'{text}' is no amount: expected a positive number such as 1234.5, without a unit";
    }

    [GeneratedRegex(@"^(?=.*[0-9])(?<whole>[0-9]*|[1-9][0-9]{0,2}(?<by>[,'’\p{Zs}])[0-9]{3}(\k<by>[0-9]{3})*)(\.(?<fraction>[0-9]+))?\z")]
    private static partial Regex WithPoint();

    [GeneratedRegex(@"^(?=.*[0-9])(?<whole>[0-9]*|[1-9][0-9]{0,2}(?<by>[.'’\p{Zs}])[0-9]{3}(\k<by>[0-9]{3})*)(,(?<fraction>[0-9]+))?\z")]
    private static partial Regex WithComma();

    [GeneratedRegex(@"^[0-9]+([.,][0-9]+)?[eE][+-][0-9]+\z")]
    private static partial Regex Scientific();

    private sealed record Cell(SheetRow Row, string Text, string? WithPoint, string? WithComma)
    {
        public bool IsAmbiguous => WithPoint is not null && WithComma is not null && WithPoint != WithComma;
    }
}
