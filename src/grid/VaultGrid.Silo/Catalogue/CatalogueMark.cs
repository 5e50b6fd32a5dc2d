using VaultGrid.Grains;

namespace VaultGrid.Silo.Catalogue;

/// <summary>The cursors of the catalogue's pages: where in its order the last row stands.</summary>
internal static class CatalogueMark
{
    /// <summary>Where a page of Trusts starts: rows below this position.</summary>
    public static Outcome<long> Below(TrustListing query)
    {
        if (Paging.CheckLimit(query.Limit) is { } refusal)
            return refusal;
        return query.After is null ? long.MaxValue
            : Number(query.After) is { } position ? position
            : Paging.InvalidCursor;
    }

    /// <summary>
    /// Where a page of Domains starts: behind this place; the Trust's number counts where those behind a Trust are wanted.
    /// </summary>
    public static Outcome<(long Number, long Position)> Above(DomainListing query)
    {
        if (Paging.CheckLimit(query.Limit) is { } refusal)
            return refusal;
        if (query.Below is not null && query.Chain is null)
            return new Refusal(RefusalCode.PageInvalid, "which Domains are behind is asked of one lineage");
        if (query.After is null)
            return (0, 0);
        if (query.Below is null)
            return Number(query.After) is { } only ? (0, only) : Paging.InvalidCursor;
        return query.After.Split('.') is [var number, var position] && Number(number) is { } n && Number(position) is { } p
            ? (n, p)
            : Paging.InvalidCursor;
    }

    /// <summary>Where a page of HSMs' keys starts: behind this place.</summary>
    public static Outcome<(long Cluster, long Node, byte[] Chain)> Above(TrustId? chain, string? after, int limit)
    {
        if (Paging.CheckLimit(limit) is { } refusal)
            return refusal;
        if (after is null)
            return (0, 0, chain is { } all ? Bytes(all) : []);
        if (after.Split('.') is not [var node, var id] || !NodeId.TryParse(node, out var parsed) || !TrustId.TryParse(id, out var of))
            return Paging.InvalidCursor;
        return (parsed.Cluster.Number, parsed.Index, Bytes(chain ?? of));
    }

    /// <summary>Where a page of operators starts: behind this place.</summary>
    public static Outcome<(string Identity, byte[] Key)> Above(string? after, int limit)
    {
        if (Paging.CheckLimit(limit) is { } refusal)
            return refusal;
        if (after is null)
            return ("", []);
        return after.Split(' ') is [var identity, var key] && Hash256.TryParse(key, out var hash)
            ? (identity, hash.ToArray())
            : Paging.InvalidCursor;
    }

    public static string Of(DomainListing query, long number, long position) =>
        query.Below is null ? Paging.CursorOf(position) : $"{Paging.CursorOf(number)}.{Paging.CursorOf(position)}";

    public static string Of(HsmKeyReport key) => $"{key.Node}.{key.Chain}";

    public static string Of(OperatorReport named) => $"{named.Identity} {named.Key}";

    public static byte[] Bytes(TrustId chain) => chain.Value.ToByteArray(bigEndian: true);

    // Positions and numbers start at 1.
    private static long? Number(string text) => Paging.NumberOf(text) is > 0 and var number ? number : null;
}
