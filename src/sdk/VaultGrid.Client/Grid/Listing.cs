namespace VaultGrid.Client;

/// <summary>Follows the cursors of a listing, in the largest pages.</summary>
public static class Listing
{
    /// <summary>The pages one by one, each read when it is wanted. A refusal is the last element, also of a cursor that repeats.</summary>
    /// <param name="read">Reads one page, such as <c>page => grid.ListRequestsAsync(page, cancellationToken)</c>.</param>
    /// <param name="query">The filter, and where to start. Its <see cref="PageQuery.Limit"/> is ignored.</param>
    public static async IAsyncEnumerable<Outcome<Page<T>>> PagesAsync<TQuery, T>(Func<TQuery, Task<Outcome<Page<T>>>> read, TQuery query)
        where TQuery : PageQuery
    {
        ArgumentNullException.ThrowIfNull(read);
        ArgumentNullException.ThrowIfNull(query);
        var (after, asked) = (query.After, new HashSet<string?>());
        do
        {
            var listed = asked.Add(after)
                ? await read(query with { After = after, Limit = PageQuery.LimitMax }).ConfigureAwait(false)
                : Unverified.Because("the grid repeats a cursor, so its listing would never end");
            yield return listed;
            after = listed.Is(out var page, out _) ? page.Next : null;
        } while (after is not null);
    }

    /// <summary>All items to the listing's end, or the refusal of any page.</summary>
    /// <inheritdoc cref="PagesAsync" path="/param"/>
    public static async Task<Outcome<List<T>>> AllAsync<TQuery, T>(Func<TQuery, Task<Outcome<Page<T>>>> read, TQuery query)
        where TQuery : PageQuery
    {
        var items = new List<T>();
        await foreach (var listed in PagesAsync(read, query).ConfigureAwait(false))
        {
            if (!listed.Is(out var page, out var refusal))
                return refusal;
            items.AddRange(page.Items);
        }

        return items;
    }
}
