using System.Globalization;
using VaultGrid.Grains;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.History;

/// <summary>
/// The statement of a page; each combination of filters has an index that ends with the position. A state is written as a number, so that a
/// planner sees that an index of requests that are not done serves it.
/// </summary>
internal static class HistorySelect
{
    /// <summary>The condition that a request is of <c>@cluster</c>, as its first cluster or another.</summary>
    public const string InCluster = """
        (cluster = @cluster
        OR EXISTS (SELECT 1 FROM request_cluster other WHERE other.cluster = @cluster AND other.position = request_history.position))
        """;

    // SQLite joins 500 statements at most.
    private const int MostClusters = 200;

    public static SqlStatement Statement(HistoryQuery query, long below)
    {
        List<(string, object?)> parameters = [("@below", below), ("@limit", query.Limit + 1)];
        if (query.Cluster is { } cluster)
            parameters.Add(("@cluster", (long)cluster.Number));
        if (query.Caller is { } caller)
            parameters.Add(("@caller", caller));
        if (query.Customer is { } customer)
            parameters.Add(("@customer", customer));
        return new(Sql(query), [.. parameters]);
    }

    private static string Sql(HistoryQuery query)
    {
        var rest = Rest(query);
        if (query.Customer is not null)
        {
            var within = query.Cluster is null ? "" : $" AND {InCluster}";
            return Page("request_customer own JOIN request_history USING (position)", $" AND own.customer = @customer{within}{rest}");
        }

        string[] clusters =
            query.Cluster is not null ? ["@cluster"]
            : query.Among is { IsDefault: false, Length: <= MostClusters } among ? [.. among.Select(cluster => cluster.ToString())]
            : [];
        if (clusters.Length == 0)
            return Page("request_history", rest);

        // A request of several clusters stands under its first; to the others leads a table that is empty for all else. A page of each,
        // then of all.
        var pages = clusters.SelectMany(cluster =>
            (string[])
                [
                    Page("request_history", $" AND cluster = {cluster}{rest}"),
                    Page("request_cluster other JOIN request_history USING (position)", $" AND other.cluster = {cluster}{rest}"),
                ]
        );
        var all = string.Join(clusters.Length == 1 ? " UNION ALL " : " UNION ", pages.Select(page => $"SELECT * FROM ({page}) part"));
        return $"SELECT position, report FROM ({all}) found ORDER BY position DESC LIMIT @limit";
    }

    private static string Page(string source, string conditions) =>
        $"SELECT position, report FROM {source} WHERE position < @below{conditions} ORDER BY position DESC LIMIT @limit";

    private static string Rest(HistoryQuery query)
    {
        var state = query.State is { } wanted ? string.Create(CultureInfo.InvariantCulture, $" AND state = {(int)wanted}") : "";
        var open =
            query.State is { } other && other != RequestState.Done
                ? string.Create(CultureInfo.InvariantCulture, $" AND state <> {(int)RequestState.Done}")
                : "";
        return state + open + (query.Caller is null ? "" : " AND caller = @caller");
    }
}
