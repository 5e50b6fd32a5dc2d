using System.Text;
using System.Text.RegularExpressions;
using VaultGrid.Cli.Wallets;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>The payees in a CSV file, as spreadsheets save it. No row is skipped; columns with other names say nothing.</summary>
internal static partial class PayeeSheet
{
    // A policy holds far fewer payees than fit in here.
    public const int MaxBytes = 200 * 1024;

    private const int MaxNameLength = 24;

    // Each group begins with the plain letter. Without ICU, Normalize decomposes nothing.
    private const string Accented = "aàáâãäåăą cçćč dď eèéêëęě gğ iìíîïı lł nñńň oòóôõöøő rř sśşšș tţťț uùúûüůű yýÿ zźżž";

    private static readonly string[] AddressNames = ["address", "wallet address", "wallet", "to"],
        NameNames = ["name", "payee", "payee name"],
        ListNames = ["list"];

    /// <summary>Finds the payees. <paramref name="list"/> is for rows that name none.</summary>
    public static Outcome<List<NewPayee>> Of(byte[] file, string? list)
    {
        if (!SheetRow.TextOf(file).Is(out var text, out var refusal))
            return refusal;
        foreach (var separator in PayoutSheet.SeparatorsOf(text))
        {
            var rows = SheetRow.Split(text, separator).ToList();
            var header = rows.FindIndex(row => Column(row, AddressNames) is not null);
            if (header < 0)
                continue;
            return PayoutSheet.CheckTitles(rows[..header]) ?? Of(rows[header], rows[(header + 1)..], list);
        }

        return new Refusal(RefusalCode.InputMalformed, "no row names the columns: expected a header such as 'name,address'");
    }

    private static Outcome<List<NewPayee>> Of(SheetRow header, List<SheetRow> rows, string? usualList)
    {
        if (new[] { AddressNames, NameNames, ListNames }.FirstOrDefault(names => Columns(header, names).Count() > 1) is [var twice, ..])
            return header.Fault($"two columns mean '{twice}': rename one");
        if (rows is [])
            return header.Fault("no row follows the header");
        var (address, name, list) = (Column(header, AddressNames), Column(header, NameNames), Column(header, ListNames));
        foreach (var row in rows)
        {
            if (row.Cells is [] || row.Cells.Any(cell => cell.Contains('\n', StringComparison.Ordinal) && PayoutSheet.HasAddress(cell)))
                return row.Fault("its quotes don't match");
            if (row[address] is "")
                return row.Fault("the address is missing; remove rows of sums and notes");
            if (SheetAmounts.IsScientific(row[address]))
                return row.Fault("a spreadsheet has made a number of the address: format the column as text, and enter it again");
            if (NameOf(row[name]) is { } folded && (folded is not [>= 'a' and <= 'z', ..] || !Ascii.IsValid(folded)))
                return row.Fault("write the name in the letters a to z, with or without accents, and begin it with one");
        }

        return rows.ConvertAll(row => new NewPayee(row[address], NameOf(row[name]), row[list] is "" ? usualList : row[list])
        {
            Source = $"line {row.Line}",
        });
    }

    // People write 'Müller & Söhne Ltd.'. Approvers read the name that comes of it.
    private static string? NameOf(string cell)
    {
        var letters = string.Concat(Accents().Replace(cell, "").ToLowerInvariant().Select(Unaccented));
        var name = Gaps().Replace(letters, "-").TrimStart('-');
        return cell is "" ? null : name[..Math.Min(name.Length, MaxNameLength)].TrimEnd('-');
    }

    private static string Unaccented(char letter) =>
        letter == 'ß'
            ? "ss"
            : $"{Array.Find(Accented.Split(' '), group => group.Contains(letter, StringComparison.Ordinal))?[0] ?? letter}";

    private static int? Column(SheetRow header, string[] names) => Columns(header, names).Cast<int?>().FirstOrDefault();

    private static IEnumerable<int> Columns(SheetRow header, string[] names) =>
        Enumerable.Range(0, header.Cells.Length).Where(at => PayoutColumns.IsAmong(header[at], names));

    [GeneratedRegex(@"\p{M}")]
    private static partial Regex Accents();

    [GeneratedRegex(@"[^\p{L}\p{N}]+")]
    private static partial Regex Gaps();
}
