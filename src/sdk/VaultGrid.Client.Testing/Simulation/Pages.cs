namespace VaultGrid.Client.Testing;

/// <summary>Cuts listings into pages.</summary>
internal static class Pages
{
    public static Page<T> ByName<T>(IEnumerable<T> items, Func<T, string> name, PageQuery query)
    {
        var rest = items.Where(item => string.CompareOrdinal(name(item), query.After) > 0).OrderBy(name, StringComparer.Ordinal).ToList();
        return new Page<T>([.. rest.Take(query.Limit)], rest.Count > query.Limit ? name(rest[query.Limit - 1]) : null);
    }

    /// <summary>Lists items that are given oldest first, and that only grow at their end.</summary>
    public static Outcome<Page<T>> NewestFirst<T>(IEnumerable<T> items, Func<T, bool> isWanted, PageQuery query)
    {
        var below = int.MaxValue;
        if (query.After is not null && !int.TryParse(query.After, NumberStyles.None, CultureInfo.InvariantCulture, out below))
            return new Refusal(RefusalCode.PageInvalid, "invalid 'after' cursor: use the one from the previous page");
        var rest = items.Index().Where(each => each.Index < below && isWanted(each.Item)).Reverse().ToList();
        var next = rest.Count > query.Limit ? rest[query.Limit - 1].Index.ToString(CultureInfo.InvariantCulture) : null;
        return new Page<T>([.. rest.Take(query.Limit).Select(each => each.Item)], next);
    }
}
