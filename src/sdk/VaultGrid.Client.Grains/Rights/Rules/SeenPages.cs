namespace VaultGrid.Client.Grains;

/// <summary>Pages of what a caller sees, out of a listing of everything.</summary>
internal static class SeenPages
{
    /// <summary>Reads on until a page is full. It ends at an item that is seen, because a mark may name its item.</summary>
    /// <param name="wanted">Which page.</param>
    /// <param name="list">The listing, from a mark and with a limit.</param>
    /// <param name="check">Null for an item that is seen.</param>
    /// <param name="reads">
    /// After so many the page is given out as it is, short and with its mark: for listings without end, whose marks tell nothing.
    /// </param>
    public static async Task<Outcome<Page<T>>> FillAsync<T>(
        PageQuery wanted,
        Func<string?, int, Task<Outcome<Page<T>>>> list,
        Func<T, ValueTask<Refusal?>> check,
        int reads = int.MaxValue
    )
    {
        var items = new List<T>();
        for (var (after, limit) = (wanted.After, wanted.Limit); ; )
        {
            if (!(await list(after, limit).ConfigureAwait(false)).Is(out var page, out var refusal))
                return refusal;
            var (before, read) = (items.Count, 0);
            for (; read < page.Items.Count && items.Count < wanted.Limit; read++)
            {
                if (await check(page.Items[read]).ConfigureAwait(false) is not { } denied)
                    items.Add(page.Items[read]);
                else if (denied.Code.IsRetriable())
                    return denied;
            }

            if (read < page.Items.Count)
            {
                // Full in the middle, where there is no mark: the same again, up to there.
                items.RemoveRange(before, items.Count - before);
                limit = read;
                continue;
            }

            if (page.Next is null || items.Count == wanted.Limit || --reads == 0)
                return new Page<T>(items, page.Next);
            (after, limit) = (page.Next, Math.Min(4 * limit, PageQuery.LimitMax));
        }
    }
}
