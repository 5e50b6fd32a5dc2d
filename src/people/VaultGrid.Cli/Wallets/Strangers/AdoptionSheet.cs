using System.Globalization;
using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

/// <summary>The adoptions in a CSV file (docs/reference/wallet.md). Other columns are ignored: the chain says what was paid.</summary>
internal sealed class AdoptionSheet(SheetRow header)
{
    private const string NoOrder = "-";

    private readonly int? _hash = Find(header, "hash", "transaction hash", "tx hash", "txid", "transaction id", "transaction");
    private readonly int? _id = Find(header, PayoutColumns.IdNames);
    private readonly int? _address = Find(header, PayoutColumns.ToNames);
    private readonly int? _index = Find(header, "index");
    private readonly int? _reference = Find(header, "reference");

    private bool HasColumns => _hash is null ? _address is not null && _reference is not null : _id is not null;

    /// <summary>The rows with ids come first, because a row without one lets held orders go.</summary>
    public static Outcome<List<(SheetRow Row, Adoption Adoption)>> Read(byte[] file)
    {
        if (!SheetRow.TextOf(file).Is(out var text, out var refusal))
            return refusal;
        foreach (var separator in PayoutSheet.SeparatorsOf(text))
        {
            var rows = SheetRow.Split(text, separator).ToList();
            if (rows.FindIndex(row => new AdoptionSheet(row).HasColumns) is >= 0 and var at)
                return new AdoptionSheet(rows[at]).Read(rows[(at + 1)..]);
        }

        return new Refusal(
            RefusalCode.InputMalformed,
            "no row names the columns: expected a header such as 'hash,id' or 'address,reference'"
        );
    }

    private static int? Find(SheetRow header, params string[] names) =>
        names
            .Select(name => (int?)Array.FindIndex(header.Cells, cell => PayoutColumns.IsAmong(cell, [name])))
            .FirstOrDefault(at => at >= 0);

    private Outcome<List<(SheetRow Row, Adoption Adoption)>> Read(List<SheetRow> rows)
    {
        if (rows.Count == 0)
            return new Refusal(RefusalCode.InputMalformed, "no row follows the header");
        if (rows.Find(row => FaultOf(row) is not null) is { } faulty)
            return faulty.Fault(FaultOf(faulty)!);
        return rows.Select(row => (Row: row, Adoption: AdoptionOf(row))).OrderBy(one => one.Adoption.None).ToList();
    }

    private string? FaultOf(SheetRow row)
    {
        if (row.Cells.Length == 0)
            return "its quotes don't match";
        string[] needed = _hash is null ? [row[_address], row[_reference]] : [row[_hash], row[_id]];
        if (needed.Contains(""))
            return _hash is null
                ? "the address or the reference is missing"
                : $"the hash or the id is missing; write '{NoOrder}' for no id";
        if (needed.FirstOrDefault(SheetAmounts.IsScientific) is { } ruined)
            return $"a spreadsheet has made the number '{ruined}' of a cell: format the column as text, and enter it again";
        return row[_index].Length > 0 && IndexOf(row) is null ? $"the index '{row[_index]}' is no number" : null;
    }

    private int? IndexOf(SheetRow row) =>
        int.TryParse(row[_index], NumberStyles.None, CultureInfo.InvariantCulture, out var index) ? index : null;

    private Adoption AdoptionOf(SheetRow row)
    {
        if (_hash is null)
            return new() { Address = row[_address], Reference = row[_reference] };
        var payout = new Adoption
        {
            Hash = row[_hash],
            To = row[_address] is { Length: > 0 } payee ? payee : null,
            Index = IndexOf(row),
        };
        return row[_id] == NoOrder ? payout with { None = true } : payout with { Id = row[_id] };
    }
}
