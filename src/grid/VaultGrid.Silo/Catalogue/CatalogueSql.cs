using VaultGrid.Grains;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Catalogue;

/// <summary>
/// The statements of pages; each filter has an index that ends with the position, so a page costs the same wherever it begins. Each asks
/// for one row more than wanted.
/// </summary>
internal static class CatalogueSql
{
    public static SqlStatement Trusts(TrustListing query, long below)
    {
        // An operator's own are found by a table of who is named where.
        var (source, position) = query.Operator is null
            ? ("trust_catalogue t", "t.position")
            : ("trust_operator o JOIN trust_catalogue t ON t.position = o.position", "o.position");
        return new SqlStatement($"SELECT t.position, t.report FROM {source} WHERE {position} < @below", ("@below", below))
            .And("o.operator", "@operator", query.Operator)
            .And("t.chain", "@chain", Bytes(query.Chain))
            .And("t.state", "@state", (int?)query.State)
            .Page($"{position} DESC", query.Limit);
    }

    public static SqlStatement Domains(DomainListing query, (long Number, long Position) above)
    {
        const string Select = "SELECT position, trust_number, report FROM domain_catalogue";

        // Those behind a Trust stand in order of their Trust: what was re-wrapped in the meantime is not passed over again and again.
        var rows = query.Below is { } below
            ? new SqlStatement(
                $"{Select} WHERE retired = 0 AND trust_number < @number AND (trust_number, position) > (@from, @above)",
                ("@number", (long)Math.Min(below, long.MaxValue)),
                ("@from", above.Number),
                ("@above", above.Position)
            )
            : new SqlStatement($"{Select} WHERE position > @above", ("@above", above.Position));
        return rows.And("chain", "@chain", Bytes(query.Chain))
            .And("owner", "@owner", query.Owner)
            .Page(query.Below is null ? "position" : "trust_number, position", query.Limit);
    }

    public static SqlStatement HsmKeys(bool ofChain, (long Cluster, long Node, byte[] Chain) above, int limit)
    {
        var (condition, order) = ofChain
            ? ("chain = @chain AND (cluster, node) > (@cluster, @node)", "cluster, node")
            : ("(cluster, node, chain) > (@cluster, @node, @chain)", "cluster, node, chain");
        return new SqlStatement(
            $"SELECT report FROM hsm_key WHERE {condition}",
            ("@cluster", above.Cluster),
            ("@node", above.Node),
            ("@chain", above.Chain)
        ).Page(order, limit);
    }

    public static SqlStatement Operators((string Identity, byte[] Key) above, int limit) =>
        new SqlStatement(
            "SELECT report FROM trust_operator_key WHERE (identity, key) > (@identity, @key)",
            ("@identity", above.Identity),
            ("@key", above.Key)
        ).Page("identity, key", limit);

    // A filter without a value is left out.
    private static SqlStatement And(this SqlStatement query, string column, string parameter, object? value) =>
        value is null ? query : new($"{query.Sql} AND {column} = {parameter}", [.. query.Parameters, (parameter, value)]);

    private static SqlStatement Page(this SqlStatement query, string order, int limit) =>
        new($"{query.Sql} ORDER BY {order} LIMIT @limit", [.. query.Parameters, ("@limit", limit + 1)]);

    private static byte[]? Bytes(TrustId? chain) => chain is { } id ? CatalogueMark.Bytes(id) : null;
}
