namespace VaultGrid.Client.Testing;

/// <summary>Cuts listings into pages.</summary>
internal static class Pages
{
    public static Page<T> ByName<T>(IEnumerable<T> items, Func<T, string> name, PageQuery query)
    {
        var rest = items.Where(item => string.CompareOrdinal(name(item), query.After) > 0).OrderBy(name, StringComparer.Ordinal).ToList();
        var (page, next) = Paging.Cut(rest, query.Limit, name);
        return new Page<T>(page, next);
    }

    /// <summary>Lists items that are given oldest first, and that only grow at their end.</summary>
    public static Outcome<Page<T>> NewestFirst<T>(IEnumerable<T> items, Func<T, bool> isWanted, PageQuery query)
    {
        if (!Paging.Below(query.After).Is(out var below, out var refusal))
            return refusal;
        var rest = items.Index().Where(each => each.Index < below && isWanted(each.Item)).Reverse().ToList();
        var (page, next) = Paging.Cut(rest, query.Limit, each => Paging.CursorOf(each.Index));
        return new Page<T>([.. page.Select(each => each.Item)], next);
    }
}
