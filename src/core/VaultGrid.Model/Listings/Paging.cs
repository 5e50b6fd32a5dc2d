using System.Collections.Immutable;
using System.Globalization;

namespace VaultGrid.Model;

/// <summary>The rules that all listings share: how large a page is, where it ends, and how a bad cursor is refused.</summary>
public static class Paging
{
    /// <summary>The most items on a page.</summary>
    public const int MaxLimit = 500;

    /// <summary>The refusal of a cursor that the listing can't have given.</summary>
    public static Refusal InvalidCursor { get; } =
        new(RefusalCode.PageInvalid, "invalid 'after' cursor: use the one from the previous page");

    /// <summary>Null for a limit from 1 to <see cref="MaxLimit"/>; otherwise <c>page.invalid</c>.</summary>
    public static Refusal? CheckLimit(int limit) =>
        limit is < 1 or > MaxLimit ? new Refusal(RefusalCode.PageInvalid, $"a page has 1 to {MaxLimit} items, not {limit}") : null;

    /// <summary>The cursor of a numbered row.</summary>
    public static string CursorOf(long number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>The number in a cursor of <see cref="CursorOf"/>; null for any other text.</summary>
    public static long? NumberOf(string cursor) =>
        long.TryParse(cursor, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>For a listing with the newest first: the page has rows below this number. Without a cursor, that is all rows.</summary>
    public static Outcome<long> Below(string? after) =>
        after is null ? long.MaxValue
        : NumberOf(after) is { } number ? number
        : InvalidCursor;

    /// <summary>For a listing with the oldest first: the position at which the page starts. Without a cursor, 0.</summary>
    public static Outcome<long> From(string? after) => Below(after ?? "0");

    /// <summary>Cuts a page from rows. Read one row more than the limit: that row tells that there is a next page.</summary>
    /// <returns>The page's rows, and the cursor of its last one; null on the last page.</returns>
    public static (ImmutableArray<T> Items, string? Next) Cut<T>(IReadOnlyList<T> rows, int limit, Func<T, string> cursorOf)
    {
        ArgumentNullException.ThrowIfNull(rows);
        ArgumentNullException.ThrowIfNull(cursorOf);
        return ([.. rows.Take(limit)], rows.Count > limit ? cursorOf(rows[limit - 1]) : null);
    }
}
