namespace VaultGrid.Client.Grains;

/// <summary>The part of the request history that a caller sees.</summary>
internal static class RequestRules
{
    private const int HistoryReads = 12;

    public static async Task<Outcome<Page<RequestStatus>>> ListAsync(GuardedCall call, RequestQuery query)
    {
        if (call.Access.SeesAll)
            return await call.Grid.ListRequestsAsync(query, call.Cancellation).ConfigureAwait(false);
        ImmutableArray<ClusterId> among = [.. call.Rights.Clusters.Where(cluster => cluster == (query.Cluster ?? cluster))];
        if (among.IsEmpty)
            return call.Rights.Lacks(Right.See, query.Cluster is { } asked ? $"cluster {asked}" : "any cluster");
        if (query.Customer is { } customer && !call.Access.SeesInto(customer))
            return call.Rights.Lacks(Right.See, "this customer");
        return await SeenPages
            .FillAsync(
                query,
                (after, limit) => call.Grid.ListRequestsAsync(query with { After = after, Limit = limit }, among, call.Cancellation),
                status => call.Access.SeeAsync(status, call.Cancellation),
                HistoryReads
            )
            .ConfigureAwait(false);
    }

    /// <summary>The result of exactly this request; null unless it is done and the caller sees it.</summary>
    public static async Task<RequestStatus?> ResultAsync(GuardedCall call, ReadOnlyMemory<byte> request)
    {
        if (!RequestDocument.Parse(request.Span).Is(out var document, out _))
            return null;
        if (!(await call.Grid.GetRequestAsync(document.Request.Id, call.Cancellation).ConfigureAwait(false)).Is(out var filed, out _))
            return null;
        if (filed.State != "done" || filed.Hash != document.Hash)
            return null;
        return await call.Access.SeeAsync(filed, call.Cancellation).ConfigureAwait(false) is null ? filed : null;
    }
}
