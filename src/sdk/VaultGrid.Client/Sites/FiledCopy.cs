namespace VaultGrid.Client;

/// <summary>A request as one site has filed it. Each site counts only the approvals that it was given.</summary>
/// <param name="Site">The site's place among the client's addresses, for <see cref="GridSites.AtAsync"/>; 0 is the home site.</param>
/// <param name="Status">What that site says of it.</param>
public sealed record FiledCopy(int Site, RequestStatus Status)
{
    /// <summary>Asks every site for a request. They learn its id alone.</summary>
    /// <param name="grid">The grid.</param>
    /// <param name="id">The request.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    /// <returns>At least one copy, in the order of the addresses.</returns>
    public static Task<Outcome<List<FiledCopy>>> FindAsync(IVaultGrid grid, RequestId id, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(grid);
        return FindAsync(grid, GridSites.Of(grid), id, cancellationToken);
    }

    internal static async Task<Outcome<List<FiledCopy>>> FindAsync(
        IVaultGrid grid,
        GridSites sites,
        RequestId id,
        CancellationToken cancellationToken
    )
    {
        if (!sites.AreSeveral || sites.Turn is not null)
        {
            var only = await grid.GetRequestAsync(id, cancellationToken).ConfigureAwait(false);
            return only.Then<List<FiledCopy>>(status => new List<FiledCopy> { new(sites.Current, status) });
        }

        // No answer settles it: a site that only claims to have the request must not hide the one that has its approvals.
        var answered = await sites.EachAsync(ReadAsync, _ => false, cancellationToken).ConfigureAwait(false);
        return answered.Then<List<FiledCopy>>(answers => answers.BySite.Select(each => new FiledCopy(each.Key, each.Value)).ToList());

        // Another site must show the bytes, so that it gets no approval of a request that it doesn't know.
        async Task<Outcome<RequestStatus>> ReadAsync(CancellationToken cancel)
        {
            if (!(await grid.GetRequestAsync(id, cancel).ConfigureAwait(false)).Is(out var status, out var refusal))
                return refusal;
            if (sites.IsAtHome || ShowsBytes(status, id))
                return status;
            return Unverified.Because($"the site answered with another request than {id}");
        }
    }

    private static bool ShowsBytes(RequestStatus status, RequestId id) =>
        RequestDocument.ParseAsked((status.Request ?? default).Span).Is(out var shown, out _)
        && (shown.Request.Id, shown.Hash) == (id, status.Hash);
}
