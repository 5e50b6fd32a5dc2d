namespace VaultGrid.Client;

internal static class Pages
{
    /// <summary>Reads a listing to its end; <paramref name="read"/> gets the cursor of the page before.</summary>
    public static async Task<Outcome<List<T>>> AllAsync<T>(Func<string?, Task<Outcome<Page<T>>>> read)
    {
        var items = new List<T>();
        string? after = null;
        do
        {
            if (!(await read(after).ConfigureAwait(false)).Is(out var page, out var refusal))
                return refusal;
            items.AddRange(page.Items);
            after = page.Next;
        } while (after is not null);

        return items;
    }
}
