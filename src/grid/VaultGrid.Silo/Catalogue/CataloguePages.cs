using VaultGrid.Grains;

namespace VaultGrid.Silo.Catalogue;

/// <summary>Pages, made of one row more than wanted, which tells whether there are more.</summary>
internal static class CataloguePages
{
    public static TrustPage Page(List<(long Position, TrustReport Report)> rows, int limit)
    {
        var (page, next) = Paging.Cut(rows, limit, row => Paging.CursorOf(row.Position));
        return new([.. page.Select(row => row.Report)], next);
    }

    public static DomainPage Page(DomainListing query, List<(long Position, long Number, DomainReport Report)> rows)
    {
        var (page, next) = Paging.Cut(rows, query.Limit, row => CatalogueMark.Of(query, row.Number, row.Position));
        return new([.. page.Select(row => row.Report)], next);
    }

    public static HsmKeyPage Page(List<HsmKeyReport> rows, int limit)
    {
        var (page, next) = Paging.Cut(rows, limit, CatalogueMark.Of);
        return new(page, next);
    }

    public static OperatorPage Page(List<OperatorReport> rows, int limit)
    {
        var (page, next) = Paging.Cut(rows, limit, CatalogueMark.Of);
        return new(page, next);
    }
}
