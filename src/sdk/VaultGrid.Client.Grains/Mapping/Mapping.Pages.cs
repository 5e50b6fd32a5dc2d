using System.Globalization;

namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    /// <summary>One page of a listing that a grain gives whole. Its mark is the number of those before the next page.</summary>
    public static Outcome<Page<T>> ToPage<T>(IEnumerable<T> all, PageQuery page)
    {
        if (page.Limit is < 1 or > PageQuery.LimitMax)
            return new Refusal(RefusalCode.PageInvalid, $"a page has 1 to {PageQuery.LimitMax} items, not {page.Limit}");
        if (!int.TryParse(page.After ?? "0", NumberStyles.None, CultureInfo.InvariantCulture, out var passed))
            return new Refusal(RefusalCode.PageInvalid, "invalid 'after' mark: use the one from the previous page");
        var rest = all.Skip(passed).ToList();
        var next = rest.Count > page.Limit ? (passed + page.Limit).ToString(CultureInfo.InvariantCulture) : null;
        return new Page<T>([.. rest.Take(page.Limit)], next);
    }
}
