namespace VaultGrid.Exchange;

/// <summary>Who owns what. The customers and the house together own what the chains hold, once nothing is under way.</summary>
internal sealed class Ledger(Database database)
{
    /// <summary>The exchange itself: it brings the capital and pays the fees. No customer can have this name.</summary>
    public const string House = "(house)";

    /// <summary>Books an entry, unless its id is booked already. To be called within a commit.</summary>
    public void Book(string id, string holder, string account, string asset, Amount amount)
    {
        if (database.Execute($"INSERT OR IGNORE INTO entry VALUES ({id}, {holder}, {account}, {asset}, {amount.ToString()})") == 0)
            return;
        var balance = BalanceOf(holder, account, asset) + amount;
        database.Execute($"INSERT OR REPLACE INTO balance VALUES ({holder}, {account}, {asset}, {balance.ToString()})");
    }

    /// <summary>Takes an entry back by one under <paramref name="id"/>, if it is booked. To be called within a commit.</summary>
    public void Reverse(string entry, string id)
    {
        foreach (var row in database.Query($"SELECT holder, account, asset, amount FROM entry WHERE id = {entry}"))
            Book(id, row[0], row[1], row[2], -Amount.Of(row[3]));
    }

    public bool Has(string id) => database.Query($"SELECT id FROM entry WHERE id = {id}") is not [];

    public Amount BalanceOf(string holder, string account, string asset) =>
        database.Query($"SELECT amount FROM balance WHERE holder = {holder} AND account = {account} AND asset = {asset}") is [[var amount]]
            ? Amount.Of(amount)
            : default;

    public IEnumerable<Balance> BalancesOf(string holder) =>
        database
            .Query($"SELECT account, asset, amount FROM balance WHERE holder = {holder} ORDER BY account, asset")
            .Select(row => new Balance(row[0], row[1], row[2]));

    public IEnumerable<Total> Totals() =>
        database
            .Query($"SELECT account, asset, holder, amount FROM balance ORDER BY account, asset")
            .GroupBy(row => (Account: row[0], Asset: row[1]))
            .Select(rows => new Total(
                rows.Key.Account,
                rows.Key.Asset,
                Customers: Sum(rows.Where(row => row[2] != House)),
                House: Sum(rows.Where(row => row[2] == House))
            ));

    private static string Sum(IEnumerable<string[]> rows) =>
        rows.Aggregate(default(Amount), (sum, row) => sum + Amount.Of(row[3])).ToString();
}

internal sealed record Balance(string Account, string Asset, string Amount);

internal sealed record Total(string Account, string Asset, string Customers, string House);
