using VaultGrid.Client;

namespace VaultGrid.Cli.Running;

internal static class Listing
{
    /// <summary>Reads a listing to its end, in the largest pages.</summary>
    public static async Task<Outcome<List<T>>> AllAsync<TQuery, T>(Func<TQuery, Task<Outcome<Page<T>>>> read, TQuery query)
        where TQuery : PageQuery
    {
        var items = new List<T>();
        do
        {
            if (!(await read(query with { Limit = PageQuery.LimitMax })).Is(out var page, out var refusal))
                return refusal;
            items.AddRange(page.Items);
            query = query with { After = page.Next };
        } while (query.After is not null);

        return items;
    }
}
