namespace VaultGrid.Client.Operations;

/// <summary>The query strings of the listings of deposit addresses and deposits. The wallet checks their values.</summary>
internal static class DepositQueries
{
    public static readonly Parameters<AddressQuery> Addresses = Queries
        .Paged(new AddressQuery())
        .WithOptional("reference", query => query.Reference, (query, text) => query with { Reference = text })
        .WithOptional("address", query => query.Address, (query, text) => query with { Address = text });

    public static readonly Parameters<DepositQuery> Deposits = Queries
        .Paged(new DepositQuery())
        .WithOptional("state", query => query.State, (query, text) => query with { State = text })
        .WithOptional("reference", query => query.Reference, (query, text) => query with { Reference = text });
}
