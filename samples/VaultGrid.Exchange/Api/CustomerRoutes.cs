namespace VaultGrid.Exchange;

/// <summary>Customers, their deposit addresses and their balances.</summary>
internal static class CustomerRoutes
{
    public static void Map(IEndpointRouteBuilder api)
    {
        api.MapPost("/customers", AddAsync);
        api.MapGet("/customers/{name}", (string name, Database database, Ledger ledger) =>
            Describe(name, database, ledger) is { Addresses.Count: > 0 } customer
                ? Results.Ok(customer)
                : Problems.Unknown($"there is no customer '{name}'")
        );
        api.MapGet("/books", (Ledger ledger) => ledger.Totals());
    }

    // The same name always gets the same address, so the call can be repeated. The SDK has verified each address against the pins.
    private static async Task<IResult> AddAsync(
        string[] names,
        IWallet wallet,
        Database database,
        Ledger ledger,
        IOptions<ExchangeOptions> options,
        CancellationToken aborted
    )
    {
        var issued = new List<DepositAddress>();
        foreach (var account in options.Value.Accounts.Keys)
        {
            if (!(await wallet.IssueAddressesAsync(account, new() { References = names }, aborted)).Is(out var page, out var refusal))
                return Problems.Of(refusal);
            issued.AddRange(page.Items);
        }

        database.Commit(() =>
            issued.Sum(one => database.Execute($"INSERT OR IGNORE INTO address VALUES ({one.Reference}, {one.Account}, {one.Address})"))
        );
        return Results.Ok(names.Select(name => Describe(name, database, ledger)));
    }

    private static Customer Describe(string name, Database database, Ledger ledger) =>
        new(
            name,
            database.Query($"SELECT account, address FROM address WHERE customer = {name}").ToDictionary(row => row[0], row => row[1]),
            ledger.BalancesOf(name)
        );

    private sealed record Customer(string Name, Dictionary<string, string> Addresses, IEnumerable<Balance> Balances);
}
