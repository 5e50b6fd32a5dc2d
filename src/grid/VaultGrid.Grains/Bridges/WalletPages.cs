namespace VaultGrid.Grains.Bridges;

internal static class WalletPages
{
    /// <inheritdoc cref="Paging.Cut"/>
    public static WalletPage<T> Cut<T>(IReadOnlyList<T> rows, int limit, Func<T, string> cursorOf)
    {
        var (items, next) = Paging.Cut(rows, limit, cursorOf);
        return new WalletPage<T>(items, next);
    }
}
