using System.Data.Common;
using System.Globalization;

namespace VaultGrid.Silo.Events;

/// <summary>
/// A place in the feed. A restored database gives old positions to new events, but draws new marks for them. So if the feed has both
/// position and mark, everything before them is what the reader has seen.
/// </summary>
internal readonly record struct FeedCursor(long Position, long Mark)
{
    /// <summary>From a row that begins with position and mark.</summary>
    public static FeedCursor Of(DbDataReader row) => new(row.GetInt64(0), row.GetInt64(1));

    public static Outcome<FeedCursor> From(string text) =>
        text.Split('-') is [var first, var second]
        && long.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out var position)
        && long.TryParse(second, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var mark)
        && new FeedCursor(position, mark) is var cursor
        && cursor.ToString() == text
            ? cursor
            : new Refusal(RefusalCode.PageInvalid, "invalid cursor: use a page's 'next' or an event's 'cursor', unchanged");

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Position}-{Mark:x13}");
}
