namespace VaultGrid.Cli.Wallets;

/// <summary>Where a file of payouts has each column, by the names in its header.</summary>
internal sealed record PayoutColumns(SheetRow Header, int To, int Amount, int? Asset, int? Id, int? Purpose)
{
    // The first of each is the documented name, and wins over the others.
    private static readonly string[] ToNames = ["to", "address", "payee", "recipient"],
        AmountNames = ["amount"],
        AssetNames = ["asset", "token", "currency"],
        IdNames = ["id", "payment id", "payout id", "withdrawal id"],
        PurposeNames = ["purpose", "description"];

    /// <summary>The names of the columns that mean nothing here.</summary>
    public IEnumerable<string> Ignored =>
        Header.Cells.Where((name, at) => name.Length > 0 && at != To && at != Amount && at != Asset && at != Id && at != Purpose);

    public static bool IsHeader(SheetRow row) => Find(row, ToNames).Count > 0 && Find(row, AmountNames).Count > 0;

    public static Outcome<PayoutColumns> Of(SheetRow header)
    {
        var found = new[] { ToNames, AmountNames, AssetNames, IdNames, PurposeNames }.Select(names => Find(header, names)).ToList();
        if (found.Find(columns => columns.Count > 1) is { } rivals)
            return header.Fault($"the columns '{header[rivals[0]]}' and '{header[rivals[1]]}' mean the same: rename one");
        var at = found.ConvertAll(columns => columns is [var only] ? only : default(int?));
        return new PayoutColumns(header, at[0]!.Value, at[1]!.Value, at[2], at[3], at[4]);
    }

    private static List<int> Find(SheetRow row, string[] names)
    {
        return Named(names[..1]) is { Count: > 0 } exact ? exact : Named(names);

        List<int> Named(string[] any) =>
            [.. Enumerable.Range(0, row.Cells.Length).Where(at => any.Contains(row[at], StringComparer.OrdinalIgnoreCase))];
    }
}
