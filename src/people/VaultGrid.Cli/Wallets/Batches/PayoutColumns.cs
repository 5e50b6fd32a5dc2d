namespace VaultGrid.Cli.Wallets;

/// <summary>Where a file of payouts has each column, by the names in its header.</summary>
internal sealed record PayoutColumns(SheetRow Header, int To, int Amount, int? Asset, int? Id, int? Purpose)
{
    // The first of each is the documented name, and wins over the others.
    public static readonly string[] ToNames = ["to", "address", "payee", "recipient"],
        AmountNames = ["amount"],
        AssetNames = ["asset", "token", "currency"],
        IdNames = ["id", "payment id", "payout id", "withdrawal id"],
        PurposeNames = ["purpose", "description"];

    /// <summary>The columns that have a name, but none that means something here, and that the user didn't name to be ignored.</summary>
    public required IReadOnlyList<int> Unknown { get; init; }

    public static bool IsHeader(SheetRow row) =>
        row.Cells.Any(name => IsAmong(name, ToNames)) && row.Cells.Any(name => IsAmong(name, AmountNames));

    public static Outcome<PayoutColumns> Of(SheetRow header, IReadOnlyList<string> ignored)
    {
        var read = Enumerable.Range(0, header.Cells.Length).Where(at => header[at].Length > 0 && !IsAmong(header[at], ignored)).ToList();
        var found = new[] { ToNames, AmountNames, AssetNames, IdNames, PurposeNames }.Select(Find).ToList();
        if (found.Find(columns => columns.Count > 1) is { } rivals)
            return header.Fault($"the columns '{header[rivals[0]]}' and '{header[rivals[1]]}' mean the same: rename one");
        if (
            found.ConvertAll(columns => columns is [var only] ? only : default(int?))
            is not [{ } to, { } amount, var asset, var id, var purpose]
        )
            return header.Fault("the columns of payees and amounts can't be ignored");
        return new PayoutColumns(header, to, amount, asset, id, purpose)
        {
            Unknown = [.. read.Except(found.SelectMany(columns => columns))],
        };

        List<int> Find(string[] names) => Named(names[..1]) is { Count: > 0 } exact ? exact : Named(names);

        List<int> Named(string[] names) => read.FindAll(at => IsAmong(header[at], names));
    }

    // 'Payment ID', payment_id and paymentId are one name.
    public static bool IsAmong(string name, IEnumerable<string> names) =>
        names.Select(Joined).Contains(Joined(name), StringComparer.OrdinalIgnoreCase);

    private static string Joined(string name) => string.Concat(name.Where(sign => sign is not (' ' or '_' or '-')));
}
