namespace VaultGrid.Client.Grains;

/// <summary>The part of the request history that a caller sees.</summary>
internal static class RequestRules
{
    private const int HistoryReads = 12;

    public static async Task<Outcome<RequestStatus>> GetAsync(GuardedCall call, RequestId id)
    {
        if (!(await call.Grid.GetRequestAsync(id, call.Cancellation).ConfigureAwait(false)).Is(out var status, out var refusal))
            return refusal;
        if (await call.Access.SeeAsync(status, call.Cancellation).ConfigureAwait(false) is { } denied)
            return denied;

        if (status.InForce is null)
            return status;

        // Having filed a request is enough to see it, but not its key's policy.
        var unseen = await call.Access.SeeAsync(status with { Caller = "" }, call.Cancellation).ConfigureAwait(false);
        return unseen is null ? status : status with { InForce = null };
    }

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
