namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    /// <summary>One page of a listing that a grain gives whole. Its cursor is the number of those before the next page.</summary>
    public static Outcome<Page<T>> ToPage<T>(IEnumerable<T> all, PageQuery page)
    {
        if (Paging.CheckLimit(page.Limit) is { } invalid)
            return invalid;
        if (!Paging.From(page.After).Is(out var passed, out _) || passed > int.MaxValue)
            return Paging.InvalidCursor;
        var (items, next) = Paging.Cut([.. all.Skip((int)passed)], page.Limit, _ => Paging.CursorOf(passed + page.Limit));
        return new Page<T>(items, next);
    }
}
