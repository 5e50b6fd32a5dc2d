using System.Text.RegularExpressions;
using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

/// <summary>
/// The payouts in a CSV file (docs/reference/wallet.md, "Batch files"). No row is skipped and nothing is guessed: what is unclear is
/// refused.
/// </summary>
/// <param name="Payouts">Each payout with its row.</param>
internal sealed partial record PayoutSheet(IReadOnlyList<(SheetRow Row, Payout Payout)> Payouts)
{
    private const string Separators = ",;\t|";

    /// <summary>Finds the payouts in a file.</summary>
    /// <param name="file">Its bytes.</param>
    /// <param name="batch">The batch's id. Without a column of ids, payouts are numbered after it.</param>
    /// <param name="asset">The asset of rows that name none.</param>
    /// <param name="decimalMark">The decimal mark, where the user names it.</param>
    /// <param name="ignored">The columns that the user names as saying nothing about what is paid.</param>
    public static Outcome<PayoutSheet> Of(byte[] file, string batch, string? asset, char? decimalMark, params IReadOnlyList<string> ignored)
    {
        if (!SheetRow.TextOf(file).Is(out var text, out var refusal))
            return refusal;
        foreach (var separator in SeparatorsOf(text))
        {
            var rows = SheetRow.Split(text, separator).ToList();
            var header = rows.FindIndex(PayoutColumns.IsHeader);
            if (header < 0)
                continue;
            if (CheckTitles(rows[..header]) is { } early)
                return early;
            return PayoutColumns
                .Of(rows[header], ignored)
                .Then(columns => Of(rows[(header + 1)..], columns, separator, batch, asset, decimalMark));
        }

        return new Refusal(RefusalCode.InputMalformed, "no row names the columns: expected a header such as 'id,to,amount,asset,purpose'");
    }

    /// <summary>The separator that a file names, or else those to try.</summary>
    public static string SeparatorsOf(string text) =>
        SeparatorLine().Match(text) is { Success: true } named ? named.Groups[1].Value : Separators;

    /// <summary>Refuses rows above the header that would be left out in silence.</summary>
    public static Refusal? CheckTitles(List<SheetRow> titles) =>
        titles.Find(title => title.Cells.Any(HasAddress))?.Fault("an address stands above the header: move the row below it, or remove it");

    public static bool HasAddress(string text) => Address().IsMatch(text);

    /// <summary>A refusal of the grid with the line of the payout that it names.</summary>
    public Refusal Located(Refusal refusal) =>
        Payouts.FirstOrDefault(one => one.Payout.Id == refusal.Reason?.Payout).Row is { } row
            ? refusal with
            {
                Detail = $"line {row.Line}: {refusal.Detail}",
            }
            : refusal;

    private static Outcome<PayoutSheet> Of(
        List<SheetRow> rows,
        PayoutColumns columns,
        char separator,
        string batch,
        string? asset,
        char? decimalMark
    )
    {
        if (rows.Count is 0 or > BatchDocument.Limit)
            return columns.Header.Fault($"{rows.Count} rows follow the header; a batch has 1 to {BatchDocument.Limit}");

        // It may name another asset, another chain, or the ids that keep a file from being paid twice.
        if (
            columns.Unknown.Where(at => rows.Exists(row => row[at].Length > 0)).Select(at => columns.Header[at]).FirstOrDefault() is
            { } unknown
        )
            return columns.Header.Fault(
                $"the column '{unknown}' is unknown: rename it, or give --ignore-column '{unknown}' if it says nothing about what is paid"
            );

        var isRagged = rows.Exists(row => row.Cells.Length != columns.Header.Cells.Length);
        var lines = new Dictionary<string, long>(StringComparer.OrdinalIgnoreCase);
        foreach (var row in rows)
        {
            if ((FaultOf(row, columns, asset) ?? (separator == ',' ? SplitAmount(row, columns, isRagged) : null)) is { } cause)
                return row.Fault(cause);
            if (columns.Id is not null && !lines.TryAdd(row[columns.Id], row.Line))
                return row.Fault($"the id '{row[columns.Id]}' is also that of line {lines[row[columns.Id]]}");
        }

        if (!SheetAmounts.Normalise(rows, columns.Amount, decimalMark).Is(out var amounts, out var refusal))
            return refusal;
        return new PayoutSheet([.. rows.Select((row, index) => (row, PayoutOf(row, index)))]);

        Payout PayoutOf(SheetRow row, int index) =>
            new()
            {
                Id = columns.Id is null ? $"{batch}-{index + 1}" : row[columns.Id],
                To = row[columns.To],
                Amount = amounts[index],
                Asset = row[columns.Asset] is { Length: > 0 } own ? own : asset,
                Purpose = row[columns.Purpose] is { Length: > 0 } purpose ? Blanks().Replace(purpose, " ") : null,
            };
    }

    private static string? FaultOf(SheetRow row, PayoutColumns columns, string? asset)
    {
        if (row.Cells.Length == 0)
            return "its quotes don't match";
        if (PayoutColumns.IsHeader(row))
            return "this is a second header: remove it";
        if (row.Cells.Index().FirstOrDefault(cell => cell.Item.Length > 0 && columns.Header[cell.Index].Length == 0).Item is { } stray)
            return $"'{stray}' stands in a column without a name: name the column, and quote cells that hold the separator";
        if (row[columns.To].Length == 0)
            return "the payee is missing; remove rows of sums and notes";
        if (columns.Id is not null && row[columns.Id].Length == 0)
            return "the id is missing";
        if (new[] { row[columns.To], row[columns.Id] }.FirstOrDefault(SheetAmounts.IsScientific) is { } ruined)
            return $"a spreadsheet has made the number '{ruined}' of an address or id: format the column as text, and enter it again";
        if (row[columns.Purpose].Split('\n').Skip(1).Any(Address().IsMatch))
            return "its purpose goes on over lines with addresses: a closing quote is missing";
        return columns.Asset is not null && row[columns.Asset].Length == 0 && asset is null
            ? "the asset is missing: fill it in, or give --asset"
            : null;
    }

    // Written by hand, 1,250 fills the next column. Ids may well be small numbers, and longer numbers are invoices rather than decimals.
    private static string? SplitAmount(SheetRow row, PayoutColumns columns, bool isRagged)
    {
        var (amount, next) = (row[columns.Amount], row[columns.Amount + 1]);
        var whole = next.Split('.')[0];
        return IsDigits(amount) && IsDigits(whole) && (isRagged || (whole.Length <= 3 && columns.Id != columns.Amount + 1))
            ? $"'{amount},{next}' may be one amount or two cells: write the amount with a decimal point"
            : null;
    }

    private static bool IsDigits(string text) => text.Length > 0 && text.All(char.IsAsciiDigit);

    [GeneratedRegex("^\"?sep=(.)\"?[\r\n]", RegexOptions.IgnoreCase)]
    private static partial Regex SeparatorLine();

    [GeneratedRegex(@"\b(0x[0-9a-f]{40}|(bc|tb|bcrt)1[0-9a-z]{30,}|[123mn][0-9a-z]{25,34})\b", RegexOptions.IgnoreCase)]
    private static partial Regex Address();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Blanks();
}
